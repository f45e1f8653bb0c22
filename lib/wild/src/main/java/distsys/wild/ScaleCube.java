package distsys.wild;

import distsys.run.ProcessTree;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * ScaleCube Cluster: SWIM in Java, for services that talk to each other. It needs nothing but its jars, 6 MB, from Maven's folder or
 * from Maven Central. Each member is a JVM of its own with those jars; none of them comes near the notebook's.
 */
public final class ScaleCube extends Product {

    private static final String VERSION = "2.7.7", MAIN = "io.scalecube.transport.netty.tcp.ScaleCubeMember", MEMBERS = "members ";
    private static final int PATIENCE_SECONDS = 2;

    private final List<BlockingQueue<String>> answers = new ArrayList<>();
    private final Sides sides;
    private String classPath;
    private List<Integer> ports;

    private ScaleCube(int members) {
        super(members);
        sides = new Sides(members);
        for (int i = 0; i < members; i++) answers.add(new LinkedBlockingQueue<>());
    }

    /** So many members, n1, n2, … */
    public static ScaleCube of(int members) {
        return new ScaleCube(members);
    }

    @Override int megabytes() {
        return 110 * names().size();
    }

    @Override void prepare(Store store) throws Missing, IOException {
        List<Path> jars = store.jars("scalecube-jars.txt");
        Path classes = store.compiled("scalecube-" + VERSION, "ScaleCubeMember", "scalecube-member.txt", jars);
        classPath = classes + File.pathSeparator + Store.classPath(jars);
        ports = Wires.free(names().size());
    }

    @Override String title() {
        return "ScaleCube " + VERSION;
    }

    @Override List<String> command(int member) {
        String log = "-Dorg.slf4j.simpleLogger.";
        var command = new ArrayList<>(List.of(ProcessTree.JAVA.toString(), "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-Xmx128m", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-Dreactor.netty.native=false", log + "logFile=System.out", log + "defaultLogLevel=error", log + "showThreadName=false",
                log + "log.io.scalecube.cluster.membership=debug",
                "-cp", classPath, MAIN, names().get(member), ports.get(member).toString()));
        if (member > 0) command.add(ports.getFirst().toString());
        return command;
    }

    @Override Said read(int member, String line) {
        if (line.equals("ready")) return new Said(Said.Word.ALIVE, names().get(member), line);
        if (!line.startsWith(MEMBERS)) return ScaleCubeLog.read(line);
        answers.get(member).add(line.substring(MEMBERS.length()));
        return null;
    }

    /** It knows who is a member and forgets who is not. */
    @Override Map<String, String> ask(int member, Process running) throws IOException, InterruptedException {
        answers.get(member).clear();
        tell(running, MEMBERS.strip());
        String answer = answers.get(member).poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        var held = new LinkedHashMap<String, String>();
        if (answer == null) return held;
        List<String> alive = List.of(answer.split(" "));
        for (String name : names()) held.put(name, alive.contains(name) ? "alive" : "dead");
        return held;
    }

    @Override void cut(List<Integer> members, List<Process> running) throws IOException {
        sides.cut(members);
        tellSides(running);
    }

    @Override void heal(List<Process> running) throws IOException {
        sides.heal();
        tellSides(running);
    }

    private void tellSides(List<Process> running) throws IOException {
        for (int i = 0; i < running.size(); i++) {
            int member = i;
            String away = IntStream.range(0, running.size()).filter(other -> !sides.together(member, other))
                    .mapToObj(other -> " " + ports.get(other)).collect(Collectors.joining());
            if (running.get(i).isAlive()) tell(running.get(i), "cut" + away);
        }
    }

    private static void tell(Process member, String order) throws IOException {
        Writer orders = member.outputWriter();
        orders.write(order + "\n");
        orders.flush();
    }

    @Override void release() {
        sides.heal();                                                       // the same value may be started again
    }
}
