/**
 * A store from lab 60 as a real service: {@link distsys.serve.Service} runs it as three processes with
 * sockets and files, and {@link distsys.serve.RealRun} brings what happened back into the checker, the
 * pictures and the debugger. It is for learning, not for data that matters. See docs/serve.md.
 *
 * <h2>What a message may contain</h2>
 *
 * <p>Bytes from a peer can become only the records, enums and data classes of your program and of
 * the two labs. These may hold numbers, strings, ids, durations, optionals, arrays, lists, deques,
 * sets and maps, but no cycles or comparators. If a collection would arrive with a different
 * behaviour, the server says so in its {@code output.txt}.
 *
 * <h2>Limits</h2>
 *
 * <p>Clients and peers:
 * <ul>
 *   <li>A command of more than 16 KB gets an error, and its connection is closed.
 *   <li>{@code APPEND} is refused if the value would exceed 64 KB, but appends in progress finish.
 *   <li>A server has at most 256 clients. For another, it drops one that has not given the
 *       password, or else refuses the new one. Beyond 64 calls in progress, calls wait.
 *   <li>A server never begins a write that has waited longer than the timeout of 4 s, which is
 *       shorter than the time after which client libraries resend.
 *   <li>At most 16 connections may be waiting to prove the peers' key, each for 5 s. The oldest is
 *       dropped for a new one.
 *   <li>Once 4 MB of messages are queued for a peer, further ones are lost.
 * </ul>
 *
 * <p>Your code and its state:
 * <ul>
 *   <li>Writes are refused once the log and the snapshot, with each session's last reply, exceed 16
 *       MB. That is measured whenever their file has doubled.
 *   <li>A snapshot is taken every 500 commands, and less often in a large store. Without snapshots,
 *       each {@code save()} copies the whole log in memory. Reads fill the log too, and it holds
 *       about 400,000 small commands. A Raft without snapshots has served 50,000 writes and
 *       restarted.
 *   <li>A server stops, and says why, if a message or its saved state exceeds 64 MB, 64 levels, or
 *       4 million elements in a collection. It also stops if a handler exceeds 100 million loop
 *       iterations or 768 MB of heap.
 *   <li>{@code output.txt} keeps 1 MB per start of what your code prints or logs.
 *   <li>Once a server's journals hold 64 MB, it serves without recording until {@code ./course
 *       serve --reset}.
 * </ul>
 */
package distsys.serve;
