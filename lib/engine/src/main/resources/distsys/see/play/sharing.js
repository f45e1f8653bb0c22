// A game as text and as a link: #level=ID&moves=TEXT. GameLevel.replay reads the same text.

/** As in distsys.game.Game. */
const MOST_MOVES = 200, LONGEST_QUOTE = 60;
const LONGEST_TEXT = 20_000;

function Sharing(level, board) {
  /** The board stays as it is unless all moves are possible. Returns the reason if they are not. */
  function load(text) {
    const texts = text.slice(0, LONGEST_TEXT).split(/[;\r\n]/).map(move => move.trim()).filter(Boolean);
    if (text.length > LONGEST_TEXT || texts.length > MOST_MOVES) return `That is too long: a game has at most ${MOST_MOVES} moves.`;
    const moves = board.changed.follow(texts), wrong = texts[moves.length]?.slice(0, LONGEST_QUOTE);
    if (wrong) return `These moves were not loaded, because move ${moves.length + 1}, “${wrong}”, is not possible.`;
    board.watch(moves);
    return "";
  }

  function open() {
    const text = board.moves.map(move => move.text).join("; "), status = make("small", {role: "status"});
    const field = make("textarea", {"aria-label": "The moves", rows: 4, spellcheck: false, ...OURS}, text);
    const link = new URL("#" + new URLSearchParams({level: level.id, moves: text}), document.baseURI).href;
    async function copy(wanted) {
      const isCopied = await navigator.clipboard?.writeText(wanted).then(() => true, () => false);
      status.textContent = isCopied ? "Copied." : `Copy this: ${wanted}`;
    }
    // A notebook has no address that someone else could open.
    const hasAddress = level.id && !board.element.closest(".jp-Notebook");
    board.ask("Your moves. Copy them, or paste someone else’s.", [], field, part("div", "bar", button("Copy", () => copy(field.value)),
      hasAddress ? button("Copy link", () => copy(link)) : "", button("Play these", () => { status.textContent = load(field.value); })),
    status);
  }

  function followLink() {
    const wanted = new URLSearchParams(location.hash.slice(1));
    if (!board.element.isConnected || wanted.get("level") !== level.id || !wanted.has("moves")) return;
    board.hasFollowedLink = wanted.get("moves") !== "";
    const problem = load(wanted.get("moves"));
    if (problem) board.say("warning", problem);
    for (let fold; (fold = board.element.closest("details:not([open])"));) fold.open = true;
    board.element.scrollIntoView({block: "end"});
  }

  /** Once the player has moved, a reload must bring back their game, not the link's. */
  function forgetLink() {
    const wanted = new URLSearchParams(location.hash.slice(1));
    board.hasFollowedLink = false;
    if (wanted.get("level") !== level.id || !wanted.has("moves")) return;
    wanted.delete("moves");
    history.replaceState(history.state, "", `#${wanted}`);
  }

  return {open, followLink, forgetLink};
}
