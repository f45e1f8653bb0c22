// One level's board: the moves so far, and everything that shows them.

const BUDGETS = ["timeout", "crash", "duplicate"];
const REPEATABLE = ["Undo", "Hint"];

class Board {
  moves = [];
  /** Whether the player knows that the level can be won, or has given the reason why it cannot. */
  isKnown = false;
  isProved = false;
  /** While the rule is restored, the moves that won without it. */
  win = null;
  /** While the shortest solution is shown, the player's own. */
  ownWin = null;
  /** Increases whenever a search that is under way becomes pointless. */
  version = 0;
  /** Whether the player has won on an earlier visit. */
  wasSolved = false;
  /** Whether a link has brought moves, even if they were refused. */
  hasFollowedLink = false;
  /** The saved games, which the next move replaces. */
  games = [];

  budgets = part("div", "budgets");
  cards = part("div", "cards");
  past = make("div", {"class": "lv-past", role: "img", tabindex: 0, ...OURS});
  tray = part("div", "tray");
  said = make("div", {role: "status", tabindex: -1, ...OURS});
  bar = part("div", "bar");
  question = make("div", {"class": "lv-question", role: "group", hidden: ""});

  constructor(level) {
    this.level = level;
    this.rules = this.changed = Rules(level.table);
    this.brief = Brief(level);
    this.coach = Coach(level, this);
    this.sharing = Sharing(level, this);
    this.element = part("div", "level", this.brief.element, part("div", "table",
      part("div", "goal", make("b", {}, level.goal), this.budgets), this.cards, this.past, this.tray, this.said, this.bar, this.question));
    this.element.style.setProperty("--nodes", level.table.names.length);
    this.element.dataset.nodes = level.table.names.length;
    this.question.addEventListener("keydown", ({key}) => key === "Escape" && this.dismiss());
    // The second half of a double click would hit the button that has taken the first one's place.
    this.element.addEventListener("click", event => {
      if (event.detail === 2 && !REPEATABLE.includes(event.target.textContent)) event.stopPropagation();
    }, true);
    new ResizeObserver(() => this.drawPast()).observe(this.past);
  }

  get isWon() { return this.rules.isWon(this.position()); }

  /** A loss never helps, so it does not count. */
  get count() { return this.moves.filter(({kind}) => kind !== "lose").length; }

  position(count = this.moves.length) { return this.moves[count - 1]?.to ?? this.rules.table.start; }

  /** The last move again, with a crash inside its handler. The player chooses that afterwards, having seen what the handler does. */
  interruptions() {
    const last = this.moves.at(-1);
    return !last || last.costs.includes(CRASHES) ? []
      : this.rules.turns(this.position(this.moves.length - 1)).filter(({event, crash}) => crash && event === last.event);
  }

  play(turn) {
    const {moves, rules} = this, go = (kept, next) => () => {
      if (!this.win) this.ownWin = null;
      this.show([...kept, next]);
      if (this.isWon) this.report();
      else this.said.scrollIntoView({block: "nearest"}); // on a phone, the new messages may be below the screen
    };
    if (moves.length >= MOST_MOVES) return this.say("warning", `A game has at most ${MOST_MOVES} moves.`);
    if (turn.kind !== "crash") return go(moves, turn)();
    const choices = [
      ...this.interruptions().filter(({node}) => node === turn.node)
        .map(one => [`In its last step, ${momentOf(rules.table, one)}`, go(moves.slice(0, -1), one)]),
      ...rules.turns(this.position()).filter(({event}) => event === turn.event)
        .map(one => [`Now, between two steps${one.crash && "; of its unsynced writes, " + one.crash}`, go(moves, one)])];
    return choices.length > 1 ? this.ask(`When does ${rules.table.names[turn.node]} crash?`, choices) : go(moves, turn)();
  }

