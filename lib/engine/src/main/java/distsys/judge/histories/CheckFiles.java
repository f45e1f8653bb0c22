package distsys.judge.histories;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.check.Checker;
import distsys.judge.check.Models;
import distsys.judge.check.ObjectModels;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.TransactionModels;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.file.HistoryFile;
import distsys.trace.file.HistoryFormat;
import distsys.trace.file.Recorded;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code ./course check FILE… --model M [--data D] [--format F] [--json]}: one JSON line a file on stdout; unless
 * {@code --json} is given, what is wrong also stands on stderr for people, with the operations that show it.
 * The exit code is the worst of all files.
 */
public final class CheckFiles {

    private static final int YES = 0, NO = 1, CANNOT_TELL = 2, WRONG_USE = 64, OUR_FAULT = 70;

    /** From best to worst. */
    private static final List<Integer> WORSE = List.of(YES, CANNOT_TELL, NO, WRONG_USE, OUR_FAULT);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String model, data;
    private final HistoryFormat format;
    private final boolean json;

    private CheckFiles(JsonNode options) {
        model = options.path("model").asText();
        data = options.path("data").asText();
        json = options.path("json").asBoolean();
        String formatName = options.path("format").asText();
        format = formatName.isEmpty() ? null : HistoryFormat.named(formatName);
        if (model.isEmpty()) throw new IllegalArgumentException("name the model, as in --model linearizable; there are "
                + String.join(", ", Models.names()));
        Models.known(model, data);
    }

    /** Takes the options as JSON, and then the files, of which there may be too many for one argument. */
    public static void main(String[] args) throws JsonProcessingException {
        try {
            System.exit(new CheckFiles(JSON.readTree(args[0])).all(Stream.of(args).skip(1).map(Path::of).toList()));
        } catch (IllegalArgumentException wrong) {
            System.err.println("check: " + wrong.getMessage());
            System.exit(WRONG_USE);
        }
    }

    private int all(List<Path> files) {
        int worst = YES;
        for (Path file : files) {
            int code = one(file);
            if (WORSE.indexOf(code) > WORSE.indexOf(worst)) worst = code;
        }
        return worst;
    }

    private int one(Path file) {
        try {
            Recorded recorded = HistoryFile.recorded(file, format);
            History history = recorded.history();
            String transactions = transactions(history, model);
            if (!transactions.isEmpty()) return refused(file, file + ": " + transactions);
            Checker checker;
            try {
                checker = Models.named(model, data, history);
            } catch (IllegalArgumentException unfit) {
                return refused(file, file + ": " + unfit.getMessage());
            }
            String problem = checker.unfit(history);
            if (!problem.isEmpty()) return refused(file, file + ": " + problem);
            Judged judged = Judged.of(recorded, checker);
            print(file, judged.verdict(), judged.anomalies(), judged.why());
            if (!json && judged.shown() != null) explain(file, judged.why(), judged.shown());
            return switch (judged.verdict()) {
                case PASS -> YES;
                case FAIL -> NO;
                case UNKNOWN -> CANNOT_TELL;
            };
        } catch (NoSuchFileException e) {
            return refused(file, file + ": there is no such file");
        } catch (IOException | java.io.UncheckedIOException e) {
            return refused(file, file + ": cannot be read (" + e.getMessage() + ")");
        } catch (IllegalArgumentException broken) {
            return refused(file, broken.getMessage());
        } catch (OutOfMemoryError full) {
            print(file, Verdict.UNKNOWN, List.of(), file + ": the memory is full; check it in parts: one file a key, or a shorter run");
            return CANNOT_TELL;
        } catch (RuntimeException | StackOverflowError fault) {
            print(file, Verdict.UNKNOWN, List.of(), "a fault of ours: " + fault + "; please report it with the file");
            fault.printStackTrace();
            return OUR_FAULT;
        }
    }

    /** Why a model of single operations cannot judge a history of transactions; empty if the history or the model is another. */
    static String transactions(History history, String model) {
        boolean holdsTransactions = history.size() > 0 && history.operations().stream().allMatch(o -> o.f().equals("txn"));
        boolean ofObjects = new ObjectModels().models().contains(model);
        if (!holdsTransactions || !ofObjects || new TransactionModels().models().contains(model)) return "";
        return "this is a history of transactions, and " + model + " judges single operations on one object; "
                + "name a model of transactions, such as strict-serializable";
    }

    private int refused(Path file, String why) {
        print(file, Verdict.UNKNOWN, List.of(), why);
        System.err.println("check: " + why);
        return WRONG_USE;
    }

    private static void print(Path file, Verdict verdict, List<String> anomalies, String why) {
        var line = new LinkedHashMap<String, Object>();
        line.put("file", file.toString());
        line.put("verdict", verdict.word());
        line.put("anomalies", anomalies);
        line.put("why", why);
        try {
            System.out.println(JSON.writeValueAsString(line));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);             // strings and lists of strings
        }
    }

    private static void explain(Path file, String why, Ruling ruling) {
        System.err.println(file + ": " + why);
        for (Operation o : ruling.part()) System.err.println((o == ruling.culprit() ? "  → " : "    ") + ruling.line(o));
    }
}
