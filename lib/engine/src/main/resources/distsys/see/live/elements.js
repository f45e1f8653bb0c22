// Makes elements of a page, and unpacks a picture's data. Texts go in as text, never as HTML.

/** JupyterLab takes arrow keys and letters first, unless the focused element says this. */
const OURS = {"data-lm-suppress-shortcuts": "true"};

function make(name, attributes, ...children) {
  const e = document.createElement(name);
  for (const k in attributes) e.setAttribute(k, attributes[k]);
  e.append(...children);
  return e;
}
const button = (text, does, more) => {
  const b = make("button", {type: "button", ...OURS, ...more}, text);
  b.addEventListener("click", does);
  return b;
};

/** Promises the text that Packed.java has packed, with or without a prefix. */
function inflate(packed) {
  const bytes = Uint8Array.from(atob(packed.split(":").at(-1)), letter => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).text();
}
