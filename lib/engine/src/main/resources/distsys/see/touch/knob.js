// A knob's slider. While the engine works on one value, only the latest of those that the slider passes is kept.

const bar = host.querySelector(".ds-knob"), result = host.querySelector(".ds-result"), status = statusLine(), value = make("b", {});
// The reader may have focused or moved the page's own slider while the engine was starting: web/shared/early-slider.js.
const early = memory.knob, hadFocus = bar.contains(document.activeElement) || early?.isFocused();
const slider = make("input", {type: "range", min: 0, max: hello.values.length - 1, value: early?.index ?? hello.start,
  "aria-label": hello.label, ...OURS});
delete memory.knob;
result.style.opacity = "";
let drawn = hello.start, isAsking = false;

async function follow() {
  value.textContent = hello.values[slider.value];
  slider.setAttribute("aria-valuetext", value.textContent);
  const index = +slider.value;
  if (isAsking || index === drawn) return;
  isAsking = true;
  result.setAttribute("aria-busy", "true");
  const answer = await ask({index}, status);
  // A smaller picture would pull the page out from under the pointer.
  result.style.minHeight = result.offsetHeight + "px";
  if (answer) result.replaceChildren(fragment(answer.html));
  result.classList.toggle("ds-stale", !answer);
  result.setAttribute("aria-busy", "false");
  spoken.textContent = answer ? result.querySelector("img[alt]")?.alt ?? result.textContent.slice(0, 300) : "";
  host.dataset.shown = drawn = index;
  isAsking = false;
  follow();
}

const spoken = make("p", {"class": "ds-spoken", "aria-live": "polite"});
host.steps = () => +slider.value === hello.start ? [] : [+slider.value];
host.replay = ([index]) => { slider.value = index; return follow(); };
slider.addEventListener("input", follow);
bar.replaceChildren(make("div", {"class": "ds-row"}, make("span", {"aria-hidden": "true"}, hello.label), slider, value), status, spoken);
if (hadFocus) slider.focus({preventScroll: true});
follow();
