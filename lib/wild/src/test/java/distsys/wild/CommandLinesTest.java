package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With stand-ins that only print a version. {@link VersionsTest} runs the real programs, where they are installed. */
@DisplayName("A command line suits every version:")
class CommandLinesTest {

    @TempDir Path folder;

    private void install(String program, String script) throws IOException {
        assertTrue(Files.writeString(folder.resolve(program), "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true));
    }

    private List<String> ofSecondMember(Product product) throws Missing, IOException {
        try {
            product.prepare(new Store(folder, Map.of("PATH", folder.toString())));
            return product.command(1);
        } finally {
            product.release();
        }
    }

    @Test @DisplayName("etcd is always told whether to ask for pre-votes, because the default changed in 3.5")
    void preVote() throws Exception {
        install("etcd", "echo 'etcd Version: 3.5.0'");
        assertTrue(ofSecondMember(Etcd.of(3)).contains("--pre-vote=false"));
        assertTrue(ofSecondMember(Etcd.of(3).withPreVote()).contains("--pre-vote=true"));
    }

    @Test @DisplayName("an etcd that prints nothing has not answered in time; only one that prints something else is not etcd")
    void noVersion() throws Exception {
        install("etcd", "true");
        String silent = assertThrows(Missing.class, () -> ofSecondMember(Etcd.of(3))).getMessage();
        assertTrue(silent.contains("did not answer within 20 s"), silent);
        install("etcd", "echo hello");
        String other = assertThrows(Missing.class, () -> ofSecondMember(Etcd.of(3))).getMessage();
        assertTrue(other.contains("is not etcd"), other);
    }

    @Test @DisplayName("a Redis replica gets its primary's host and port as two words, because Redis splits one only since 7.0")
    void replicaOf() throws Exception {
        for (String program : List.of("redis-server", "redis-cli")) install(program, "echo 'Redis server v=5.0.14'");
        List<String> command = ofSecondMember(Redis.of(2));
        assertEquals(List.of("--replicaof", "127.0.0.1"), command.subList(command.size() - 3, command.size() - 1));
    }
}
