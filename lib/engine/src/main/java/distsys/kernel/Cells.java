package distsys.kernel;

import org.dflib.jjava.jupyter.kernel.BaseKernel;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;

/** What every cell may call without an import. */
public final class Cells {

    private Cells() {}

    /**
     * Shows a value in the middle of a cell. (The kernel's own {@code display} returns a random id, shown if it comes last.) Where no
     * notebook is, as in a node's own process, its text goes to stderr: stdout may be for messages.
     */
    public static void show(Object value) {
        if (Kernel.isHere()) Kernel.show(value);
        else System.err.println(value);
    }

    /** A class of its own, since outside a notebook the kernel's classes need not be there. */
    private static final class Kernel {

        private Kernel() {}

        static boolean isHere() {
            try {
                return BaseKernel.notebookKernel() != null;
            } catch (NoClassDefFoundError | RuntimeException none) {
                return false;
            }
        }

        static void show(Object value) {
            BaseKernel kernel = BaseKernel.notebookKernel();
            DisplayData data = CappedResult.of(kernel.getRenderer().render(value));
            if (Terminal.IS_USED) System.out.println(data.getData(MIMEType.TEXT_PLAIN)); // in order with what is printed
            else kernel.display(data);
        }
    }
}
