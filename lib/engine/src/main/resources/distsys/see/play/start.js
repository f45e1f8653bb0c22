// Starts each copy of one level on the page: id is their class, word the packed level, and options its icons.

async function start(root) {
  root.dataset.live = "1";
  const board = new Board(JSON.parse(await inflate(word)));
  root.append(make("style", {}, CSS), board.element);
  board.draw([]);
  board.sharing.followLink();
  board.resume();
  root.followLink = board.sharing.followLink;
}

// One listener serves all levels, so that the window keeps no board alive after its output has been cleared.
addEventListener("hashchange", window.distsysFollowLevelLink ??= () => {
  document.querySelectorAll(".ds-level").forEach(root => root.followLink?.());
});
document.querySelectorAll(`.ds-level.${id}:not([data-live])`).forEach(start);
