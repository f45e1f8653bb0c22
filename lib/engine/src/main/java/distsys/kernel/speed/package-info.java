/** What the rewritten JJava and JShell call to answer sooner. Internal. */
package distsys.kernel.speed;
