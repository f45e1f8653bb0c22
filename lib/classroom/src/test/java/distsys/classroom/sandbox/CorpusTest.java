package distsys.classroom.sandbox;

import distsys.algo.corpus.ValueContract;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import org.junit.jupiter.api.Test;

class CorpusTest {

    @Test void everyValueComesBackOrIsRefused() {
        ValueContract.GRADER.check(value -> {
            var bytes = new ByteArrayOutputStream();
            Wire.ofGrader(null, new DataOutputStream(bytes)).write(value);
            return Wire.ofLearner(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), null).read();
        });
    }
}
