class Repair implements MemberSoftware {
    public String record() {
        return "Reference | checksum; rollback gateway; restart gateway | "
                + "deployment, probes, cache";
    }

    @Override public List<Transaction> checkpoint(List<Row> changed, int applied,
            boolean isIndexFirst) {
        return List.of(new Transaction(changed, applied));     // both or neither
    }
}
