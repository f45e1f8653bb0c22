package distsys.serve.code;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.progress.Progress;
import distsys.serve.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The code that is served") @Tag("slow")
class StoreCompilerTest {

    @TempDir Path place;

    private String describe(String source) throws IOException {
        Path file = Files.writeString(place.resolve("Mine.java"), source.replace("\n", "\r\n"), UTF_16);
        var compiled = StoreCompiler.ofFiles(List.of(file), "", Progress.at(place));
        return new LoadedProgram(compiled.program(), false).description() + ". " + compiled.origin();
    }

    private void refuses(String source, String words) {
        String said = assertThrows(IllegalArgumentException.class, () -> describe(source)).getMessage();
        assertTrue(said.contains(words), said);
    }

    @Test void usesTheSavedRaftAndSaysSo() throws IOException {
        assertEquals("MyStore on the course's Raft. No MyRaft has passed part C of lab 46 yet.", describe(Stores.store()));
        String raft = Stores.edited(Stores.raft(), "AppendEntries", "Append");          // the name of one of the store's calls
        Progress.at(place).passed("46-raft-persistence", List.of("idle"), raft);
        assertEquals("MyStore on your MyRaft. MyRaft is the last version that passed part C of lab 46.",
                describe("package mine;\n" + Stores.store()));
        refuses(Stores.edited(Stores.store(), "Answer carryOut", "void save() {}\nAnswer carryOut"), "Rename the method save");
    }

    @Test void aTypeBesideTheSavedRaftHidesNoCall() throws IOException {
        String raft = "record Put() {}\n" + Stores.edited(Stores.raft(), "return 0;", "return new Put() == null ? 1 : 0;");
        Progress.at(place).passed("46-raft-persistence", List.of("idle"), raft);
        assertTrue(describe(Stores.store()).startsWith("MyStore on your MyRaft."));
    }

    @Test void takesOnlyTheVariablesThatTheStoreUses() throws IOException {
        String store = Stores.edited(Stores.store(), "getOrDefault(key, \"\"));", "getOrDefault(key, NONE)); // \"not written yet\"");
        assertTrue(describe("String NONE = \"\";\nvar text = \"\";\nString key = text;\n" + store).startsWith("MyStore"));
    }

    @Test void namesWhatIsWrong() {
        refuses("", "there is no store here");
        refuses("class MyStore extends RaftReplica {}", "is not a key-value store");
        refuses("\nclass MyStore extends RaftReplica {\n int x = y;\n}", "Mine.java, line 3: cannot find symbol");
        refuses("class A extends RaftReplica {}\nclass B extends RaftReplica {}", "choose with --class: A, B");
    }
}
