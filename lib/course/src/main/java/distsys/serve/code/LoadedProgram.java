package distsys.serve.code;

import distsys.algo.replica.Calls;
import distsys.algo.replica.RaftReplica;
import distsys.model.Node;
import distsys.run.tape.Probes;
import distsys.run.tape.Sources;
import distsys.serve.wire.KnownTypes;
import distsys.workbench.Cells;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** A program's classes, with static fields of their own. */
public final class LoadedProgram extends ClassLoader {

    private final Program program;
    private final boolean hasProbes;
    private final Class<?> store;
    private final KnownTypes types;

    /** @param hasProbes whether the debugger can record these classes */
    public LoadedProgram(Program program, boolean hasProbes) {
        super(LoadedProgram.class.getClassLoader());
        this.program = program;
        this.hasProbes = hasProbes;
        setDefaultAssertionStatus(true);        // as in a notebook
        store = type(program.main());
        var classes = new ArrayList<Class<?>>(List.of(Calls.class));
        program.classes().keySet().forEach(name -> classes.add(type(name)));
        for (Class<?> type = store; type != null; type = type.getSuperclass()) classes.add(type);
        types = new KnownTypes(classes);
        if (hasProbes) program.sources().forEach(source -> Sources.register(this, Cells.AROUND, source));
    }

    public Class<?> store() {
        return store;
    }

    public KnownTypes types() {
        return types;
    }

    /** @throws IllegalArgumentException if the store has no constructor without parameters */
    @SuppressWarnings("unchecked")
    Supplier<Node<?>> factory() {
        return distsys.run.maelstrom.Main.factory((Class<? extends Node<?>>) store);
    }

    /** The class that implements one of {@code Replica}'s methods for this store. */
    public Class<?> implementer(String method, Class<?>... parameters) {
        for (Class<?> type = store; ; type = type.getSuperclass()) {
            for (Method own : type.getDeclaredMethods()) {
                if (own.getName().equals(method) && Arrays.equals(own.getParameterTypes(), parameters)) return type;
            }
        }
    }

    /** Such as "MyStore on the course's Raft". */
    public String description() {
        Class<?> raft = implementer("propose", Object.class);
        if (raft == store) return store.getSimpleName();
        if (raft == RaftReplica.class) return store.getSimpleName() + " on the course's Raft";
        // onMyRaft in lab 60 names its copy of a store after both classes.
        return store.getSimpleName().replace("On" + raft.getSimpleName(), "") + " on your " + raft.getSimpleName();
    }

    private Class<?> type(String name) {
        try {
            return loadClass(name);
        } catch (ClassNotFoundException missing) {
            throw new IllegalArgumentException("the program has no class " + name, missing);
        }
    }

    @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] file = program.classes().get(name);
        if (file == null) throw new ClassNotFoundException(name);
        byte[] bytes = hasProbes ? Probes.insert(file) : file;
        return defineClass(name, bytes, 0, bytes.length);
    }
}
