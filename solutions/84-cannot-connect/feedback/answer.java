class Repair implements EndpointSoftware {
    public String record() {
        return "Reference | revoke enactor-2; repoint | gc, order, missing";
    }

    @Override public boolean accepts(Update update, int active, List<Integer> stored) {
        return update.plan() > active;     // a late update cannot turn the record back
    }

    @Override public boolean deletes(int plan, int oldestToKeep, int active) {
        return plan < oldestToKeep && plan < active;     // the active plan stays
    }
}
