package distsys.serve.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.run.Release;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** What one client's commands mean. docs/serve.md lists the differences from Redis. */
final class Conversation {

    /** In bytes. Each session in a snapshot may hold a different version of a value. */
    private static final int MAX_VALUE = 64 << 10;
    private static final String OK = "+OK";
    private static final String NO_AUTH = "-NOAUTH Authentication required: set REDISCLI_AUTH from the service's password file.";
    private static final String WRONG_PASSWORD = "-WRONGPASS invalid username-password pair";
    private static final String NO_TRANSACTIONS = "this store has no transactions, so none of these commands will run;"
            + " send them without MULTI (in redis-py: pipeline(transaction=False))";
    /** ioredis sends no other command until it reads {@code loading:0}: _readyCheck in its lib/Redis.ts. */
    private static final String INFO = String.join("\r\n", "# Server", "server_name:distsys", "redis_mode:standalone", "",
            "# Persistence", "loading:0", "", "# Replication", "role:master", "");
    /** For a whole command. After 5 s, redis-py 8 and go-redis 9 silently resend it: their _defaults.py and options.go. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** For our own client, which never resends. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);
    /** A client that stops sending any sooner has not given up. It may still be reading, as {@code nc} is. */
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(1);

    /** The replicated store. Times are in nanoseconds since the server's start. */
    interface Store {
        /** Passes the answer to {@code then} later, or an empty one at the deadline. A call never begins after its deadline. */
        void call(Call call, long deadline, Consumer<Optional<Answer>> then);

        boolean isFull();

        /** The earliest time at which the input that is being handled can have arrived. After a pause, that is long ago. */
        long inputTime();
    }

    private final Store store;
    private final byte[] password;
    private final Consumer<String> replies;
    private boolean isAuthenticated;
    private boolean isOver;
    private boolean hasHungUp;
    private boolean hasTimedOut;
    private boolean isInTransaction;
    private int protocol = 2;
    private Duration timeout = TIMEOUT;
    /** When the command in progress may have arrived. */
    private long began;

    /** @param replies gets exactly one per command, without its final line end */
    Conversation(Store store, String password, Consumer<String> replies) {
        this.store = store;
        this.password = password.getBytes(ISO_8859_1);
        this.replies = replies;
    }

    boolean isAuthenticated() {
        return isAuthenticated && !isOver;
    }

    /** Whether further commands must be ignored. */
    boolean isOver() {
        return isOver;
    }

    void end(String lastReply) {
        isOver = true;
        replies.accept(lastReply);
    }

    /** The client has closed its side of the connection. */
    void hangUp() {
        hasHungUp = true;
    }

    void execute(List<String> words) {
        began = store.inputTime();
        String command = words.isEmpty() ? "" : words.getFirst().toUpperCase(Locale.ROOT);
        List<String> arguments = words.isEmpty() ? words : words.subList(1, words.size());
        switch (command) {
            case "AUTH" -> replies.accept(authenticate(arguments) ? OK : WRONG_PASSWORD);
            case "HELLO" -> replies.accept(hello(arguments));
            case "QUIT" -> end(OK);
            default -> {
                if (!isAuthenticated) replies.accept(NO_AUTH);
                else if (isInTransaction || command.equals("MULTI")) replies.accept(refuseTransaction(command));
                else execute(command, arguments);
            }
        }
    }

    /**
     * Libraries send a whole transaction at once, and its commands must not run one by one. This is how Redis refuses commands that it
     * cannot queue, so every client can show why: https://redis.io/docs/latest/develop/using-commands/transactions/.
     */
    private String refuseTransaction(String command) {
        isInTransaction = !command.equals("EXEC") && !command.equals("DISCARD");
        return switch (command) {
            case "MULTI", "DISCARD" -> OK;
            case "EXEC" -> "-EXECABORT " + NO_TRANSACTIONS;
            default -> "-ERR " + NO_TRANSACTIONS;
        };
    }

    private void execute(String command, List<String> arguments) {
        if (command.equals("GET") && arguments.size() == 1) {
            String nil = protocol == 3 ? "_" : "$-1";
            read(arguments.getFirst(), value -> replies.accept(value.isEmpty() ? nil : Resp.bulk(value)));
        } else if (command.equals("SET") && arguments.size() == 2) {
            write(new Put(arguments.get(0), arguments.get(1)), OK);
        } else if (command.equals("APPEND") && arguments.size() == 2) {
            append(arguments.get(0), arguments.get(1));
        } else {
            replies.accept(withoutStore(command, arguments));
        }
    }

