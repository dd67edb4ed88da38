// Shows a class on a student's phone. The server sends whole pages; each part is built again only if it has changed.
import { save } from "../lab/files.mjs";
import { connect } from "../stage/connection.mjs";
import { answerChart } from "./answer-chart.mjs";
import { AnswerForm } from "./answer-form.mjs";
import { button, el, update } from "./dom.mjs";
import { NodeView } from "./node-view.mjs";
import { RunControls } from "./run-controls.mjs";
import { StageView } from "./stage-view.mjs";

/** The first byte of a page. The stream also has the frames of the stage, which begin with lower ones. */
const PageKind = 3;
const RetryMs = 3_000;

export class ClassScreen {
  #membership;
  #onEnd;
  #page = null;
  #own = null;
  #connection = null;
  #stageId;
  /** @type {"ok" | "resync"} */
  #stageReply = "ok";
  #place = "";
  #ending = new AbortController();
  #retryTimer = setInterval(() => this.#connection.retry(), RetryMs);
  #view = new StageView({ onSelect: (index) => this.#select(index) });
  #controls = new RunControls((request) => this.#act(request), (index) => this.#select(index));
  #node = new NodeView((request) => this.#act(request));
  #form = new AnswerForm((question, values) => this.#answer(question, values));
  #name = el("bdi.semibold.truncate", { "data-testid": "name" });
  #state = el("span.grow.note", { role: "status", "data-testid": "connection" }, "connecting…");
  #alert = el("p.problem", { role: "alert" });
  #parts = Object.fromEntries(["way", "counters", "text", "outcome", "end"].map((name) => [name, el(`div.${name}`)]));
  #run = el("section.run", { "aria-label": "The run", hidden: true },
    this.#parts.counters, this.#view.element, this.#controls.time);
  #side = el("section.side", { "aria-label": "The text", tabindex: 0 },
    this.#controls.actions, this.#parts.text, this.#node.element, this.#form.element, this.#parts.outcome,
    this.#parts.end);
  #root = el("div.screen", { "data-testid": "student" },
    el("header.inline-row", {}, this.#name, this.#state, this.#parts.way), this.#alert,
    el("main", {}, this.#run, this.#side));

  /**
   * @param {import("./membership.mjs").Membership} membership
   * @param {(notice: string) => void} onEnd called when the student is no longer in the class
   */
  constructor(membership, onEnd) {
    this.#membership = membership;
    this.#onEnd = onEnd;
    document.body.replaceChildren(this.#root);
    membership.onSent = (error) => {
      this.#alert.textContent = error ?? "";
      if (this.#page) this.#show();
    };
    // After a sleep or a change of the network, the old connection may look open for half a minute.
    const { signal } = this.#ending;
    addEventListener("online", () => this.#connect(), { signal });
    addEventListener("offline", () => this.#showState("reconnecting"), { signal });
    document.addEventListener("visibilitychange", () => document.hidden || this.#connect(), { signal });
    this.#connect();
    membership.send();
  }

  #connect() {
    const { code, token } = this.#membership;
    this.#connection?.dispose();
    this.#connection = connect(
      "/join/api/hub", `${code}.${token}`, (bytes) => this.#take(bytes), (state) => this.#showState(state));
  }

  #showState(state) {
    this.#root.dataset.connection = state;
    this.#state.textContent = state === "live" ? "" : "offline, reconnecting…";
  }

  /** @param {Uint8Array} bytes @returns {"ok" | "resync"} */
  #take(bytes) {
    if (bytes[0] !== PageKind) {
      this.#stageReply = this.#view.stage?.push(bytes) ?? "ok";
    } else if (bytes.length > 1) {
      [this.#page, this.#own] = new TextDecoder().decode(bytes.subarray(1)).split("\n").map((part) => JSON.parse(part));
      this.#show();
    } else {
      this.#end("The class has ended, or you are no longer in it.");
    }
    return this.#stageReply;
  }

  #end(notice) {
    if (!this.#ending.signal.aborted) {
      this.#ending.abort();
      clearInterval(this.#retryTimer);
      this.#connection.dispose();
      this.#view.close();
    }
    this.#onEnd(notice);
  }

  // Only the reply says that the data is deleted. The stream can end before it.
  async #leave() {
    const { hasLeft, error } = await this.#membership.leave();
    if (hasLeft) this.#end(error ?? "You have left the class. The server has deleted your nickname and answers.");
    else this.#alert.textContent = error;
  }

  async #act(request) {
    this.#alert.textContent = "";
    this.#alert.textContent = await this.#membership.act(request) ?? "";
  }

  #answer(question, values) {
    this.#alert.textContent = "";
    this.#membership.answer(question, values);
    this.#show();
  }

  #select(index) {
    this.#view.stage?.select(index);
    this.#controls.select(index);
    this.#form.select(index);
  }

  #show() {
    const page = this.#page;
    const own = this.#own;
    const task = own.exercise?.task;
    const isAway = Boolean(own.run) && !own.exercise;
    const place = JSON.stringify([page.place, page.phase, page.question?.key, task?.question.key, isAway]);
    Object.assign(this.#root.dataset, { kind: page.kind, phase: page.phase, place: page.place, away: isAway });
    this.#name.textContent = own.name;
    this.#showStage(own.run?.stage ?? page.stage);
    this.#showWay(isAway);
    this.#controls.show(own.run, isAway);
    this.#node.show(own.node, page.names);
    this.#showText(isAway, task);
    const question = task?.question ?? (page.phase === "asking" && !isAway ? page.question : undefined);
    this.#form.show(question, this.#membership.unsent[question?.key], own.answers.at(-1));
    this.#showOutcome(isAway);
    this.#showEnd(isAway);
    if (place !== this.#place) this.#side.scrollTop = 0;
    if (place !== this.#place && page.phase === "asking") this.#alert.textContent = "";
    this.#place = place;
  }

  #showStage(stage) {
    this.#run.hidden = !stage;
    if (stage?.id !== this.#stageId) {
      this.#stageId = stage?.id;
      this.#stageReply = "ok";
      if (stage) this.#view.open();
      else this.#view.close();
      this.#controls.select(null);
    }
    if (!stage) return;
    this.#view.stage.setPlaces(stage.places);
    this.#view.say(stage.sentence);
    update(this.#parts.counters, [stage.note, stage.counters], () => [
      stage.note && el("bdi.semibold", {}, stage.note),
      stage.counters.map(({ label, text }) => el("span", {}, `${label}: `, el("b", {}, text))),
    ]);
  }

  #showWay(isAway) {
    const { canBranch } = this.#page;
    update(this.#parts.way, isAway ? "away" : canBranch, () => (isAway
      ? button("Back to the class", () => this.#act({ action: "return" }), ".main")
      : canBranch && button("Try it myself", () => this.#act({ action: "branch" }))));
  }

  #showText(isAway, task) {
    const { place, title, text, phase, question, kind } = this.#page;
    const { exercise, node } = this.#own;
    const heading = (above, words) => [el("p.note", {}, above), el("h1", {}, words)];
    const watch = (name, number) => button(name ? `Watch: ${name}` : "Watch my run",
      () => this.#act({ action: "watch", question: task.question.key, number }));
    update(this.#parts.text, [place, title, text, phase, isAway, task, exercise?.done, Boolean(node)], () => {
      if (isAway) {
        return [
          heading(`The class is at: ${title}`, "Your own branch"),
          phase === "asking" && el("p.callout.warning", {}, "The teacher asks a question. Go back to answer it."),
        ];
      }
      if (task) {
        return [
          heading(`Question ${exercise.done + 1} of ${exercise.count} · your seed is ${exercise.seed}`, task.title),
          el("p", {}, task.text), el("div.row", {}, task.runs.map(watch)),
        ];
      }
      if (exercise) {
        const status = describeExercise(exercise, phase);
        return [heading(`${place} · your seed is ${exercise.seed}`, title), status && el("p", {}, status)];
      }
      if (kind === "nodes") return heading(place, node ? "What your node knows" : "Your node has not started yet");
      return [heading(place, title), question && phase !== "asking" ? el("p.semibold", {}, question.text)
        : el("p", {}, text)];
    });
  }

  #showOutcome(isAway) {
    const { question, chart, facts, result, keyPoint } = this.#page;
    const { answers, verdict, exercise } = this.#own;
    const given = answers.findLast(Boolean);
    const vote = answers.at(-1) ? "" : " in the first vote";
    const source = [isAway, chart, facts, result, keyPoint, chart && answers, verdict, exercise?.results];
    update(this.#parts.outcome, source, () => !isAway && [
      verdict && el(`p.callout.semibold.${verdict.mark}`, { role: "status", "data-testid": "verdict" }, verdict.text),
      chart && question.kind !== "curve" && el("p", { "data-testid": "given" },
        given ? `Your answer${vote}: ${given.text}` : "You gave no answer."),
      chart && answerChart(question, chart, answers),
      facts.map(({ label, text }) => el("p", {}, el("span.muted", {}, `${label}: `), el("b", {}, text))),
      verdict?.misconception && el("p.muted", {}, verdict.misconception),
      result && el("p.callout", { "data-testid": "result" }, result),
      keyPoint && el("p.callout", { "data-testid": "key-point" }, el("b", {}, "Key point: "), keyPoint),
      exercise?.results.map(({ title, given: answer, expected, mark }) => el(
        `p.callout.${mark === "wrong" ? "surprised" : mark || "unknown"}`, { "data-testid": "exercise-result" },
        el("b", {}, `${title}${mark && `: ${mark}`}`), el("br"), `You: ${answer}`,
        mark !== "right" || answer !== expected ? [el("br"), `Your run: ${expected}`] : [])),
    ]);
  }

