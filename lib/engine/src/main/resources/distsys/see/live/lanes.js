// After player.js. What the player needs of a layout that PlayerTrack.java describes.

/** Its ticks, moments and notice, and the span of a time axis. `most` is its largest width. */
function trackOfLayout({left, width, track}, most) {
  const inCss = x => `min(100%, ${most}px) * ${((x - left) / width).toFixed(4)}`;
  const fromMille = ([share, ...rest]) => [share / 1000, ...rest];
  const isAxis = track.span && !track.isTall;
  return {ticks: track.ticks.map(fromMille), moments: track.moments.map(fromMille),
    notice: track.notice, span: isAxis && [inCss(track.span[0]), `100% - ${inCss(track.span[1])}`]};
}

/**
 * The markup that shows an instant in lanes: a ring at its event, or else a line across them. If it
 * veils, what comes later is faint.
 */
function instantIn({isTall, plot: [left, top, width, height]}, x, y, isAtNode, veils) {
  const clear = isAtNode ? 15 : 2, right = left + width, bottom = top + height;
  const later = isTall ? `M${left} ${y + clear}H${right}V${Math.max(bottom, y + clear)}H${left}z`
    : `M${x + clear} ${top}V${bottom}H${Math.max(right, x + clear)}V${top}z`;
  const line = isTall ? `M${left + 40} ${y}H${right}` : `M${x} ${top}V${bottom}`;
  const now = isAtNode ? `<circle class="ds-now" cx="${x}" cy="${y}" r="15"/>`
    : `<path class="ds-now" d="${line}"/>`;
  return `<g>${veils ? `<path class="ds-veil" d="${later}"/>` : ""}${now}</g>`;
}

/** Where a pointer is, in the coordinates of a picture. */
const pointIn = (svg, event) => new DOMPoint(event.clientX, event.clientY)
  .matrixTransform(svg.getScreenCTM().inverse());
