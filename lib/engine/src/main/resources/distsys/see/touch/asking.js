// What outputs that ask an engine share. host is their element; engine(question) promises the answer (web/shared/live.js).

/** After this many milliseconds without an answer, the reader is told that it is still to come. */
const PATIENCE = 80;

/** Promises the answer, or null after writing into `status` why there is none. */
async function ask(question, status) {
  const waiting = setTimeout(() => { status.textContent = "Waiting for the kernel…"; }, PATIENCE);
  const answer = await engine(question).catch(problem => ({problem: problem.message}));
  clearTimeout(waiting);
  status.textContent = answer.unknown ? "The kernel no longer has this cell’s results. Run the cell again, and those above it."
    : answer.problem ?? "";
  return answer.unknown || "problem" in answer ? null : answer;
}

/** Unlike innerHTML, this runs the scripts that make a picture live. The engine has escaped whatever learners wrote. */
const fragment = html => document.createRange().createContextualFragment(html);
const statusLine = () => make("p", {"class": "ds-status", role: "status"});

host.prepend(make("style", {}, CSS));
