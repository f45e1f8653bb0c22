package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet;
import distsys.algo.bigtable.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Other right answers to 23-tablet: the check must not ask for the one that learners are shown. */
final class OtherTablets {

    private OtherTablets() {}

    /** Cuts the log off at a hole, writes under a name that does not count, and renames when all is there. */
    static final class Renames extends Tablet {
        private final TreeMap<String, Version> memory = new TreeMap<>();

        @Override protected void recover() {
            files().delete("new");
            files().sync();
            List<Version> log = files().read("log");
            int end = 0;
            while (end < log.size() && log.get(end) != null) memory.put(log.get(end).key(), log.get(end++));
            files().truncate("log", end);
        }

        @Override protected void write(Version version) {
            memory.put(version.key(), version);
            files().append("log", version);
            files().sync();
        }

        @Override protected Version read(String key) {
            Version found = memory.get(key);
            for (String name : tables().reversed()) {
                if (found != null) break;
                for (Version version : files().<Version>read(name)) if (version.key().equals(key)) found = version;
            }
            return found == null || found.deletes() ? null : found;
        }

        private List<String> tables() {
            return files().names().stream().filter(name -> name.startsWith("t")).toList();
        }

        private void save(List<Version> versions) {
            List<String> names = tables();
            int last = names.isEmpty() ? 0 : Integer.parseInt(names.getLast().substring(1));
            if (versions.isEmpty()) return;
            for (Version version : versions) files().append("new", version);
            files().sync();
            files().rename("new", "t" + (Math.max(last, 1_000_000) + 1));
            files().sync();
        }

        private void forget() {
            files().delete("log");
            files().sync();
            memory.clear();
        }

        @Override protected void minor() {
            save(new ArrayList<>(memory.values()));
            forget();
        }

        @Override protected void major() {
            List<String> old = tables();
            var all = new TreeMap<String, Version>();
            for (String name : old) for (Version version : files().<Version>read(name)) all.put(version.key(), version);
            all.putAll(memory);
            save(all.values().stream().filter(version -> version.value() != null).toList());
            for (String name : old) {
                files().delete(name);
                files().sync();
            }
            forget();
        }
    }

    /** Keeps everything in memory, too, and remembers in a key of the disk which files count. */
    static final class Listed extends Tablet {
        private final TreeMap<String, Version> newest = new TreeMap<>(), fresh = new TreeMap<>();

        @Override protected void recover() {
            List<String> files = disk().read("tables", List.<String>of());
            for (String name : files) for (Version version : files().<Version>read(name)) newest.put(version.key(), version);
            for (String name : files().names()) if (!files.contains(name) && !name.equals("log")) files().delete(name);
            for (Version version : files().<Version>read("log")) if (version != null) fresh.put(version.key(), version);
            newest.putAll(fresh);
        }

        @Override protected void write(Version version) {
            files().append("log", version);
            files().sync();
            fresh.put(version.key(), version);
            newest.put(version.key(), version);
        }

        @Override protected Version read(String key) {
            return newest.get(key);
        }

        private void save(List<String> kept, TreeMap<String, Version> versions) {
            String name = String.valueOf(now());
            for (Version version : versions.values()) files().append(name, version);
            files().sync();
            var names = new ArrayList<>(kept);
            names.add(name);
            disk().write("tables", List.copyOf(names));
            files().sync();
            files().delete("log");
            for (String old : files().names()) if (!names.contains(old)) files().delete(old);
            files().sync();
            fresh.clear();
        }

        @Override protected void minor() {
            save(disk().read("tables", List.<String>of()), fresh);
        }

        @Override protected void major() {
            newest.values().removeIf(Version::deletes);
            save(List.of(), newest);
        }
    }

    /** A minor compaction copies the log as it is, hidden versions too; a major one makes a minor one first, and merges all files then. */
    static final class InTwoSteps extends Tablet {
        private final TreeMap<String, Version> memory = new TreeMap<>();

        @Override protected void recover() {
            for (Version version : files().<Version>read("log")) if (version != null) memory.put(version.key(), version);
        }

        @Override protected void write(Version version) {
            files().append("log", version);
            files().sync();
            memory.put(version.key(), version);
        }

        @Override protected Version read(String key) {
            return memory.containsKey(key) ? memory.get(key) : merged().get(key);
        }

        private List<String> tables() {
            return files().names().stream().filter(name -> !name.equals("log")).toList();
        }

        private TreeMap<String, Version> merged() {
            var all = new TreeMap<String, Version>();
            for (String name : tables()) {
                for (Version version : files().<Version>read(name)) {
                    if (version != null) all.merge(version.key(), version, (a, b) -> a.time() > b.time() ? a : b);
                }
            }
            return all;
        }

        private void save(String kind, List<Version> versions, List<String> old) {
            String name = "%015d %s".formatted(now().toNanos(), kind);
            for (Version version : versions) files().append(name, version);
            files().sync();
            for (String file : old) {
                files().delete(file);
                files().sync();
            }
        }

        @Override protected void minor() {
            save("minor", files().<Version>read("log").stream().filter(version -> version != null).toList(), List.of("log"));
            memory.clear();
        }

        @Override protected void major() {
            minor();
            save("major", merged().values().stream().filter(version -> !version.deletes()).toList(), tables());
        }
    }
}
