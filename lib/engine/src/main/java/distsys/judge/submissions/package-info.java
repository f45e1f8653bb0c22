/** Checks a learner's own answer in a file, from the command line or from a test in an editor. */
package distsys.judge.submissions;