  #showEnd(isAway) {
    const until = new Date(this.#own.endsAt).toLocaleString("en-US", { dateStyle: "medium", timeStyle: "short" });
    const leave = () => confirm("Leave the class? The teacher then no longer has your answers.")
      && this.#leave();
    const { canChooseName } = this.#own;
    const name = () => {
      const nickname = prompt("Your nickname (at most 20 characters). You can choose it once.");
      if (nickname) this.#act({ action: "name", nickname });
    };
    update(this.#parts.end, [isAway, until, canChooseName], () => [
      el("div.row", {}, button(isAway ? "Take this home" : "Take it home", ({ target }) => this.#takeHome(target)),
        canChooseName && button("Choose a nickname", name, ".link")),
      el("details.note", {}, el("summary", {}, "Your data"),
        el("p", {}, "At the end, just close this page. Your nickname and answers are deleted when the teacher closes "
          + `the class, at the latest ${until}.`),
        button("Delete them now, and leave", leave, ".link")),
    ]);
  }

  async #takeHome(pressed) {
    const label = pressed.textContent;
    Object.assign(pressed, { disabled: true, textContent: "Recording…" });
    const { error, name, text } = await this.#membership.fetchRecording();
    Object.assign(pressed, { disabled: false, textContent: label });
    this.#alert.textContent = error ?? "";
    if (text) save(name, text, "text/html");
  }
}

function describeExercise({ done, count }, phase) {
  if (phase !== "asking") {
    return done < count && `The exercise has ended. You sent and confirmed answers to ${done} of ${count} questions.`;
  }
  return done < count ? "Your run is being prepared…"
    : "You have answered all questions. The results appear when the teacher ends the exercise.";
}
