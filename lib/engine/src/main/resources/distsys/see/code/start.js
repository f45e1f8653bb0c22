// Ends the script of an output that opens with the code: id is the class of its copies on the page, and word its packed recording.

function begin(root, json) {
  if (root.matches(".ds-calls")) return (root.codePane = Pane(root)).open(json);
  if (!root.player) return root.addEventListener("ds-ready", () => begin(root, json), {once: true});
  root.codePane ??= Pane(root, root.player);
  root.player.original.code = json;
  root.classList.add("ds-code-ready");
  return root.player.showCode();
}

const roots = [...document.querySelectorAll(".ds-view." + id)].filter(root => !root.dataset.code);
roots.forEach(root => { root.dataset.code = "1"; });
const bytes = Uint8Array.from(atob(word.slice(word.indexOf(":") + 1)), c => c.charCodeAt(0));
new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).text()
  .then(json => roots.forEach(root => begin(root, json))).catch(problem => console.error("the code cannot be shown:", problem))
  .finally(() => roots.forEach(root => root.dispatchEvent(new Event("ds-unpacked", {bubbles: true}))));