  /** Goes on with the player's last game, and keeps each move from now on. */
  resume() {
    if (!this.level.id) return;
    this.save = Attempt(`level ${this.level.id}`, (games, {levels}) => {
      const [saved] = this.games = games;
      if (saved?.isOwn || this.hasFollowedLink || this.win || this.ownWin || this.moves.length && !saved) return;
      this.wasSolved = Boolean(levels?.[this.level.id]);
      this.isKnown ||= saved?.isKnown === true;
      const moves = this.changed.follow(Array.isArray(saved?.moves) ? saved.moves.slice(0, MOST_MOVES) : []);
      const isProved = saved?.isProved === true && !this.level.shortest;
      // Drawing replaces every button, and the player may be about to press one.
      if (moves.length || this.moves.length || isProved || this.isKnown) this.draw(moves, isProved);
      else this.drawBudgets();
    });
  }

  /** Brings the verdict into view, and tells the page around the level, which keeps the learner's progress. */
  report() {
    this.bar.scrollIntoView({block: "nearest"});
    if (this.level.id) this.element.dispatchEvent(new CustomEvent("distsys-level-solved", {bubbles: true, detail: this.level.id}));
  }

  reveal() {
    this.isKnown = true;
    this.show(this.moves);
  }

  prove() {
    this.show(this.moves, true);
    this.report();
  }

  /** Shows moves of the level itself that the player has not just made. */
  watch(moves, ownWin = null) {
    Object.assign(this, {rules: this.changed, win: null, ownWin});
    this.draw(moves);
  }

  showShortest() {
    const search = this.changed.solve(this.level.table.start);
    let found = search.next();
    while (!found.done) found = search.next();
    this.watch(found.value, this.moves);
  }

  restore() {
    Object.assign(this, {win: this.moves, rules: Rules(this.level.original)});
    const {moves, headline, remarks} = replayed(this.win, this.level.table, this.rules);
    this.show(moves);
    this.say("warning", make("b", {}, headline), " ", [...new Set(remarks)].join(" "));
    this.bar.scrollIntoView({block: "nearest"});
  }

  say(mood, ...content) {
    this.version++;
    this.said.className = `lv-said lv-${mood}`;
    this.said.replaceChildren(...content);
  }

  /** Each of the `choices` is [its words, what it does]. */
  ask(title, choices, ...more) {
    const buttons = [...choices, ["Close", () => {}]].map(([words, does]) => button(words, () => {
      this.dismiss();
      does();
    }));
    this.asker = document.activeElement;
    Object.assign(this.question, {hidden: false, ariaLabel: title}).replaceChildren(make("b", {}, title), ...more, ...buttons);
    this.question.querySelector("textarea, button").focus();
  }

  dismiss() {
    this.question.hidden = true;
    this.asker.focus({preventScroll: true});
  }

  /** Rings the button for this event, and returns it. */
  pointAt(event) {
    const control = [...this.element.querySelectorAll("[data-move]")].find(one => one.dataset.move === event);
    control.classList.add("lv-hinted");
    control.scrollIntoView({block: "nearest"});
    return control;
  }

  /** Shows what the player has just done. */
  show(moves, isProved = false) {
    this.draw(moves, isProved);
    if (this.win || this.ownWin || !this.save) return;
    this.games = [this.save({moves: moves.map(({text}) => text), isProved, isKnown: this.isKnown}, this.games)];
    this.sharing.forgetLink();
  }

  draw(moves, isProved = false) {
    const focused = this.element.contains(document.activeElement) && document.activeElement;
    this.element.classList.toggle("lv-moving", moves.length === this.moves.length + 1);
    Object.assign(this, {moves, isProved});
    const {table} = this.rules, now = this.position(), isOver = this.isWon || isProved, play = turn => this.play(turn);
    const offers = isOver ? [] : this.rules.turns(now);
    this.isKnown ||= this.isWon;
    this.history = historyOf(table, moves);
    if (isOver) this.history.flying = [];
    this.past.style.setProperty("--whole", `${(this.history.events.length + 1) * LEAST_PITCH}px`);
    this.question.hidden = true;
    this.element.classList.toggle("lv-over", isOver);
    this.element.classList.toggle("lv-restored", Boolean(this.win));
    this.drawBudgets();
    this.cards.replaceChildren(...drawCards(table, this.position(moves.length - 1), now, offers, play));
    this.tray.replaceChildren(...drawTray(table, this.history.flying, offers, play));
    this.past.ariaLabel = `The run so far. ${moves.map(move => sentenceOf(table, move)).join(" ")}`;
    this.brief.light(table, moves.at(-1));
    this.comment(offers);
    this.bar.replaceChildren(...this.controls().filter(Boolean));
    this.drawPast();
    if (focused) this.refocus(focused);
    if (this.isKnown && !isOver && !this.win && moves.length) this.coach.watch();
  }

