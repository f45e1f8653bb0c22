package distsys.run.wire;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.corpus.ValueContract;
import distsys.algo.corpus.ValueCorpus;
import java.util.List;
import org.junit.jupiter.api.Test;

class CorpusTest {

    @Test void everyValueComesBackOrIsRefused() {
        var json = new ObjectMapper();
        ValueContract.MAELSTROM.check(value -> {
            Codec codec = Codec.of(List.of(value.getClass()), _ -> ValueCorpus.NODE);
            return codec.message(json.readTree(codec.body(value).toString()));
        });
    }
}
