package distsys.kernel;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * The main class of the library's jar. It starts the kernel, or else the program that the system
 * property {@value #PROGRAM} names. That program then gets the {@link Agent} without
 * {@code -javaagent}, which would keep the JVM from using the kernel's start-up cache: see
 * "Consistency of training and subsequent runs" in
 * <a href="https://openjdk.org/jeps/483">JEP 483</a>.
 */
public final class Main {

    static final String PROGRAM = "distsys.main";

    private Main() {}

    public static void main(String[] arguments) throws Throwable {
        Class<?> program =
                Class.forName(System.getProperty(PROGRAM, "org.dflib.jjava.distro.JJava"));
        MethodHandles.publicLookup()
                .findStatic(program, "main", MethodType.methodType(void.class, String[].class))
                .invokeExact(arguments);
    }
}
