package distsys.serve.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.algo.replica.RaftReplica;
import distsys.algo.replica.Replica;
import distsys.judge.grade.EarlierAnswer;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.progress.Progress;
import distsys.run.JavaText;
import distsys.run.tape.Source;
import distsys.workbench.Cells;
import distsys.workbench.NodeJar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compiles a store from cells. Each mistake in them gives an {@link IllegalArgumentException} with a sentence. */
public final class StoreCompiler {

    private static final String STORE = "MyStore";
    private static final String RAFT = "MyRaft";
    private static final String STAND_IN = RaftReplica.class.getSimpleName();
    private static final String IMPORTS = "import distsys.algo.replica.*;\nimport distsys.algo.replica.Calls.*;";

    /** @param origin a sentence on where the Raft came from; empty if the files had it */
    public record Compiled(Program program, String origin) {}

    private StoreCompiler() {}

    /**
     * A store that extends {@code RaftReplica} is moved onto the {@code MyRaft} in these files or, as
     * {@code onMyRaft} does in lab 60, onto the last one that passed part C of lab 46.
     *
     * @param wanted the store's class; empty to find it
     */
    public static Compiled ofFiles(List<Path> files, String wanted, Progress progress) throws IOException {
        var cells = new Cells();
        cells.add(IMPORTS, "");
        for (Path file : files) cells.add(file, file.getFileName().toString());
        String store = wanted.isEmpty() ? findStore(cells) : wanted;
        if (JavaText.code(cells.text(store).replace("\"not written yet\"", "$stub")).contains("$stub")) {
            throw new IllegalArgumentException(store + " is not written yet; finish part A of lab 60, and save it");
        }
        List<String> ancestry = cells.ancestry(store);
        if (!ancestry.getLast().equals(STAND_IN) || ancestry.contains(RAFT)) return new Compiled(of(cells, store), "");
        String stores = ancestry.subList(0, ancestry.size() - 1).stream().map(cells::text).collect(Collectors.joining("\n"));
        String origin = "";
        if (!cells.nodes().contains(RAFT)) {
            String saved = EarlierAnswer.source(progress, "46-raft-persistence");
            if (saved.isEmpty()) return new Compiled(of(cells, store), "No MyRaft has passed part C of lab 46 yet.");
            cells.add(EarlierAnswer.withoutClashes(saved, RAFT, stores), "your saved MyRaft");
            origin = "MyRaft is the last version that passed part C of lab 46.";
        }
        String lowest = ancestry.get(ancestry.size() - 2);
        cells.replace(RAFT, EarlierAnswer.withoutClashes(cells.text(RAFT), RAFT, stores));
        cells.replace(lowest, EarlierAnswer.renamed(cells.text(lowest), STAND_IN, RAFT));
        Program program = of(cells, store);
        Class<?> moved = new LoadedProgram(program, false).store();
        while (!moved.getSimpleName().equals(lowest)) moved = moved.getSuperclass();
        Optional<String> clash = EarlierAnswer.overriddenHelper(moved, lowest);
        if (clash.isPresent()) throw new IllegalArgumentException(clash.get());
        return new Compiled(program, origin);
    }

    private static String findStore(Cells cells) {
        List<String> nodes = cells.nodes();
        if (nodes.contains(STORE)) return STORE;
        var stores = new ArrayList<>(nodes);
        for (String node : nodes) stores.remove(cells.ancestry(node).get(1));
        if (stores.size() > 1) stores.remove(RAFT);
        if (stores.size() == 1) return stores.getFirst();
        throw new IllegalArgumentException(stores.isEmpty()
                ? "there is no store here: no class extends RaftReplica, or a Raft in the given files"
                : "there is no MyStore here; add the file that has it, or choose with --class: " + String.join(", ", stores));
    }

    /** Compiles this class as it is, with the declarations that it uses. */
    public static Program of(Cells cells, String store) throws IOException {
        Map<String, byte[]> classes = countLoops(NodeJar.classFiles(cells, store));
        var program = new Program(digest(store, cells.sources()), Cells.AROUND + "$" + store, cells.sources(), classes);
        var loaded = new LoadedProgram(program, false);
        if (!Replica.class.isAssignableFrom(loaded.store()) || Modifier.isAbstract(loaded.store().getModifiers())
                || loaded.implementer("request", NodeId.class, Object.class) == Replica.class) {
            throw new IllegalArgumentException(store + " is not a key-value store; a store extends a Raft and"
                    + " overrides request and applied, as MyStore does in lab 60");
        }
        loaded.factory();
        return program;
    }

    /** Lets a step budget end an endless loop, at the same place in a server and in its replay. */
    private static Map<String, byte[]> countLoops(Map<String, byte[]> classes) {
        var own = ClassHierarchyResolver.ofResourceParsing(type -> classes.containsKey(type.displayName())
                ? new ByteArrayInputStream(classes.get(type.displayName())) : null);
        var library = ClassHierarchyResolver.ofClassLoading(StoreCompiler.class.getClassLoader());
        ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(own.orElse(library)));
        var counting = ClassTransform.transformingMethodBodies(CodeTransform.ofStateful(() -> {
            var passed = new HashSet<Label>();
            return (code, element) -> {
                if (element instanceof LabelTarget target) passed.add(target.label());
                if (element instanceof BranchInstruction jump && passed.contains(jump.target())) {
                    code.invokestatic(ClassDesc.of(Steps.class.getName()), "step", ConstantDescs.MTD_void);
                }
                code.with(element);
            };
        }));
        var counted = new TreeMap<String, byte[]>();
        classes.forEach((name, file) -> counted.put(name, format.transformClass(format.parse(file), counting)));
        return counted;
    }

    /** It ignores the order of the declarations, so that machines with the same classes agree. */
    private static String digest(String store, List<Source> sources) {
        String text = sources.stream().map(source -> source.text().strip()).sorted().collect(Collectors.joining("\n", store, ""));
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 8);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
