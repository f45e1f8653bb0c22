package distsys.run.live;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.corpus.ValueContract;
import distsys.algo.corpus.ValueCorpus;
import java.util.List;
import org.junit.jupiter.api.Test;

class CorpusTest {

    @Test void everyValueComesBackOrIsRefused() {
        var values = new Values(getClass().getClassLoader(), List.of(ValueCorpus.NODE));
        var json = new ObjectMapper();
        ValueContract.LIVE.check(value -> values.decode(json.readTree(values.encode(value).toString())));
    }
}
