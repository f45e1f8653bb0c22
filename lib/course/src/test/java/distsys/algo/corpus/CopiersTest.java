package distsys.algo.corpus;

import distsys.run.explore.values.Copier;
import distsys.run.explore.values.Encoder;
import distsys.run.world.NodeDisk;
import distsys.trace.Canon;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The columns of {@link ValueContract} whose classes are public. */
class CopiersTest {

    @Test void theSimulatorsDisk() {
        ValueContract.DISK.check(value -> {
            var disk = new NodeDisk(List.of(), () -> { });
            disk.write("key", value);
            return disk.read("key", null);
        });
    }

    @Test void theTextOfMessages() {
        ValueContract.TEXT.check(Canon::text);
    }

    @Test void theExplorersFingerprint() {
        var encoder = new Encoder();
        ValueContract.FINGERPRINT.check(value -> HexFormat.of().formatHex(encoder.bytes(value)));
    }

    /** The explorer encodes each state before it copies it. */
    @Test void theExplorersCopy() {
        var encoder = new Encoder();
        ValueContract.EXPLORER.check(value -> {
            encoder.bytes(value);
            return new Copier(encoder).value(value);
        });
    }
}
