class MyCheckers implements Checkers {
    public int agreement(Logbook log) {
        var first = new TreeMap<Integer, Integer>();            // by process, what it decided first
        for (int i = 0; i < log.lines().size(); i++) {
            if (!(log.lines().get(i) instanceof Logbook.Decides(int process, int value)) || first.containsKey(process)) continue;
            if (!first.isEmpty() && !first.containsValue(value)) return i;
            first.put(process, value);
        }
        return -1;
    }

    public int validity(Logbook log) {
        var proposed = new TreeSet<Integer>();
        for (int i = 0; i < log.lines().size(); i++) {
            Logbook.Line line = log.lines().get(i);
            if (line instanceof Logbook.Proposes p) proposed.add(p.value());
            if (line instanceof Logbook.Decides d && !proposed.contains(d.value())) return i;
        }
        return -1;
    }

    public int once(Logbook log) {
        var decided = new TreeSet<Integer>();
        for (int i = 0; i < log.lines().size(); i++) {
            if (log.lines().get(i) instanceof Logbook.Decides d && !decided.add(d.process())) return i;
        }
        return -1;
    }

    public List<Integer> termination(Logbook log) {
        var owing = new TreeSet<Integer>();
        for (int p = 0; p < log.processes(); p++) owing.add(p);
        for (Logbook.Line line : log.lines()) if (!(line instanceof Logbook.Proposes)) owing.remove(line.process());
        return List.copyOf(owing);
    }
}
