/**
 * Chapter: how long it takes, told honestly.
 *
 * <p>A mean says little of a service of which one request in fifty waits for a second. Percentiles say more, and cannot be averaged: those
 * of ten servers do not give that of all. What can be added up are counts. So each server keeps a small histogram, and they are put
 * together.
 *
 * <p>Cast: {@link distsys.algo.latency.Timings}, which the lesson's exercise implements.
 *
 * <p>Source: J. Hodges, "Notes on distributed systems for young bloods", 2013. Notebook: {@code 11-young-bloods}.
 */
package distsys.algo.latency;
