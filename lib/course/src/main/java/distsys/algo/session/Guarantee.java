package distsys.algo.session;

/** What a read may be promised: Terry 2013, table 1. */
public enum Guarantee {
    /** All writes so far. */ STRONG,
    /** All writes but those of the last moments. */ BOUNDED_STALENESS,
    /** All writes up to some moment, and none after it. */ CONSISTENT_PREFIX,
    /** All writes that this client has seen the effects of. */ MONOTONIC_READS,
    /** All writes that this client has made. */ READ_MY_WRITES,
    /** Any of the writes. */ EVENTUAL
}
