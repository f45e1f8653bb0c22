package distsys.wild;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * HashiCorp's Serf: SWIM with Lifeguard, through the library memberlist. Each member is an agent, a process; its timing is the profile
 * {@code local}, Serf's own for members on one machine.
 */
public final class Serf extends Product {

    /**
     * The last version in HashiCorp's archive, https://releases.hashicorp.com/serf/, and the checksum of its file for Linux on x86-64.
     * For other machines a package manager has Serf.
     */
    private static final String VERSION = "0.8.2", FILE = "serf_" + VERSION + "_linux_amd64.zip",
            CHECKSUM = "1977efc7ed44749e1ae6a0f9b4efca3024932187d83eb61de00ba19fd8146596";
    private static final Pattern NUMBER = Pattern.compile("(\\d+\\.\\d+\\.\\d+)");

    private Path program;
    private String version;
    private Wires wires;
    private List<Integer> questions;

    private Serf(int members) {
        super(members);
    }

    /** So many agents, n1, n2, … */
    public static Serf of(int members) {
        return new Serf(members);
    }

    @Override int megabytes() {
        return 20 * names().size();
    }

    @Override void prepare(Store store) throws Missing, IOException {
        program = store.onThePath("serf");
        if (program == null) {
            if (!Store.machine().equals("linux_amd64")) throw new Missing("there is no serf on the PATH");
            program = store.unpacked("serf-" + VERSION, "serf", "https://releases.hashicorp.com/serf/" + VERSION + "/" + FILE, CHECKSUM);
        }
        version = Told.version(program, "version", "HashiCorp's Serf", NUMBER);
        wires = new Wires(names().size());
        questions = Wires.free(names().size());
    }

    @Override String title() {
        return "Serf " + version;
    }

    /**
     * Serf's documentation, website/source/docs/agent/options.html.markdown, has these options. With {@code debug} every agent writes
     * something now and then: if the notebook is gone, it ends with that, as any program in Go that writes to a broken standard output
     * (package os/signal, SIGPIPE).
     */
    @Override List<String> command(int member) {
        var command = new ArrayList<>(List.of(program.toString(), "agent", "-node=" + names().get(member),
                "-bind=" + at(wires.port(member)), "-advertise=" + at(wires.door(member)), "-rpc-addr=" + at(questions.get(member)),
                "-profile=local", "-log-level=debug"));
        if (member > 0) command.add("-join=" + at(wires.door(0)));
        return command;
    }

    private static String at(int port) {
        return "127.0.0.1:" + port;
    }

    @Override Said read(int member, String line) {
        return SerfLog.read(line);
    }

    /** As {@code serf members} says: it knows no suspects. */
    @Override Map<String, String> ask(int member, Process running) throws IOException, InterruptedException {
        String told = Told.by(List.of(program.toString(), "members", "-format=json", "-rpc-addr=" + at(questions.get(member))));
        var held = new LinkedHashMap<String, String>();
        if (!told.startsWith("{")) return held;
        for (JsonNode one : new ObjectMapper().readTree(told).path("members")) {
            String status = one.path("status").asText();
            held.put(one.path("name").asText(), status.equals("failed") ? "dead" : status);     // serf/serf.go, MemberStatus.String
        }
        return held;
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        wires.cut(members);
    }

    @Override void heal(List<Process> running) {
        wires.heal();
    }

    @Override void release() {
        if (wires != null) wires.close();
    }
}
