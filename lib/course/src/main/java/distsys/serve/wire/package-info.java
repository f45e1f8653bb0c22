/**
 * Values as bytes. Lab 46 teaches a Raft that saves its whole log on every change and resends every
 * unacknowledged entry, so {@code Encoder} writes each value as its difference from an earlier one.
 * Links, the disk and the journal all use it. {@code Decoder} creates only the {@code KnownTypes}.
 *
 * <p>The other engines' encoders and disks are not reused, because they write whole values and load
 * classes by name.
 */
package distsys.serve.wire;
