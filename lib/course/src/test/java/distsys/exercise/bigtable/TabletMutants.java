package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet;
import distsys.algo.bigtable.Version;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Wrong answers to 23-tablet. */
@Mutants(value = "23-tablet", shows = {"a crash", "a crash in a compaction", "a deletion"})
final class TabletMutants {

    private TabletMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Tablet {
        final Map<String, Version> memory = new TreeMap<>();

        List<Version> versions(String file) {
            return files().<Version>read(file).stream().filter(Objects::nonNull).toList();
        }

        List<String> tables() {
            return files().names().stream().filter(name -> name.startsWith("table")).toList();
        }

        @Override protected void recover() {
            for (Version version : versions("log")) memory.put(version.key(), version);
        }

        @Override protected void write(Version version) {
            files().append("log", version);
            files().sync();
            memory.put(version.key(), version);
        }

        @Override protected Version read(String key) {
            if (memory.containsKey(key)) return memory.get(key);
            return tables().stream().flatMap(table -> versions(table).stream()).filter(version -> version.key().equals(key))
                    .max(Comparator.comparing(Version::time)).orElse(null);
        }

        String name() {
            return "table %015d".formatted(now().toNanos());
        }

        void store(Collection<Version> versions) {
            String name = name();
            for (Version version : versions) files().append(name, version);
            files().sync();
        }

        void drop(List<String> files) {
            files.forEach(files()::delete);
            files().sync();
            memory.clear();
        }

        @Override protected void minor() {
            store(memory.values());
            drop(List.of("log"));
        }

        Map<String, Version> merged() {
            var newest = new TreeMap<String, Version>();
            for (String table : tables()) {
                for (Version version : versions(table)) newest.merge(version.key(), version, (a, b) -> a.time() > b.time() ? a : b);
            }
            newest.putAll(memory);
            return newest;
        }

        @Override protected void major() {
            var old = new ArrayList<>(tables());
            old.add("log");
            var all = merged();
            all.values().removeIf(Version::deletes);
            store(all.values());
            drop(old);
        }
    }

    @Mutant(value = "keeps the first version of a key", fails = "newest", hints = {
            "A key was written twice. Which version does your memory keep?",
            "Replace the older version: put, not putIfAbsent."})
    static final class First extends Base {
        @Override protected void write(Version version) {
            files().append("log", version);
            files().sync();
            memory.putIfAbsent(version.key(), version);
        }
    }

    @Mutant(value = "reads the log from its beginning", fails = "newest", hints = {
            "A key was written twice. Which version comes first in the log?",
            "The newest version is the last one in the log. Keep it in memory, so that a read need not search."})
    static final class FromTheFront extends Base {
        @Override protected Version read(String key) {
            return versions("log").stream().filter(version -> version.key().equals(key)).findFirst().orElse(super.read(key));
        }
    }

    @Mutant(value = "finds the oldest file first", fails = "compacted", hints = {
            "Several files have a version of this key. Which one did your read return?",
            "Look at all files, and return the version with the greatest time()."})
    static final class OldestFirst extends Base {
        @Override protected Version read(String key) {
            if (memory.containsKey(key)) return memory.get(key);
            return tables().stream().flatMap(table -> versions(table).stream()).filter(version -> version.key().equals(key)).findFirst()
                    .orElse(null);
        }
    }

    @Mutant(value = "takes a deleted key out of memory and leaves no tombstone", fails = "compacted", hints = {
            "A key was deleted, and an older file still has a value for it. What tells a read that the key is gone?",
            "Keep the deletion in memory like any other version, so that it reaches a file: a tombstone."})
    static final class Removes extends Base {
        @Override protected void write(Version version) {
            super.write(version);
            if (version.deletes()) memory.remove(version.key());
        }
    }

    @Mutant(value = "a minor compaction drops tombstones", fails = "compacted", hints = {
            "A key was deleted, and came back after a minor compaction. Which file still has its old value?",
            "A minor compaction must write deletions, too: they hide the versions in older files. Only a major one may drop them."})
    static final class NoTombstones extends Base {
        @Override protected void minor() {
            memory.values().removeIf(Version::deletes);
            super.minor();
        }
    }

