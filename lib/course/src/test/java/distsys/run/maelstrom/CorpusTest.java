package distsys.run.maelstrom;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.corpus.ValueContract;
import org.junit.jupiter.api.Test;

class CorpusTest {

    @Test void everyValueComesBackOrIsRefused() {
        var json = new ObjectMapper();
        ValueContract.PROCESS_DISK.check(value -> Stored.value(json.readTree(Stored.json(value).toString())));
    }
}
