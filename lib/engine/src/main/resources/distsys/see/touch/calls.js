// A report's button for the calls that a check made outside a run. The engine answers with the whole debugger.

const status = statusLine(), place = make("div", {hidden: ""});
let isWaiting = false;
const toggle = button(hello.label, async () => {
  if (isWaiting) return;
  if (!place.firstChild) {
    isWaiting = true;
    const answer = await ask({code: true}, status);
    isWaiting = false;
    if (!answer) return;
    place.append(fragment(answer.html));
  }
  place.hidden = !place.hidden;
  toggle.setAttribute("aria-expanded", !place.hidden);
}, {"aria-expanded": false});

host.append(make("div", {"class": "ds-opener"}, toggle, status), place);
