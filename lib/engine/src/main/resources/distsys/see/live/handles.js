// After elements.js. The controls of a picture that the reader changes by hand: Control.java.
// Each kind makes {element, update(control)}, and calls pick(index) with one of its targets.

/** In pixels: a pointer that moves less than this has tapped. */
const TAP = 6;

function pressable(element, pick) {
  element.addEventListener("click", () => pick(0));
  return ({targets}) => { element.ariaDisabled = String(!targets.length); };
}

function Toggle({name}, pick) {
  const element = make("button",
    {type: "button", "class": "ds-handle", "aria-label": name, ...OURS});
  const enable = pressable(element, pick);
  return {element, update(control) {
    element.ariaPressed = String(control.value === 1);
    enable(control);
  }};
}

function Action({name}, pick) {
  const element = make("button", {type: "button", ...OURS}, name);
  return {element, update: pressable(element, pick)};
}

function Choice({name, labels}, pick) {
  const buttons = labels.map((label, index) => button(label, () => pick(index)));
  const element = make("div", {role: "group", "aria-label": name},
    make("span", {"aria-hidden": "true"}, name + ":"), ...buttons);
  return {element, update({value}) {
    buttons.forEach((one, index) => { one.ariaPressed = String(index === value); });
  }};
}

/** https://www.w3.org/WAI/ARIA/apg/patterns/slider/. `stride()` is a step's width on the screen. */
function Slider({name, labels}, pick, stride) {
  const last = labels.length - 1;
  const element = make("div", {"class": "ds-handle", role: "slider", tabindex: 0,
    "aria-label": name, "aria-valuemin": labels[0], "aria-valuemax": labels[last], ...OURS});
  const move = to => pick(Math.max(0, Math.min(last, to)));
  let at, grab = null;

  element.addEventListener("pointerdown", event => {
    if (event.button) return;
    element.setPointerCapture(event.pointerId);
    grab = {x: event.clientX, from: at, hasMoved: false};
  });
  element.addEventListener("pointermove", ({clientX}) => {
    if (!grab) return;
    grab.hasMoved ||= Math.abs(clientX - grab.x) >= TAP;
    if (grab.hasMoved) move(grab.from + Math.round((clientX - grab.x) / stride()));
  });
  // A tap on either half moves it one step, for readers who cannot drag.
  element.addEventListener("pointerup", ({clientX}) => {
    const {left, width} = element.getBoundingClientRect();
    if (grab && !grab.hasMoved) move(at + (clientX < left + width / 2 ? -1 : 1));
  });
  element.addEventListener("lostpointercapture", () => { grab = null; });
  element.addEventListener("keydown", event => {
    const to = {ArrowLeft: at - 1, ArrowDown: at - 1, ArrowRight: at + 1, ArrowUp: at + 1,
      Home: 0, End: last}[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    move(to);
  });
  return {element, update({value}) {
    at = value;
    element.ariaValueNow = labels[value];
  }};
}

/** In milliseconds: long enough to read a step's caption. */
const STEP_TIME = 2000;

/** The caption goes where the player has its sentence. */
function Steps({name}, pick, _, caption) {
  const player = Player({name, seek: pick, pace: () => [STEP_TIME, 1]});
  let laid = "";
  return {element: player.element, pause: player.pause, update({labels, value}) {
    if (laid !== String(labels)) {
      player.lay(trackOf(labels.map((_, index) => index / Math.max(1, labels.length - 1))));
    }
    laid = String(labels);
    player.show(value, [caption], labels[value], labels[value]);
  }};
}

const HANDLES = {toggle: Toggle, button: Action, choice: Choice, slider: Slider, steps: Steps};
