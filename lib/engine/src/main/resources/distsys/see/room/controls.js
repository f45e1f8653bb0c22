// Where the operator decides something: the pager, the actions and the diagnosis.

/** Keeps what is entered in these `fields` of a form, until the kernel has it. */
function keepEntries(key, form, fields) {
  let states = [];
  const save = Attempt(`incident ${hello.alert} ${key}`, saved => {
    states = saved;
    if (!states[0] || states[0].isOwn || form.querySelector("fieldset:disabled")) return;
    fields.forEach((name, at) => { form.elements[name].value = states[0].given?.[at] ?? ""; });
  });
  form.addEventListener("input", () => {
    states = [save({given: fields.map(name => form.elements[name].value)}, states)];
  });
}

/** With a `challenger`, the name is fixed, because it chooses the seed. */
function Pager(saved, challenger, status, takeCall) {
  const isChallenge = challenger !== undefined;
  const name = make("input", {type: "text", name: "who", maxlength: 100, autocomplete: "name", ...OURS});
  const form = make("form", {}, ...isChallenge ? [] : [make("label", {}, "Your name", name)],
    make("button", {"class": "ds-primary", ...OURS}, "Take the call"));
  form.onsubmit = event => {
    event.preventDefault();
    takeCall(challenger ?? name.value);
  };
  // JupyterLab cancels the Enter that would submit the form.
  name.onkeydown = event => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    form.requestSubmit();
  };
  if (!isChallenge) keepEntries("name", form, ["who"]);
  const resume = ({who, now, isOver}) =>
    button(isOver ? `Review ${whose(who)}` : `Resume ${whose(who)}, ${clock(now)}`, () => takeCall(who), {"class": "ds-resume"});
  return part("div", "pager",
    part("div", "strip", part("b", "alarm", "▲ Firing"),
      part("div", "alert", make("b", {}, hello.alert), small(`Paged at ${clock(PAGED)}. You are on call.`))),
    part("div", "call", ...isChallenge ? [] : saved.map(resume),
      make("div", {}, `Restore the service, then explain the outage. You have ${STEPS} actions, and the clock runs only when you act.`),
      form, small(isChallenge ? `You get the same outage as in ${whose(challenger)}, and your shift is saved under that name.`
        : "Your name chooses the cause of the outage, and your shift is saved under it."), status));
}

/** An action cannot be undone, so it is chosen first and then confirmed. */
function Runbook(act, openDiagnosis) {
  const heading = make("b", {}), note = small(""), buttons = new Map();
  const confirm = button("", () => choice ? act(choice) : showActions());
  const diagnose = button("Give your diagnosis…", openDiagnosis);
  let choice = null;

  function choose(action) {
    choice = action;
    for (const [name, control] of buttons) control.ariaPressed = name === choice;
    confirm.textContent = choice ? `Do it: ${choice} (${STEP} s)` : "Choose an action…";
    confirm.classList.toggle("ds-ready", Boolean(choice));
  }

  function showActions() {
    menu.scrollIntoView({block: "nearest"});
    menu.querySelector("button").focus();
  }

  function option(action, words) {
    buttons.set(action, button(words, () => choose(choice === action ? null : action), {"aria-label": action}));
    return buttons.get(action);
  }

  function row({verb, effect, targets}) {
    const title = make("b", {}, verb[0].toUpperCase() + verb.slice(1).replaceAll("-", " "));
    return targets.length ? make("div", {}, title, ...targets.map(target => option(`${verb} ${target}`, target)), small(effect))
      : part("div", "single", option(verb, verb), title, " ", small(effect));
  }

  const menu = make("div", {"class": "ds-verbs", role: "group", "aria-label": "Actions"}, ...hello.verbs.map(row));
  return {
    element: make("div", {"class": "ds-tile ds-runbook"}, heading, note, menu, part("div", "decide", confirm, diagnose)),
    load({taken, diagnosed}) {
      const isOver = Boolean(diagnosed) || taken.length === STEPS;
      heading.textContent = diagnosed ? "Your shift is over" : isOver ? "You have no actions left" : "What do you do next?";
      note.textContent = isOver ? "You can still look at the evidence." : `An action takes ${STEP} s, with no undo. Looking is free.`;
      for (const [name, control] of buttons) {
        control.disabled = isOver;
        if (taken.includes(name)) control.dataset.step = taken.lastIndexOf(name) + 1;
      }
      // Without an enabled button, the keyboard has no other way to scroll the list.
      menu.tabIndex = isOver ? 0 : -1;
      if (isOver && document.activeElement === confirm) diagnose.focus();
      confirm.hidden = isOver;
      diagnose.hidden = Boolean(diagnosed);
      choose(null);
    },
  };
}

function Diagnosis(who, submit) {
  const groups = hello.parts.map(({title, options}, index) => make("fieldset", {}, make("legend", {}, title),
    ...Object.entries(options).map(([value, sentence]) =>
      make("label", {}, make("input", {type: "radio", name: `part-${index}`, value, ...OURS}), sentence))));
  const warning = make("small", {role: "status"});
  const footer = part("div", "row", button("Submit the diagnosis", () => {
    const chosen = groups.map(group => group.querySelector(":checked")?.value);
    if (chosen.every(Boolean)) submit(chosen.join(", "));
    else warning.textContent = "Choose one answer in each of the three lists.";
  }, {"class": "ds-primary"}), warning);
  const form = part("form", "diagnosis", ...groups, footer);
  form.onsubmit = event => event.preventDefault();
  keepEntries(`diagnosis ${who}`, form, groups.map((_, index) => `part-${index}`));
  return {
    element: form, isTall: true,
    open({diagnosed, health, taken}) {
      const shouldAct = health.at(-1).alert === "firing" && taken.length < STEPS;
      warning.textContent = `You get one try, and it ends your shift. The system then runs on without you until ${clock(END)}, `
        + `and its failures still count. ${shouldAct ? "Restore the service first." : ""}`;
      if (!diagnosed) return;
      diagnosed.split(", ").forEach((key, index) => { form.elements[`part-${index}`].value = key; });
      for (const group of groups) group.disabled = true;
      footer.hidden = true;
    },
  };
}
