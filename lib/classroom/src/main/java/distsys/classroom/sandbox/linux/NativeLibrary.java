package distsys.classroom.sandbox.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import distsys.run.Thrown;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/**
 * Calls C functions that take up to six integers or pointers. On 64-bit Linux these all travel in
 * registers, so one method handle serves every function. Each further handle would add to the start
 * of every submission.
 */
@SuppressWarnings("restricted")
final class NativeLibrary {

    static final NativeLibrary C = new NativeLibrary(Linker.nativeLinker().defaultLookup());

    private static final int ARGUMENTS = 6;
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
            FunctionDescriptor.of(
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));

    private final SymbolLookup functions;

    private NativeLibrary(SymbolLookup functions) {
        this.functions = functions;
    }

    /** @throws IllegalArgumentException if the system has no such library */
    static NativeLibrary named(String file) {
        return new NativeLibrary(SymbolLookup.libraryLookup(file, Arena.global()));
    }

    /** The whole register: cast it if the function returns an {@code int}. */
    long call(String function, long... arguments) {
        MemorySegment address = functions.findOrThrow(function);
        long[] a = Arrays.copyOf(arguments, ARGUMENTS);
        try {
            return (long) CALL.invokeExact(address, a[0], a[1], a[2], a[3], a[4], a[5]);
        } catch (Throwable thrown) {
            throw Thrown.again(thrown);
        }
    }

    /** @throws IllegalStateException if the function returns a negative {@code int} */
    int require(String function, long... arguments) {
        int result = (int) call(function, arguments);
        if (result < 0) throw new IllegalStateException(function + " failed");
        return result;
    }

    /** The address of a C string, which is never freed. */
    static long string(String text) {
        return Arena.global().allocateFrom(text).address();
    }

    /** The address of these 64-bit words, which are never freed. */
    static long words(long... values) {
        return Arena.global().allocateFrom(JAVA_LONG, values).address();
    }

    /** Two 32-bit fields of a struct as one word, on a little-endian processor. */
    static long pair(int first, int second) {
        return Integer.toUnsignedLong(first) | (long) second << Integer.SIZE;
    }
}
