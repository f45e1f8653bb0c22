package distsys.wild;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Arrays;

/** Runs a program that knows nothing of notebooks, and ends it when its standard input ends: when whoever started it is no more. */
final class Tied {

    private Tied() {}

    /** @param arguments the program's class, then its own arguments */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        InputStream owner = System.in;
        System.setIn(InputStream.nullInputStream());
        Thread.ofPlatform().daemon().name("tied").start(() -> last(owner));
        Method main = Class.forName(arguments[0]).getDeclaredMethod("main", String[].class);
        main.setAccessible(true);
        main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    private static void last(InputStream owner) {
        try {
            owner.transferTo(java.io.OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // It is gone all the same.
        }
        Runtime.getRuntime().halt(0);                                       // at once: a tidy end would tell the others
    }
}
