// Tells a reader that a long cell is still at work. It is no output, so no notebook saves it.

/**
 * Calls `say(text)` after 2, 5, 10, 15, … seconds, which is seldom enough for a screen reader.
 * Returns the function that stops it.
 */
export function stopwatch(say) {
  let timer;
  const wait = (from, until) => {
    timer = setTimeout(() => {
      wait(until, until - until % 5 + 5);
      say(`Still running after ${until} s…`);
    }, 1000 * (until - from));
  };
  wait(0, 2);
  return () => clearTimeout(timer);
}
