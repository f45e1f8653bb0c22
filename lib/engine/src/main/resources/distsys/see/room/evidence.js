// The logs and the traces, and the tabs that hold them. An entry has its time in `millis`, a `level`, and the `words` that are searched.

function logLine({stamp, level, node, text}) {
  return make("div", {"class": "ds-entry", "data-level": level}, make("span", {}, stamp), " ", make("b", {}, level), " ",
    make("span", {}, node), " ", make("span", {}, text));
}

function waterfall({stamp, request, level, spans}) {
  const length = Math.max(1, ...spans.map(span => span.to));
  return make("div", {"class": "ds-request", "data-level": level},
    make("b", {}, `${stamp} ${request}${level === "ERROR" ? " ✗ failed" : ""}`),
    ...spans.map(({from, to, text}) => part("div", "hop",
      make("span", {}, make("i", {style: `margin-left:${98 * from / length}%;width:${98 * (to - from) / length}%`})),
      make("span", {}, `${from}–${to} ms`), " ", make("span", {}, text))));
}

/** A searchable list that follows the cursor. `fetchAll()` promises its entries, or nothing if the engine could not answer. */
function Entries(kind, render, fetchAll, moveCursor) {
  const list = make("div", {"class": "ds-lines", role: "group", "aria-label": `The ${kind}`, tabindex: 0, ...OURS});
  const search = make("input", {type: "search", "aria-label": `Search the ${kind}`, placeholder: "Search; -word excludes", ...OURS});
  // An option's value lists the levels that it hides.
  const levels = make("select", {"aria-label": `Which ${kind} to show`, ...OURS}, new Option("Show all", ""),
    ...kind === "logs" ? [new Option("Warnings and errors", "INFO")] : [], new Option("Errors only", "INFO WARN"));
  const count = make("small", {role: "status"});
  let all = [], found = [], cursor = Infinity, current, loaded;

  function filter() {
    const words = search.value.toLowerCase().split(/\s+/);
    const fits = text => words.every(word => /^-./.test(word) ? !text.includes(word.slice(1)) : text.includes(word));
    found = all.filter(entry => !levels.value.includes(entry.level) && fits(entry.words.toLowerCase()));
    for (const entry of found) entry.row ??= Object.assign(render(entry), {onclick: () => pick(entry)});
    const nothing = `No ${kind} match${search.value ? ` “${search.value}”` : ""}.`;
    setRows(found.length ? found.map(entry => entry.row) : [part("div", "nothing", nothing)]);
    count.textContent = `${figure(found.length)} of ${figure(all.length)}`;
    point(cursor);
  }

  /** Rows that stay are left in place: laying out thousands again would stall the charts. */
  function setRows(rows) {
    const wanted = new Set(rows);
    for (const row of [...list.children]) if (!wanted.has(row)) row.remove();
    let next = list.firstChild;
    for (const row of rows) {
      if (row === next) next = row.nextSibling;
      else list.insertBefore(row, next);
    }
  }

  function mark(entry) {
    current?.row.classList.remove("ds-current");
    current = entry;
    current?.row.classList.add("ds-current");
  }

  /** The list must not move under the pointer. */
  function pick(entry) {
    const top = list.scrollTop;
    moveCursor(entry.millis / 1000);
    mark(entry);
    list.scrollTop = top;
  }

  function point(second) {
    cursor = second;
    mark(found.findLast(entry => entry.millis <= 1000 * second) ?? found[0]);
    if (current) list.scrollTop = current.row.offsetTop - Math.max(0, list.clientHeight - current.row.offsetHeight) * 0.7;
  }

  search.oninput = levels.onchange = filter;
  return {
    element: list, tools: [count, levels, search], point,
    async open(state) {
      if (loaded === state) return;
      const entries = await fetchAll();
      if (!entries) return;
      const known = new Map(all.map(entry => [entry.words, entry]));
      all = entries.map(entry => {
        const same = known.get(entry.words);
        known.delete(entry.words);
        return same ?? entry;
      });
      loaded = state;
      filter();
    },
  };
}

/** Tabs as in https://www.w3.org/WAI/ARIA/apg/patterns/tabs/. A pane has an `element`, and may have `tools`. */
function Tabs(panes, onSelect) {
  const names = Object.keys(panes), panel = make("div", {role: "tabpanel"}), tools = part("div", "filters");
  const tabs = names.map(name => button(name, () => select(name), {role: "tab"}));
  const list = make("div", {role: "tablist", "aria-label": "Evidence"}, ...tabs);

  function select(name) {
    tabs.forEach((tab, i) => Object.assign(tab, {ariaSelected: names[i] === name, tabIndex: names[i] === name ? 0 : -1}));
    panel.ariaLabel = name;
    panel.replaceChildren(panes[name].element);
    tools.replaceChildren(...panes[name].tools ?? []);
    onSelect(panes[name]);
  }

  list.onkeydown = event => {
    const at = tabs.indexOf(event.target), to = {ArrowLeft: at - 1, ArrowRight: (at + 1) % tabs.length, Home: 0, End: -1}[event.key];
    if (to === undefined) return;
    event.preventDefault();
    select(names.at(to));
    tabs.at(to).focus();
  };
  return {element: make("div", {"class": "ds-tile ds-evidence"}, part("div", "tabbar", list, tools), panel), select};
}
