package distsys.wild;

import java.io.BufferedReader;
import java.io.InputStreamReader;

/**
 * The other end of {@link Asked}: reads requests from the standard input, a line each, and prints an answer for each, until the input ends.
 */
public final class Answering {

    /** What a client of a real system does with a request. */
    @SuppressWarnings("try")                        // what a client of a real system throws when it closes, we cannot choose
    public interface Client extends AutoCloseable {

        /** @param words the request; what it throws is told as a refusal */
        String answer(String... words) throws Exception;

        /** Nobody asks any more. */
        @Override default void close() throws Exception {}
    }

    /** Makes the client; it may take its time. */
    public interface Making {
        /** A new one. */
        Client make() throws Exception;
    }

    private Answering() {}

    /** Answers until the input ends. The client is made with the first request. */
    public static void requests(Making making) throws Exception {
        Client client = null;
        var requests = new BufferedReader(new InputStreamReader(System.in));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            String[] words = line.split("\t", -1);
            String answer;
            try {
                if (client == null) client = making.make();
                answer = client.answer(java.util.Arrays.copyOfRange(words, 1, words.length));
            } catch (Exception refused) {                                   // whatever it is, whoever asked is told
                answer = "refused: " + (refused.getMessage() == null ? refused.getClass().getSimpleName() : refused.getMessage());
            }
            System.out.println(words[0] + "\t" + answer.replaceAll("[\r\n]+", " "));
        }
        try {
            if (client != null) client.close();
        } catch (Exception gone) {
            // It ends all the same.
        }
        Runtime.getRuntime().halt(0);
    }
}
