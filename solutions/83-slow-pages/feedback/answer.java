class Repair implements WebsiteSoftware {
    public String record() {
        return "Reference | replay east-2; rebuild east-2; wait; promote east-2 "
                + "| network, link, distance";
    }

    @Override public String successor(List<Replica> reachable) {
        Replica first = reachable.getFirst();
        if (!first.region().equals("east") || first.isInMaintenance()) return "";
        for (Replica one : reachable) {
            if (one.writes() > first.writes()) return "";   // it would lose writes
        }
        return first.name();
    }

    @Override public int copies() {
        return 1;     // an acknowledged write outlives its primary
    }
}
