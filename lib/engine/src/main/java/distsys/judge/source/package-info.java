/**
 * From what a learner has written to a class that can be checked. A {@link
 * distsys.judge.source.Notebook} and {@link distsys.judge.source.JavaFiles} both become {@link
 * distsys.judge.source.Work}, and {@link distsys.judge.source.Definitions} runs as much of that as
 * the class needs. So an answer gets the same verdict in a cell, in an editor and from a grader.
 */
package distsys.judge.source;
