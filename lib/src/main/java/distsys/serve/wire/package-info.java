/**
 * Values as bytes. Lab 46 teaches a Raft that saves its whole log on every change and resends every
 * unacknowledged entry, so {@code Encoder} writes each value as its difference from an earlier one.
 * Links, the disk and the journal all use it. {@code Decoder} creates only the {@code KnownTypes}.
 */
package distsys.serve.wire;
