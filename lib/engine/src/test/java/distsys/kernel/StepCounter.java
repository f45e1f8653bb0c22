package distsys.kernel;

/** The kernel's instrumentation without probes, for tests in other packages. */
public final class StepCounter {

    private StepCounter() {}

    public static byte[] insert(byte[] classFile) {
        return Instrumenter.instrument(classFile);
    }
}
