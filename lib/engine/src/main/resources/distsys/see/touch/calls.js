// A report's table and button for the calls that a check made outside a run. The engine answers with the whole debugger.

const status = statusLine(), place = make("div", {hidden: ""}), rows = [...host.querySelectorAll("tr[data-method]")];
const toggle = button(hello.label, () => show(place.hidden), {"aria-expanded": false});
let loading = null;

async function load() {
  const answer = await ask({code: true}, status);
  if (!answer) return void (loading = null);
  place.hidden = false;
  place.append(fragment(answer.html));
  if (place.querySelector(".ds-calls")) await new Promise(opened => place.addEventListener("ds-unpacked", opened, {once: true}));
}

async function show(isWanted) {
  await (loading ??= load());
  place.hidden = !isWanted || !place.firstChild;
  toggle.setAttribute("aria-expanded", !place.hidden);
}

/** Opens the debugger at a row of the table, by default the last. */
host.showCall = async (row = rows.at(-1)) => {
  await show(true);
  const pane = place.querySelector(".ds-calls")?.codePane;
  if (!row || !pane) return;
  const ofObject = rows.slice(0, rows.indexOf(row) + 1).filter(one => one.dataset.object === row.dataset.object);
  const isFound = pane.goToCall(ofObject.map(({dataset}) => ({method: dataset.method.replace("new ", ""), later: +dataset.later})));
  status.textContent = isFound ? "" : "No lines were recorded for this call.";
  if (isFound) for (const one of rows) one.querySelector("button").ariaCurrent = one === row ? "step" : null;
};

for (const row of rows) {
  const call = row.querySelector("span"), go = () => host.showCall(row).then(() => place.scrollIntoView({block: "nearest"}));
  call.replaceChildren(button(call.textContent, go, {"class": "ds-call", title: "Go to this call"}));
}
host.append(make("div", {"class": "ds-opener"}, toggle, status), place);
