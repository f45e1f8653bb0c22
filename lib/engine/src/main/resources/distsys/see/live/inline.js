// An SVG in an img cannot use the page's fonts. So this lays the same drawing over the image, which
// keeps its place and its description. Sizes.java chooses the drawing, with a container query.

function inlineStill(sizes) {
  const image = sizes.querySelector("img"), host = document.createElement("div");
  const shadow = host.attachShadow({mode: "open"});
  let shown = "";

  /** The site has moved the wide drawing into a file. A saved page may not fetch anything. */
  async function source(address) {
    if (!address.startsWith("data:")) return (await fetch(address)).text();
    const bytes = Uint8Array.from(atob(address.split(",")[1]), c => c.charCodeAt(0));
    return new TextDecoder().decode(bytes);
  }

  async function follow() {
    const address = /^url\("(.*)"\)$/.exec(getComputedStyle(image).content)?.[1] ?? image.src;
    host.style.cssText = `position:absolute;top:0;left:${image.offsetLeft}px;`
      + `width:${image.offsetWidth}px;height:${image.offsetHeight}px`;
    if (address === shown) return;
    const text = await source(shown = address);
    if (address !== shown) return;
    // As XML, in which SvgCanvas has escaped all text.
    const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
    if (svg.localName !== "svg") return;
    svg.style.cssText = "display:block;width:100%;height:100%";
    svg.querySelector("title")?.remove();
    shadow.replaceChildren(document.importNode(svg, true));
    sizes.classList.add("ds-inlined");
  }

  host.ariaHidden = "true";
  sizes.style.position = "relative";
  // Paper has another width, and gets the image.
  sizes.append(host, Object.assign(document.createElement("style"), {textContent:
    "@media screen{.ds-inlined>img{opacity:0}}@media print{.ds-inlined>div{display:none}}"}));
  // If the drawing cannot be fetched, the image simply stays.
  const observer = new ResizeObserver(() => follow().catch(() => {
    observer.disconnect();
    host.remove();
    sizes.classList.remove("ds-inlined");
  }));
  observer.observe(image);
  observer.observe(sizes);
}
