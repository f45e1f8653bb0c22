/**
 * Practice problems that mark themselves without a kernel. A {@link distsys.see.problem.Problem} is a situation, told in words and
 * {@link distsys.see.problem.Figure}s, and a few {@link distsys.see.problem.Part}s to answer. Java computes every answer and every
 * reason in advance, so the page's script only compares. A {@link distsys.see.problem.Deck} shows several problems of one kind, and a
 * {@link distsys.see.problem.PaperProblem} prints them. See docs/problems.md.
 */
package distsys.see.problem;