    @Mutant(value = "a minor compaction writes over the last file", fails = "compacted", hints = {
            "A minor compaction has lost what was in an older file. What is the new file's name?",
            "Use a name that no file has had before, such as one made from now()."})
    static final class OneName extends Base {
        @Override protected void minor() {
            files().delete(name());
            super.minor();
        }

        @Override String name() {
            return "table";
        }
    }

    @Mutant(value = "looks on in older files when it has found a deletion", fails = "compacted", hints = {
            "Your read found a deletion. Where did it look next?",
            "Stop at the newest version. If that is a deletion, the key has no value."})
    static final class LooksOn extends Base {
        @Override protected Version read(String key) {
            Version found = memory.get(key);
            if (found != null && !found.deletes()) return found;
            return tables().reversed().stream().flatMap(table -> versions(table).stream())
                    .filter(version -> version.key().equals(key) && !version.deletes()).findFirst().orElse(null);
        }
    }

    @Mutant(value = "a major compaction forgets what is in memory", fails = "compacted", hints = {
            "A value disappeared in a major compaction. Was it in a file, or still in memory?",
            "Merge the files with what is in memory."})
    static final class ForgetsMemory extends Base {
        @Override Map<String, Version> merged() {
            memory.clear();
            return super.merged();
        }
    }

    @Mutant(value = "merges so that the oldest version wins", fails = "compacted", hints = {
            "After a major compaction a key has an old value. Which of two versions does your merge keep?",
            "Keep the version with the greater time(). What is in memory is newer than any file."})
    static final class OldestWins extends Base {
        @Override Map<String, Version> merged() {
            var all = new TreeMap<String, Version>();
            for (String table : tables()) for (Version version : versions(table)) all.putIfAbsent(version.key(), version);
            memory.forEach(all::putIfAbsent);
            return all;
        }
    }

    @Mutant(value = "does not sync what it appends", fails = "survives", hints = {
            "The client was told that its write is done, and the crash took it. Was it on the disk by then?",
            "Call files().sync() before write returns."})
    static final class NeverSyncs extends Base {
        @Override protected void write(Version version) {
            files().append("log", version);
            memory.put(version.key(), version);
        }
    }

    @Mutant(value = "syncs first and appends then", fails = "survives", hints = {
            "A sync makes safe what was done before it. What did you do after it?",
            "Append first, then sync."})
    static final class SyncsTooEarly extends Base {
        @Override protected void write(Version version) {
            files().sync();
            files().append("log", version);
            memory.put(version.key(), version);
        }
    }

    @Mutant(value = "reads no log when it starts", fails = "survives", hints = {
            "After a crash memory is empty. Where are the writes that were acknowledged?",
            "Let recover() read the log into memory."})
    static final class StartsEmpty extends Base {
        @Override protected void recover() {}
    }

    @Mutant(value = "goes through the log so that the first version stays", fails = "survives", hints = {
            "After a crash a key has an old value, and the log has two versions of it. Which one did recover() keep?",
            "Go through the log from the beginning, and let later versions replace earlier ones."})
    static final class FirstStays extends Base {
        @Override protected void recover() {
            for (Version version : versions("log")) memory.putIfAbsent(version.key(), version);
        }
    }

    @Mutant(value = "does not expect a hole in the log", fails = "survives", hints = {
            "read(file) returned null for a record. When is a record missing?",
            "A record that was not synced may be missing although a later one is there. Skip null."})
    static final class NoHoles extends Base {
        @Override protected void recover() {
            for (Version version : files().<Version>read("log")) memory.put(version.key(), version);
        }
    }

    @Mutant(value = "reads the log up to the first hole, and leaves the hole where it is", fails = "survives", hints = {
            "The log has a missing record, and writes after it that were acknowledged. Did recover() read those?",
            "Skip a missing record, and read on. Or cut the log off there, before anything is appended."})
    static final class UpToTheHole extends Base {
        @Override protected void recover() {
            for (Version version : files().<Version>read("log")) {
                if (version == null) return;
                memory.put(version.key(), version);
            }
        }
    }