    /** Client libraries send these when they connect. */
    private String withoutStore(String command, List<String> arguments) {
        String first = arguments.isEmpty() ? "" : arguments.getFirst();
        if (command.equals("PING") && arguments.size() <= 1) return arguments.isEmpty() ? "+PONG" : Resp.bulk(first);
        if (command.equals("SELECT") && first.equals("0")) return OK;
        if (command.equals("INFO")) return Resp.bulk(INFO);
        if (command.equals("CLIENT") && first.matches("(?i)SETINFO|SETNAME")) {
            if (arguments.getLast().equals(Resp.OWN_CLIENT)) timeout = LONG_TIMEOUT;
            return OK;
        }
        // A line break would end the reply.
        String name = "'" + command.substring(0, Math.min(command.length(), 40)).replaceAll("[^ -~]", "?") + "'";
        String problem = command.matches("GET|SET|APPEND") ? "wrong number of arguments for " : "unknown command ";
        return "-ERR " + problem + name + "; this store has only GET key, SET key value and APPEND key value";
    }

    /** Redis returns the new length, which lab 60's {@code Done()} does not have, so this reads first. */
    private void append(String key, String text) {
        read(key, old -> {
            int length = old.length() + text.length();
            if (length > MAX_VALUE) replies.accept("-ERR a value may have at most 64 KB");
            else if (hasGivenUp()) replies.accept("-ERR the connection was closed, so nothing was appended");
            else write(new Append(key, text), ":" + length);
        });
    }

    /** Such a client may be resending the command, or its whole pipeline, on a new connection. */
    private boolean hasGivenUp() {
        return hasHungUp && timeout.equals(TIMEOUT) && (hasTimedOut || store.inputTime() - began > LEAST_PATIENCE.toNanos());
    }

    private String timedOut(String outcome) {
        hasTimedOut = true;
        return "-TIMEOUT no reply in " + timeout.toSeconds() + " s (is a majority running?); " + outcome;
    }

    private void read(String key, Consumer<String> then) {
        store.call(new Get(key), began + timeout.toNanos(), answer -> {
            switch (answer.orElse(null)) {
                case null -> replies.accept(timedOut("nothing was written"));
                case Value(String value) -> then.accept(value == null ? "" : value);
                default -> replies.accept("-ERR the store answered a Get without a Value");
            }
        });
    }

    private void write(Call call, String reply) {
        if (store.isFull()) {
            replies.accept("-OOM this server's log and snapshot exceed 16 MB, so it takes no more writes");
            return;
        }
        store.call(call, began + timeout.toNanos(),
                answer -> replies.accept(answer.isPresent() ? reply : timedOut("the write may still take effect")));
    }

    /** {@code [username] password}: https://redis.io/commands/auth/. */
    private boolean authenticate(List<String> arguments) {
        boolean isRight = (arguments.size() == 1 || arguments.size() == 2 && arguments.getFirst().equals("default"))
                && MessageDigest.isEqual(password, arguments.getLast().getBytes(ISO_8859_1));
        isAuthenticated |= isRight;
        return isRight;
    }

    /** {@code [protover [AUTH username password] [SETNAME clientname]]}: https://redis.io/commands/hello/. */
    private String hello(List<String> arguments) {
        if (!arguments.isEmpty() && !arguments.getFirst().matches("[23]")) return "-NOPROTO unsupported protocol version";
        int at = 1;
        while (at < arguments.size()) {
            boolean isAuth = arguments.get(at).equalsIgnoreCase("AUTH");
            int next = at + (isAuth ? 3 : 2);
            if (next > arguments.size() || !isAuth && !arguments.get(at).equalsIgnoreCase("SETNAME")) {
                return "-ERR syntax error in HELLO";
            }
            if (isAuth && !authenticate(arguments.subList(at + 1, next))) return WRONG_PASSWORD;
            at = next;
        }
        if (!isAuthenticated) return NO_AUTH;
        if (!arguments.isEmpty()) protocol = Integer.parseInt(arguments.getFirst());
        return String.join("\r\n", protocol == 3 ? "%7" : "*14",
                Resp.bulk("server"), Resp.bulk("distsys"), Resp.bulk("version"), Resp.bulk(Release.version()),
                Resp.bulk("proto"), ":" + protocol, Resp.bulk("id"), ":0", Resp.bulk("mode"), Resp.bulk("standalone"),
                Resp.bulk("role"), Resp.bulk("master"), Resp.bulk("modules"), "*0");
    }
}
