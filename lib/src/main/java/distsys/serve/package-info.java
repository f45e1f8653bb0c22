/**
 * A store from lab 60 as a real service: {@link distsys.serve.Service} runs it as three processes with
 * sockets and files, and {@link distsys.serve.RealRun} brings what happened back into the checker, the
 * pictures and the debugger. It is for learning, not for data that matters. See docs/serve.md.
 */
package distsys.serve;
