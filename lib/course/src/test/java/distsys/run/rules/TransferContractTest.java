package distsys.run.rules;

import distsys.algo.corpus.ValueContract;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TransferContractTest {

    /** {@link WithoutRule} turns the exception into a sentence that names the variable. */
    @Test void everyValueIsCopiedOrRefused() {
        ValueContract.RULE_SWITCH.check(value -> {
            try {
                return new Transfer(getClass().getClassLoader()).copy(value);
            } catch (IOException refused) {
                throw new IllegalArgumentException("a variable cannot be copied: " + refused);
            }
        });
    }
}
