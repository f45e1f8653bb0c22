package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A story of Raft as a text: commands, and indented below each what came of it. Nothing happens by itself: no time passes, and messages
 * wait until they are told to go. Lines that begin with # tell the story.
 *
 * <pre>{@code
 * new Scenario().play("""
 *         servers 3
 *         elect S1
 *         put x 1 on S1
 *         settle
 *         logs
 *         """)
 * }</pre>
 *
 * <p>The servers are called S1, S2, … as in the paper, unless {@code servers} gives them other names.
 *
 * <p>These commands set a story up:
 *
 * <ul>
 *   <li>{@code servers 5} or {@code servers S1 a b} starts a story with S1 to S5, or with servers
 *       of these names.
 *   <li>{@code servers 5 that count entries of older terms} does the same with servers that break a
 *       rule: see {@link #with}. {@code ScenariosTest} lists the rules that our stories can break.
 *   <li>{@code option preVote} turns on one of the {@link Options}. The others are
 *       {@code checkQuorum}, {@code conflictHints}, {@code noOp}, {@code singleServerChanges} and
 *       {@code snapshotEvery N}. With {@code option servers N}, only the first N belong to the
 *       cluster at the start.
 *   <li>{@code log S1 1 1 4} starts S1 with log entries from these terms. Every server knows the
 *       latest term in any log.
 * </ul>
 *
 * <p>These play it:
 *
 * <ul>
 *   <li>{@code elect S1}: S1's election timeout expires and all messages arrive. S1 must win.
 *   <li>{@code time out S1}: its election timeout expires.
 *   <li>{@code heartbeat S1}: this leader's next heartbeat is due.
 *   <li>{@code silence at S1 S2}: these servers stop hearing from their leader, which matters with
 *       {@code preVote} and {@code checkQuorum}.
 *   <li>{@code put x 1 on S1}, {@code get x on S1}: a client sends a request to S1.
 *   <li>{@code change servers to S1 S2 on S1}, {@code transfer leadership from S1 to S2}: an
 *       administrator sends a request to S1.
 *   <li>{@code deliver}, {@code deliver from S1 to S2 S3}: the messages that are waiting now
 *       arrive, on all links or only on these. The responses to them wait.
 *   <li>{@code settle}: messages arrive until none are waiting.
 *   <li>{@code cut S1 S2 | S3}: messages between the parts are lost until {@code heal}. A server
 *       that is in no part is isolated.
 *   <li>{@code crash S1}, {@code restart S1}: a server loses its memory, or restarts from its disk.
 *   <li>{@code logs} shows every log as a row of terms.
 * </ul>
 */
public final class Scenario {

    private static final String INDENT = "    ";

    /** By how it reads, what a command does with the words that take the places of those in capitals. */
    private final Map<String, Consumer<List<String>>> commands = new LinkedHashMap<>();
    private final Map<String, Function<Options, Raft>> kinds = new LinkedHashMap<>();
    private final Transcript transcript = new Transcript();

    // The cast: known before the story begins, which is when there is a stage.
    private List<String> names = List.of();
    private Function<Options, Raft> kind = Raft::new;
    private Options options = Options.PAPER;
    private final Map<String, String> logs = new LinkedHashMap<>();
    private Stage stage;

    /** A scenario whose servers keep to all the rules. */
    public Scenario() {
        commands.put("servers NAMES that KIND", w -> cast(w.get(0), kindOf(w.get(1))));
        commands.put("servers NAMES", w -> cast(w.get(0), Raft::new));
        commands.put("option NAME", w -> prepare(() -> options = option(w.get(0), "")));
        commands.put("option NAME NUMBER", w -> prepare(() -> options = option(w.get(0), w.get(1))));
        commands.put("log SERVER TERMS", w -> prepare(() -> log(known(w.get(0)), w.get(1))));

        commands.put("time out SERVERS", w -> servers(w.get(0)).forEach(this::timeOut));
        commands.put("elect SERVER", w -> elect(server(w.get(0))));
        commands.put("silence at SERVERS", w -> servers(w.get(0)).forEach(this::silence));
        commands.put("heartbeat SERVER", w -> need(stage().fire(server(w.get(0)), new Messages.Heartbeat()), w.get(0) + " does not lead"));

        commands.put("put KEY VALUE on SERVER", w -> stage().ask(server(w.get(2)), new Messages.Put(w.get(0), value(w.get(1)))));
        commands.put("get KEY on SERVER", w -> stage().ask(server(w.get(1)), new Messages.Get(w.get(0))));
        commands.put("change servers to SERVERS on SERVER",
                w -> stage().ask(server(w.get(1)), new Messages.ChangeServers(servers(w.get(0)))));
        commands.put("transfer leadership from SERVER to SERVER",
                w -> stage().ask(server(w.get(0)), new Messages.TransferLeadership(server(w.get(1)))));

        commands.put("deliver", _ -> stage().deliver((_, _) -> true));
        commands.put("deliver from SERVERS to SERVERS", w -> {
            List<NodeId> from = servers(w.get(0)), to = servers(w.get(1));
            need(stage().deliver((a, b) -> from.contains(a) && to.contains(b)), "nothing waits there");
        });
        commands.put("settle", _ -> stage().settle());
        commands.put("cut PARTS", w -> stage().cut(Arrays.stream(w.get(0).split("\\|")).map(this::servers).toList()));
        commands.put("heal", _ -> stage().cut(List.of()));
        commands.put("crash SERVERS", w -> servers(w.get(0)).forEach(stage()::crash));
        commands.put("restart SERVERS", w -> servers(w.get(0)).forEach(stage()::restart));
        commands.put("logs", _ -> stage().logs());
    }

    /**
     * Lets stories have servers that break a rule: after {@code with("forget their vote", Forgetful::new)} there are {@code servers 3 that
     * forget their vote}.
     */
    public Scenario with(String words, Function<Options, Raft> server) {
        kinds.put(words, server);
        return this;
    }

    /**
     * Plays the story. An old transcript in the text gives way to the new one; the commands, comments and empty lines stay as they are.
     *
     * @throws IllegalArgumentException if a command cannot be carried out: the line, and why, in a sentence
     */
    public String play(String text) {
        names = List.of();
        stage = null;
        transcript.take();
        var told = new ArrayList<String>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            boolean isTranscript = !line.isBlank() && Character.isWhitespace(line.charAt(0));
            if (!isTranscript) told.add(line.stripTrailing());
            if (line.isBlank() || line.startsWith("#")) continue;
            try {
                if (isTranscript) need(like(line.strip()).isEmpty(), "a command begins where its line does");
                else carryOut(line.strip());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + number + ", \"" + line.strip() + "\": " + e.getMessage(), e);
            }
            transcript.take().forEach(happened -> told.add(INDENT + happened));
        }
        return String.join("\n", told) + "\n";
    }

    // ------------------------------------------------------------------ commands

    private void carryOut(String line) {
        for (var command : commands.entrySet()) {
            Matcher matcher = pattern(command.getKey()).matcher(line);
            if (!matcher.matches()) continue;
            command.getValue().accept(IntStream.rangeClosed(1, matcher.groupCount()).mapToObj(matcher::group).toList());
            return;
        }
        need(!like(line).isEmpty(), "there is no such command; there are: " + String.join(", ", commands.keySet()));
        throw new IllegalArgumentException("it should read: " + String.join(", or: ", like(line)));
    }

    /** The commands that begin with the same word. */
    private List<String> like(String line) {
        return commands.keySet().stream().filter(command -> command.split(" ")[0].equals(line.split(" ")[0])).toList();
    }

    /** Words in capitals stand for others: those in the plural, and KIND, for any number of them. */
    private static Pattern pattern(String command) {
        return Pattern.compile(command.replaceAll(" ", " +").replaceAll("[A-Z]+S\\b|KIND", "(.+)").replaceAll("[A-Z]+", "(\\\\S+)"));
    }

    private static void need(boolean holds, String otherwise) {
        if (!holds) throw new IllegalArgumentException(otherwise);
    }

    // ------------------------------------------------------------------ the cast

    /** A new story, with servers that know nothing of the one before. */
    private void cast(String text, Function<Options, Raft> kind) {
        boolean isCount = text.matches("\\d+");
        need(!isCount || text.matches("[1-9]\\d?"), "there can be 1 to 99 servers");
        names = isCount ? IntStream.rangeClosed(1, Integer.parseInt(text)).mapToObj(i -> "S" + i).toList() : split(text);
        need(names.stream().distinct().count() == names.size(), "two servers have the same name");
        this.kind = kind;
        options = Options.PAPER;
        logs.clear();
        stage = null;
    }

    private Function<Options, Raft> kindOf(String words) {
        String known = kinds.isEmpty() ? "" : "; there are servers that " + String.join(", or that ", kinds.keySet());
        need(kinds.containsKey(words), "there are no servers that " + words + known);
        return kinds.get(words);
    }

    private void needServers() {
        need(!names.isEmpty(), "there are no servers yet; begin with a line such as: servers 5");
    }

    private void prepare(Runnable change) {
        needServers();
        need(stage == null, "this must come before the first thing that happens");
        change.run();
    }

    private void log(String name, String terms) {
        Options.PAPER.withLogs(terms);                                  // refuses what is no log here, not where the story begins
        logs.put(name, terms);
    }

    private Options option(String name, String number) {
        boolean isCount = name.equals("snapshotEvery") || name.equals("servers");
        need(isCount == number.matches("\\d{1,6}"), isCount ? name + " needs a number" : name + " takes no number");
        return switch (name) {
            case "preVote" -> options.withPreVote(true);
            case "checkQuorum" -> options.withCheckQuorum(true);
            case "conflictHints" -> options.withConflictHints(true);
            case "noOp" -> options.withNoOp(true);
            case "singleServerChanges" -> options.withSingleServerChanges(true);
            case "snapshotEvery" -> options.withSnapshotEvery(Integer.parseInt(number));
            case "servers" -> {
                need(Integer.parseInt(number) <= names.size(), "there are only " + names.size());
                yield options.withServers(Integer.parseInt(number));
            }
            default -> throw new IllegalArgumentException("there is no such option; there are preVote, checkQuorum, conflictHints, noOp, "
                    + "singleServerChanges, snapshotEvery NUMBER, and servers NUMBER: this many of them at first, and the others are "
                            + "spare");
        };
    }

    /** The stage; the servers enter it when something is first to happen. */
    private Stage stage() {
        needServers();
        if (stage == null) {
            String[] terms = names.stream().map(name -> logs.getOrDefault(name, "")).toArray(String[]::new);
            Options all = logs.isEmpty() ? options : options.withLogs(terms);
            stage = new Stage(names, () -> kind.apply(all), transcript);
        }
        return stage;
    }

    private String known(String name) {
        needServers();
        need(names.contains(name), "there is no server " + name + "; there are " + String.join(" ", names));
        return name;
    }

    private NodeId server(String name) {
        return stage().members().get(names.indexOf(known(name)));
    }

    private List<NodeId> servers(String text) {
        return split(text).stream().map(this::server).toList();
    }

    private static List<String> split(String text) {
        return List.of(text.strip().split(" +"));
    }

    /** It has heard nobody for an election timeout; so it has not heard a leader for the shortest one. */
    private void timeOut(NodeId id) {
        stage().fire(id, new Messages.Silence());
        need(stage().fire(id, new Messages.Election()), id + " leads, so it does not wait for a leader");
    }

    /** It has not heard a leader for the shortest election timeout. */
    private void silence(NodeId id) {
        need(stage().fire(id, new Messages.Silence()), id + " hears from no leader, or has neither preVote nor checkQuorum");
    }

    private void elect(NodeId id) {
        timeOut(id);
        stage().settle();
        need(stage().leads(id), id + " is not elected; where that is the story, write \"time out " + id + "\" and \"settle\"");
    }

    private static Object value(String text) {
        return text.matches("\\d{1,9}") ? Integer.valueOf(text) : text;
    }
}
