class Repair implements SettingsSoftware {
    public String record() {
        return "Reference | pause-scheduler; cancel-backup | backup, timeout, "
                + "delays";
    }

    @Override public int supportersNeeded(int servers) {
        return servers / 2 + 1;    // pre-vote: start a term only if it could be won
    }

    @Override public boolean keepsLeading(List<Long> silences) {
        // The leader and one responsive follower are a majority of three.
        return Collections.min(silences) < 2_000;
    }
}
