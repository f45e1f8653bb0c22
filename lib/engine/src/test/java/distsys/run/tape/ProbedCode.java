package distsys.run.tape;

import distsys.kernel.StepCounter;
import distsys.model.Node;
import distsys.run.Thrown;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles classes in the default package, and loads them as the kernel does: with step counter, probes and source. */
public final class ProbedCode extends ClassLoader {

    private static final String PRELUDE = "import java.util.*; import java.util.function.*; import java.time.*; import distsys.model.*;";
    /** Shared, because a new one indexes every jar on the class path again. */
    private static final JavaFileManager FILES = ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);

    private final Map<String, byte[]> classes;
    private final boolean probed;

    private ProbedCode(Map<String, byte[]> classes, boolean probed) {
        super(ProbedCode.class.getClassLoader());
        this.classes = classes;
        this.probed = probed;
    }

    /** The packages java.util, java.util.function, java.time and distsys.model are imported. */
    public static ProbedCode of(String text) {
        return of(PRELUDE, text);
    }

    /** @param imports on one line */
    public static ProbedCode of(String imports, String text) {
        var code = new ProbedCode(compile(imports + "\n" + text), true);
        var source = new Source(code.classes.keySet().iterator().next().split("\\$")[0], text, 1, 1);
        for (String name : code.classes.keySet()) Sources.register(code, name, source);
        return code;
    }

    /** The same classes with only the step counter. */
    public ProbedCode withoutProbes() {
        return new ProbedCode(classes, false);
    }

    public Class<?> type(String name) {
        try {
            return Class.forName(name, true, this);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Calls the constructor without parameters. */
    @SuppressWarnings("unchecked")
    public <T> T create(String name) {
        try {
            var constructor = type(name).getDeclaredConstructor();
            constructor.setAccessible(true);
            return (T) constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw Thrown.again(e.getCause() == null ? e : e.getCause());
        }
    }

    public Supplier<Node<?>> nodes(String name) {
        return () -> create(name);
    }

    @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!classes.containsKey(name)) throw new ClassNotFoundException(name);
        byte[] counted = StepCounter.insert(classes.get(name)), bytes = probed ? Probes.insert(counted) : counted;
        return defineClass(name, bytes, 0, bytes.length);
    }

    private static synchronized Map<String, byte[]> compile(String text) {
        var classes = new LinkedHashMap<String, byte[]>();
        var unit = new SimpleJavaFileObject(URI.create("string:///Cell.java"), JavaFileObject.Kind.SOURCE) {
            @Override public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }

            @Override public boolean isNameCompatible(String name, JavaFileObject.Kind kind) {
                return !name.endsWith("-info");
            }
        };
        var files = new ForwardingJavaFileManager<>(FILES) {
            @Override public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject of) {
                return new SimpleJavaFileObject(URI.create("mem:///" + name + ".class"), kind) {
                    @Override public OutputStream openOutputStream() {
                        return new ByteArrayOutputStream() {
                            @Override public void close() {
                                classes.put(name, toByteArray());
                            }
                        };
                    }
                };
            }
        };
        var errors = new StringWriter();
        if (!ToolProvider.getSystemJavaCompiler().getTask(errors, files, null, List.of("-proc:none", "-g"), null, List.of(unit)).call()) {
            throw new IllegalArgumentException(errors.toString());
        }
        return classes;
    }
}
