package distsys.tab;

import distsys.kernel.Evaluation;
import distsys.kernel.Pictures;
import distsys.platform.Platform;
import distsys.tab.files.Drive;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import org.dflib.jjava.jupyter.kernel.ReplacementOptions;
import org.dflib.jjava.jupyter.kernel.display.DisplayData;
import org.dflib.jjava.jupyter.kernel.display.mime.MIMEType;
import org.dflib.jjava.kernel.JavaKernel;
import org.dflib.jjava.kernel.magics.TimeMagic;

/** The installed kernel, JJava with the course's extension, without its sockets. {@code web/jvm/machine.js} calls these methods. */
final class Kernel {

    private static final List<String> FORMS = List.of("text/plain", "text/html", "text/markdown", "text/latex", "image/svg+xml");
    /** JJava's other line magics (see its class {@code JJava}), which fetch code from outside the notebook. */
    private static final List<String> REFUSED_MAGICS = List.of("load", "classpath", "jars", "maven", "mavenRepo", "addMavenDependency",
            "loadFromPOM");

    private static JavaKernel kernel;
    private static ClassFileTransformer instrumenter;

    private Kernel() {}

    /** Does what JJava's main method and the library's agent do. The packs hold the kernel's classes as the agent rewrites them. */
    static void start() throws ReflectiveOperationException {
        Platform.use(new TabPlatform());
        System.setOut(stream("stdout"));
        System.setErr(stream("stderr"));
        Thread.currentThread().setContextClassLoader(Loader.INSTANCE);
        Field open = Class.forName("distsys.kernel.KernelHooks").getDeclaredField("open");
        open.setAccessible(true);
        open.set(null, true);
        instrumenter = transformer("Instrumenter");
        var time = new TimeMagic();
        var builder = JavaKernel.builder().name("JJava").version("tab").extensionsEnabled(true)
                .compilerOpts(List.of("-g", "-proc:none")).lineMagic("time", time).cellMagic("time", time);
        for (String name : REFUSED_MAGICS) builder.lineMagic(name, (_, _) -> { throw new NeedsInstallation("%" + name); });
        kernel = builder.cellMagic("loadFromPOM", (_, _, _) -> { throw new NeedsInstallation("%%loadFromPOM"); }).build();
        kernel.onStartup();
        Evaluation.await();
    }

    /** Does what the first cell would wait for longest, while the notebook is still loading. It uses up the number of a snippet. */
    static void warmUp() {
        kernel.getJShell().eval("if (ms(1).isZero()) throw new Error();");
    }

    static ClassFileTransformer transformer(String name) throws ReflectiveOperationException {
        Constructor<?> constructor = Class.forName("distsys.kernel." + name).getDeclaredConstructor();
        constructor.setAccessible(true);
        return (ClassFileTransformer) constructor.newInstance();
    }

    /** A class that a class loader is defining; null if it stays as it is. */
    static byte[] transform(String name, byte[] file) throws IllegalClassFormatException {
        return instrumenter.transform(null, name, null, null, file);
    }

    static void execute(String source) {
        Evaluation.nextCell("");
        Failures.beginCell(kernel.getJShell());
        try {
            DisplayData result = kernel.evalBuilder(source).resolveMagics().renderResults().eval();
            if (result != null) send("result", result);
        } catch (RuntimeException | Error e) {
            Page.send("error", "text", String.join("\n", Failures.explained(Evaluation.format(kernel, e), kernel.getJShell())));
        }
    }

    /** A question of an output, which the installed kernel gets over a comm. */
    static void ask(String question) {
        Page.send("answer", "text", Pictures.answer(question));
    }

    /** Removes every class, method and variable of this name. */
    static void drop(String name) {
        JShell shell = kernel.getJShell();
        shell.snippets().filter(snippet -> snippet instanceof DeclarationSnippet declared && declared.name().equals(name))
                .filter(snippet -> shell.status(snippet).isActive()).toList().forEach(shell::drop);
    }

    static void interrupt() {
        if (kernel != null) kernel.interrupt();
    }

    /** @param cursor in UTF-16 units */
    static void complete(String source, int cursor) {
        ReplacementOptions options = kernel.complete(source, cursor);
        if (options == null) return;
        Page.send("completions", "matches", String.join("\n", options.getReplacements()),
                "start", Integer.toString(options.getSourceStart()), "end", Integer.toString(options.getSourceEnd()));
    }

    /** Shift-Tab. @param cursor in Unicode code points */
    static void inspect(String source, int cursor, boolean whole) throws ReflectiveOperationException {
        Method described = Class.forName("distsys.kernel.Requests").getDeclaredMethod("described", String.class, int.class, boolean.class);
        described.setAccessible(true);
        if (described.invoke(null, source, cursor, whole) instanceof DisplayData found) send("help", found);
    }

    /** A file from the notebook's file browser; null if it is no longer there. */
    static void receive(String path, byte[] content) {
        Drive.INSTANCE.receive(path, content);
    }

    /** After a cell, and after the last turns of its threads. */
    static void saveFiles() {
        Drive.INSTANCE.save();
    }

    @Replaces({"org/dflib/jjava/jupyter/kernel/DisplayStream.display",
        "org/dflib/jjava/jupyter/kernel/DisplayStream.updateDisplay(Lorg/"})
    static void display(Object stream, DisplayData data) {
        Evaluation.beforePicture();
        send("display", data);
    }

    private static void send(String type, DisplayData data) {
        var fields = new ArrayList<String>();
        for (String form : FORMS) {
            if (data.getData(MIMEType.parse(form)) instanceof String text) fields.addAll(List.of(form, text));
        }
        Page.send(type, fields.toArray(String[]::new));
    }

    private static PrintStream stream(String name) {
        return new PrintStream(new ByteArrayOutputStream() {
            @Override public void flush() {
                if (size() > 0) Page.send("stream", "name", name, "text", toString(StandardCharsets.UTF_8));
                reset();
            }
        }, true, StandardCharsets.UTF_8);
    }
}