    @Mutant(value = "empties the log before the new file is synced", fails = "halfway", hints = {
            "The power failed when the log was gone. Was the new file safe by then?",
            "Write the new file, sync, and only then delete the log."})
    static final class EmptiesFirst extends Base {
        @Override protected void minor() {
            String name = name();
            files().delete("log");
            for (Version version : memory.values()) files().append(name, version);
            files().sync();
            memory.clear();
        }
    }

    @Mutant(value = "deletes the log and syncs once, after all", fails = "halfway", hints = {
            "You wrote a new file, deleted the old ones, and synced once. What if only the deletions had reached the disk?",
            "Sync twice: once before you delete anything, and once after."})
    static final class OneSync extends Base {
        @Override void store(Collection<Version> versions) {
            String name = name();
            for (Version version : versions) files().append(name, version);
        }
    }

    @Mutant(value = "deletes the newest file first, and its tombstones before what they hide", fails = "halfway", hints = {
            "The power failed between two deletions. Which file was gone, and which older version did it hide?",
            "Delete the oldest file first and the log last, so that a tombstone outlives what it hides."})
    static final class NewestGoesFirst extends Base {
        @Override void drop(List<String> files) {
            super.drop(files.reversed());
        }
    }

    @Mutant(value = "numbers its files from 1 again after a crash", fails = "halfway", hints = {
            "After a crash a new file got the name of an old one. Where does the number come from?",
            "Do not count in memory. Make the name from now(), or from the names that are there."})
    static final class CountsAnew extends Base {
        private int files;

        @Override String name() {
            return "table " + ++files;
        }

        @Override void store(Collection<Version> versions) {
            String name = name();
            files().delete(name);
            for (Version version : versions) files().append(name, version);
            files().sync();
        }
    }

    @Mutant(value = "never empties the log", fails = "small", hints = {
            "A compaction has put the log's versions into a file. Who still needs the log?",
            "Delete the log when the new file is synced."})
    static final class KeepsLog extends Base {
        @Override void drop(List<String> files) {
            super.drop(files.stream().filter(file -> !file.equals("log")).toList());
        }
    }

    @Mutant(value = "does not compact: the log has it all", fails = "small", hints = {
            "After a compaction the files are as they were. What should it have done?",
            "A minor compaction writes memory to a new file and deletes the log. A major one merges all files."})
    static final class Idle extends Base {
        @Override protected void minor() {}

        @Override protected void major() {}
    }

    @Mutant(value = "a major compaction keeps tombstones", fails = "small", hints = {
            "After a major compaction there are no older files. What does a tombstone still hide?",
            "Leave out versions that delete: version.deletes()."})
    static final class KeepsTombstones extends Base {
        @Override protected void major() {
            var old = new ArrayList<>(tables());
            old.add("log");
            store(merged().values());
            drop(old);
        }
    }

    @Mutant(value = "merges everything at each minor compaction", fails = "small", hints = {
            "A minor compaction has touched older files. What does it have to write?",
            "Write only what is in memory, to a new file. Leave the others to major()."})
    static final class AlwaysMajor extends Base {
        @Override protected void minor() {
            major();
        }
    }

    @Mutant(value = "subtracts times as ints, which overflow after two seconds", fails = "compacted", hints = {
            "Your read took the older of two versions for the newer one. How far apart were they, in nanoseconds?",
            "time() is a long. Compare with Long.compare, or with >, and do not cast a difference to int."})
    static final class IntTimes extends Base {
        @Override protected Version read(String key) {
            if (memory.containsKey(key)) return memory.get(key);
            return tables().stream().flatMap(table -> versions(table).stream()).filter(version -> version.key().equals(key))
                    .max((a, b) -> (int) (a.time() - b.time())).orElse(null);
        }
    }

    @Mutant(value = "numbers its files without leading zeros: 10 is sorted before 9", fails = "compacted", hints = {
            "There are more than nine files. In which order does files().names() return them?",
            "Names are sorted as text. Give all numbers the same length, as in \"%015d\".formatted(…), or compare time()."})
    static final class ShortNumbers extends Base {
        private int files;

        @Override String name() {
            return "table " + ++files;
        }

