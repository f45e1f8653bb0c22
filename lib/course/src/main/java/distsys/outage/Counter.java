package distsys.outage;

/** A running total in a host's log. No total starts at zero, so a fault shows only as the difference between two lines. */
public enum Counter {
    GC_SECONDS(" gc=", "s"), LINK_DOWN_SECONDS(" link_down=", "s"), FROZEN_SECONDS(" frozen=", "s"),
    RETRANSMITS(" retransmits=", ""), RECEIVE_ERRORS(" receive_errors=", "");

    final String label, unit;

    Counter(String label, String unit) {
        this.label = label;
        this.unit = unit;
    }
}
