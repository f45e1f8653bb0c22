class MyHunter implements Hunter {
    public Plan plan(int run) {
        int at = 10 + 9 * run;
        return switch (run % 4) {
            case 0 -> Plan.clients(3);
            case 1 -> Plan.clients(4).duplication(0.3);
            case 2 -> Plan.clients(4).serverCrashes(at, at + 15);
            default -> Plan.clients(4).clientCrashes(1, at).clientCrashes(2, at + 30);
        };
    }

    public boolean keeps(List<Stay> stays, List<String> waiting) {
        double last = 0;
        int token = 0;
        for (Stay stay : stays) {
            if (stay.from() < last || stay.token() <= token) return false;
            last = stay.to();
            token = stay.token();
        }
        return waiting.isEmpty();
    }
}