        @Override protected Version read(String key) {
            if (memory.containsKey(key)) return memory.get(key);
            return tables().reversed().stream().flatMap(table -> versions(table).stream()).filter(version -> version.key().equals(key))
                    .findFirst().orElse(null);
        }
    }

    @Mutant(value = "deletes the log and writes it again when it starts", fails = "survives", hints = {
            "The power failed a second time, while your server was recovering. Where was the log at that moment?",
            "Let recover() only read. If you want to clean up the log, write a new file and sync it before you delete the old one."})
    static final class RewritesLog extends Base {
        @Override protected void recover() {
            super.recover();
            files().delete("log");
            files().sync();
            for (Version version : memory.values()) files().append("log", version);
            files().sync();
        }
    }

    @Mutant(value = "takes an empty value for a deletion", fails = "newest", hints = {
            "The value that was written is the empty text. Is that a deletion?",
            "Only a version whose value is null deletes: ask version.deletes()."})
    static final class EmptyDeletes extends Base {
        @Override protected void write(Version version) {
            super.write("".equals(version.value()) ? new Version(version.key(), version.time(), null) : version);
        }
    }

    @Mutant(value = "looks at the newest 64 files only", fails = "compacted", hints = {
            "There are very many files, and the value is in the oldest one. Did your read get that far?",
            "Look at every file that files().names() returns."})
    static final class NewestFiles extends Base {
        @Override List<String> tables() {
            return super.tables().reversed().stream().limit(64).toList().reversed();
        }
    }

    @Mutant(value = "compares times in whole milliseconds", fails = "compacted", hints = {
            "Two versions were written within the same millisecond. Can your server tell which one is newer?",
            "Compare time() as it is, and make file names from now().toNanos(), without rounding."})
    static final class Milliseconds extends Base {
        @Override protected void write(Version version) {
            super.write(new Version(version.key(), version.time() / 1_000_000, version.value()));
        }
    }

    @Mutant(value = "recovers the last 256 records of the log", fails = "survives", hints = {
            "The log was long, and the lost write was at its beginning. How much of the log does recover() read?",
            "Read the whole log: its oldest record may be the only version of a key."})
    static final class EndOfLog extends Base {
        @Override protected void recover() {
            List<Version> log = versions("log");
            for (Version version : log.subList(Math.max(0, log.size() - 256), log.size())) memory.put(version.key(), version);
        }
    }

    @Mutant(value = "numbers its files without leading zeros, and deletes file 10 before file 9", fails = "halfway", hints = {
            "The power failed while more than nine files were being deleted. In which order did they go?",
            "Names are sorted as text, so 10 comes before 9. Give all numbers the same length."})
    static final class DeletesByName extends Base {
        @Override String name() {
            return "table " + (1 + tables().stream().mapToInt(name -> Integer.parseInt(name.substring(6))).max().orElse(0));
        }
    }

    @Mutant(value = "writes under a temporary name, and never deletes what a crash left there", fails = "small", hints = {
            "The power failed during an earlier compaction. Which file did that leave behind?",
            "A major compaction deletes every other file in files().names(), including unfinished ones."})
    static final class KeepsUnfinished extends Base {
        @Override void store(Collection<Version> versions) {
            String unfinished = "new " + name();
            for (Version version : versions) files().append(unfinished, version);
            files().sync();
            if (!versions.isEmpty()) files().rename(unfinished, name());
            files().sync();
        }
    }

    @Mutant(value = "deletes the log and writes it again when it starts, with one sync for both", fails = "survives", hints = {
            "The power failed a second time, while your server was recovering. What if only the first of its changes reached the disk?",
            "Let recover() only read. If you want to clean up the log, write a new file and sync it before you delete the old one."})
    static final class RewritesLogInOneSync extends Base {
        @Override protected void recover() {
            super.recover();
            files().delete("log");
            for (Version version : memory.values()) files().append("log", version);
            files().sync();
        }
    }

    @Right("writes the log again when it starts, under another name until it is synced")
    static final class RenewsLog extends Base {
        @Override protected void recover() {
            super.recover();
            files().delete("new");
            files().sync();
            if (memory.isEmpty()) return;
            for (Version version : memory.values()) files().append("new", version);
            files().sync();
            files().rename("new", "log");
            files().sync();
        }
    }
}