  drawBudgets() {
    const [, , given] = this.rules.table.start, [, , left] = this.position(), isOver = this.isWon || this.isProved;
    this.budgets.textContent = [this.win && "rule restored", this.wasSolved && !isOver && "✓ solved earlier",
      ...BUDGETS.map((noun, at) => given[at] > 0 && `${counted(left[at], noun)} left`)].filter(Boolean).join(" · ");
  }

  /** Every button has been replaced. */
  refocus(old) {
    const controls = [...this.bar.querySelectorAll("button:enabled")], find = selector => this.element.querySelector(selector);
    const moves = [...this.tray.querySelectorAll(".lv-deliver")];
    // A second Enter must not spend a budget or undo a win.
    (controls.find(one => one.textContent === old.textContent) ?? moves.find(one => one.dataset.move === old.dataset.move)
      ?? find(".lv-arriving button") ?? moves[0] ?? this.said).focus({preventScroll: true});
  }

  drawPast() {
    const {clientWidth, clientHeight} = this.past;
    if (!clientWidth) return;
    this.past.replaceChildren(drawDiagram(this.rules.table, this.history, clientWidth, clientHeight));
    this.past.scrollTop = this.past.scrollHeight;
  }

  comment(offers) {
    const {level, moves, count} = this, last = moves.length ? sentenceOf(this.rules.table, moves.at(-1)) : "";
    const verdict = (headline, remark) => this.say("success", make("b", {}, headline), " ", make("small", {}, remark),
      make("p", {}, level.explanation));
    if (this.isWon) {
      const rating = count === level.shortest ? "no win is shorter" : `it can be done in ${level.shortest}`;
      verdict("Yes, it can happen.", `${counted(count, "move")}; ${rating}.`);
    } else if (this.isProved) {
      verdict(level.explanation ? "Right: it cannot happen." : "Right, within these budgets.",
        `All ${counted(level.positions, "position")} of this board were checked.`);
    } else if (offers.every(({isIdle}) => isIdle)) {
      this.say("warning", last, " ", make("b", {}, "Nothing more can change."),
        this.win ? " With the rule, no order of moves wins." : " Undo, and try another way.");
    } else {
      const crash = offers.find(({kind, node}) => kind === "crash" && node === this.interruptions()[0]?.node);
      this.say("", last || invitationTo(offers), " ", crash ? button("Redo that step with a crash…", () => this.play(crash)) : "");
    }
  }

  controls() {
    const {level, moves, isWon, isProved, win} = this, isOpen = !isWon && !isProved && !win;
    const state = moves.length || isProved ? {} : {disabled: ""}, shortest = this.isKnown ? ` · shortest ${level.shortest}` : "";
    return [
      button("Undo", () => this.show(isProved ? moves : moves.slice(0, -1)), state),
      button("Reset", () => this.show([]), state),
      isOpen && button("Hint", () => this.coach.hint()),
      !win && button("Share", () => this.sharing.open()),
      isWon && this.count > level.shortest && button("Show the shortest", () => this.showShortest()),
      make("small", {}, isOpen && (this.count || shortest) ? counted(this.count, "move") + shortest : ""),
      isOpen && !this.isKnown && button("It’s impossible", () => this.coach.askWhy()),
      isWon && level.original && button("Try it with the rule", () => this.restore(), {"class": "lv-main"}),
      (win ?? this.ownWin) && button("Back to my win", () => this.watch(this.ownWin ?? win)),
    ];
  }
}
