package distsys.wild;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;

/** Unpacks what {@link SparkParcel} has made. */
final class SparkArrival extends ObjectInputStream {

    private final ClassLoader loader;

    private SparkArrival(DataInputStream objects, ClassLoader loader) throws IOException {
        super(objects);
        this.loader = loader;
    }

    /** In a JVM that does not know the cells: their classes are made from the parcel, and their variables set. */
    static Object elsewhere(byte[] parcel) throws IOException, ClassNotFoundException {
        return unpacked(parcel, null);
    }

    /**
     * Where the cells' classes are, and their variables stay as they are.
     *
     * @param cells who knows those classes; null if none was sent
     */
    static Object home(byte[] parcel, ClassLoader cells) {
        try {
            return unpacked(parcel, cells == null ? SparkArrival.class.getClassLoader() : cells);
        } catch (IOException | ClassNotFoundException impossible) {         // who has sent the classes has them
            throw new IllegalStateException("what Spark has sent cannot be read", impossible);
        }
    }

    private static Object unpacked(byte[] parcel, ClassLoader cells) throws IOException, ClassNotFoundException {
        var in = new DataInputStream(new ByteArrayInputStream(parcel));
        var files = new HashMap<String, byte[]>();                          // never walked through
        for (int left = in.readInt(); left > 0; left--) files.put(in.readUTF(), in.readNBytes(in.readInt()));
        try (var objects = new SparkArrival(in, cells == null ? new Cells(files) : cells)) {
            Object value = objects.readObject();
            if (cells != null) return value;
            while (objects.readObject() instanceof Class<?> owner) {
                Field variable = owner.getDeclaredField((String) objects.readObject());
                variable.setAccessible(true);
                variable.set(null, objects.readObject());
            }
            return value;
        } catch (NoSuchFieldException | IllegalAccessException impossible) {
            throw new AssertionError(impossible);
        }
    }

    @Override protected Class<?> resolveClass(ObjectStreamClass described) throws IOException, ClassNotFoundException {
        try {
            return Class.forName(described.getName(), false, loader);
        } catch (ClassNotFoundException primitive) {
            return super.resolveClass(described);
        }
    }

    /** The classes of the cells. */
    private static final class Cells extends ClassLoader {
        private final Map<String, byte[]> files;

        Cells(Map<String, byte[]> files) {
            super(SparkArrival.class.getClassLoader());
            this.files = files;
            setPackageAssertionStatus("REPL", true);                        // as in the notebook's kernel
        }

        @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] file = files.get(name);
            if (file == null) throw new ClassNotFoundException(name);
            return defineClass(name, file, 0, file.length);
        }
    }
}
