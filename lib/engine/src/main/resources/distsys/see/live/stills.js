// After inline.js, for a picture that has no other script: id is the class of its Sizes.
for (const sizes of document.querySelectorAll(`.ds-sizes.${id}:not([data-live])`)) {
  sizes.dataset.live = "1";
  inlineStill(sizes);
}
