import type { Name, NodeId, Phrasebook, Protocol, ProtocolTypes } from "../../protocols/core/index.ts";
import { originOf, type Origin, type Run, type StepTaken, type Trace } from "../../engine/sim/index.ts";
import { withDisplay } from "../index.ts";
import type { Ending, MessageInFlight, Move, Playback, Reveal } from "../playback/data.ts";
import { playbackHtml, playbackText } from "../playback/html.ts";
import { withPicture } from "../playback/pictures.ts";
import { inFlightAfter } from "../stage/traffic.ts";
import { nameIn } from "../words.ts";
import type { Turn } from "../scene/index.ts";
import { closingOf, type Answer } from "./grades.ts";
import type { PlayerOptions } from "./options.ts";
import { activeNodes, selectLanes, maxLanes, localPlayback, localView } from "./local-view.ts";
import { SheetRecorder } from "./log-sheets.ts";
import { initialCard, stepsOf, type TracedRun, type Step, type StepOptions } from "./steps.ts";
import { dependsOnClock, staged } from "./staging.ts";
import { Store } from "./store.ts";
import { revealOf } from "./reveal.ts";
import { findPointOfNoReturn } from "./point-of-no-return.ts";
import { withDeviation, withLastingDeviation } from "./deviations.ts";
import { choicesFor, matchesInput, describeDeviation, type Choice } from "./turns.ts";

/** A run that displays itself as an interactive player in notebooks, in the lab and in exported pages. */
export interface PlayerView {
  /** @internal */
  readonly playback: Playback;
}

/**
 * Creates an interactive view that steps through a run message by message and shows the state of each node. With
 * `ask`, the learner makes the decisions of one node.
 *
 * @throws RangeError if a question refers to a step that is not in the run, or has two identical choices, or if the
 * run cannot be drawn on the sheet that `picture` asks for.
 * @example
 * show(player(run, { title: "One proposer and no faults" }));
 */
export function player<V extends ProtocolTypes>(
  run: Pick<Run<V>, "trace"> | Trace<V>,
  options: PlayerOptions<V>,
): PlayerView {
  const playback = playbackOf("trace" in run ? run.trace : run, options);
  return withDisplay({ playback }, () => ({
    "text/html": playbackHtml(playback),
    "text/plain": playbackText(playback),
  }));
}

/** Builds the player's data without attaching display hooks. */
export function playbackOf<V extends ProtocolTypes>(trace: Trace<V>, options: PlayerOptions<V>): Playback {
  return new PlaybackBuilder(trace, options).build();
}

interface BuilderOptions<V extends ProtocolTypes> extends PlayerOptions<V> {
  /** Whether each step begins with its time. */
  readonly isDated?: boolean;
  /** The store of another playback, which this one is to become part of. */
  readonly store?: Store<V>;
}

/**
 * Like {@link playbackOf}, for a failing run: it points out the unusual steps, and opens at the violation. A scripted run has exactly
 * the steps of its full narration, so that their numbers agree with those in the terminal.
 */
export function counterexamplePlaybackOf<V extends ProtocolTypes>(
  trace: Trace<V>,
  options: BuilderOptions<V>,
): Playback {
  return new PlaybackBuilder(trace, options, true).build();
}

/** A situation under construction. */
interface DraftSituation {
  moves: Move[];
  question?: string;
  rule?: string;
  seen?: Playback;
  ending?: Ending;
  reveal?: Reveal;
}

/** A step at which the learner is asked to choose. */
interface Question<V extends ProtocolTypes> {
  readonly situation: DraftSituation;
  readonly seen: Playback;
  readonly taken: StepTaken<V>;
  readonly turn: Turn<V>;
  readonly isLast: boolean;
}

/** A run with the state transitions of its nodes. `run` and `protocol` are null if only a trace is available. */
interface RecordedRun<V extends ProtocolTypes> extends TracedRun<V> {
  readonly run: Run<V> | null;
  readonly protocol: Protocol<V> | null;
}

/**
 * Builds a playback from a baseline run. For each question, it reruns the simulation once per alternative answer, with
 * that answer in place of the protocol's, and adds the result as a branch. A question with three choices thus yields three endings.
 *
 * Invariant: the simulator is deterministic, so a branch shares the baseline's events up to the step in question.
 */
class PlaybackBuilder<V extends ProtocolTypes> {
  readonly #options: BuilderOptions<V>;
  readonly #isCounterexample: boolean;
  readonly #showsEveryStep: boolean;
  readonly #origin: Origin<V> | null;
  readonly #baseline: RecordedRun<V>;
  readonly #phrases: Partial<Phrasebook<V>>;
  readonly #name: Name;
  readonly #lanes: readonly NodeId[];
  readonly #store: Store<V>;
  readonly #sheets: SheetRecorder | undefined;
  /** For each lane, the node's card before the first step that is shown. */
  readonly #initialCards = new Map<number, number>();
  #inFlight: readonly MessageInFlight[] = [];
  readonly #situations: DraftSituation[] = [{ moves: [] }];

  constructor(trace: Trace<V>, options: BuilderOptions<V>, isCounterexample = false) {
    this.#showsEveryStep = isCounterexample && trace.seed === null;
    this.#isCounterexample = isCounterexample;
    this.#options = options;
    this.#origin = originOf(trace);
    this.#baseline =
      this.#origin === null
        ? { trace, steps: [], run: null, protocol: null }
        : recordRun(this.#origin, this.#origin.protocol);
    const { names } = this.#baseline.trace;
    const protocol = this.#origin?.protocol;
    this.#phrases = withPicture(
      options.phrases ?? (protocol?.phrases as Partial<Phrasebook<V>> | undefined) ?? {},
      protocol,
    );
    this.#name = nameIn(names);
    const asked = [...(options.nodes ?? []), ...(options.you === undefined ? [] : [options.you])];
    const unknown = asked.find((name) => !names.includes(name));
    if (unknown !== undefined)
      throw new RangeError(`Unknown node ${unknown}. The nodes are ${names.join(", ")}.`);
    const involved = options.you !== undefined && names.length <= maxLanes ? names : asked;
    if (options.nodes !== undefined)
      this.#lanes = [...new Set(asked.map((name) => names.indexOf(name)))].toSorted((a, b) => a - b);
    else
      this.#lanes = this.#showsEveryStep ? activeNodes(trace) : selectLanes(this.#baseline.trace, involved);
    this.#store = options.store ?? new Store(this.#phrases, names);
    this.#sheets = options.picture === "sheet" ? new SheetRecorder(this.#baseline.trace, options) : undefined;
  }

  /** The protocol, if its steps may be tried on altered states. That of a counterexample may be a solution under examination. */
  get #repeatable(): Protocol<V> | undefined {
    return this.#isCounterexample ? undefined : this.#origin?.protocol;
  }

  #timing({ steps }: TracedRun<V>): Pick<Playback, "isTimed"> {
    const drawn = steps.filter(({ node }) => this.#lanes.includes(node));
    return this.#repeatable && dependsOnClock(drawn, this.#repeatable) ? { isTimed: true } : {};
  }

  build(): Playback {
    const { title, goal, you, diagnose, note, from } = this.#options;
    const { names } = this.#baseline.trace;
    const turns = this.#turns().map((turn) => {
      const view = localView(this.#baseline, turn.taken);
      return {
        ...turn,
        seen: {
          ...localPlayback(view, turn.taken.node, this.#phrases, from, this.#sheets),
          ...this.#timing(view),
        },
      };
    });
    // Register the values of the local view first, so that they keep their colours when the whole run is revealed.
    for (const value of turns.at(-1)?.seen.values ?? []) this.#store.value(value);
    const kept = new Set(turns.map(({ taken }) => taken.event));
    const steps = this.#stepsOf(this.#baseline, kept);
    const last = turns.at(-1);
    const outcome = last?.turn.outcomes?.[last.turn.right ?? ""];
    const answer = last && { event: last.taken.event, isRule: true, isLast: true, outcome };
    this.#addRun(this.#baseline, steps, 0, answer);
    for (const { taken, turn, seen } of turns) {
      // The baseline run was added first, so its step indices are also situation indices.
      const at = steps.findIndex(({ event }) => event === taken.event);
      this.#addTurn(
        { situation: this.#situations[at]!, seen, taken, turn, isLast: turn === last?.turn },
        kept,
      );
    }
    return {
      title,
      ...(goal !== undefined && { goal }),
      lanes: this.#lanes.map(this.#name),
      others: names.length - this.#lanes.length,
      you: you === undefined ? null : this.#lanes.indexOf(names.indexOf(you)),
      cards: this.#store.cards,
      letters: this.#store.letters,
      values: this.#store.values,
      beginning: this.#lanes.map(
        (node, lane) =>
          this.#initialCards.get(lane) ??
          initialCard(this.#baseline, node, this.#store, this.#showsEveryStep),
      ),
      inFlight: this.#inFlight,
      situations: this.#situations,
      ...(this.#sheets && { votes: this.#sheets.votes(this.#situations.length) }),
      ...this.#timing(this.#baseline),
      ...(this.#isCounterexample && { isCounterexample: true as const }),
      ...(diagnose && { isRiddle: true as const }),
      ...(note !== undefined && { note }),
    };
  }

  #stepsOf(seen: TracedRun<V>, kept: ReadonlySet<number>): readonly Step[] {
    const lanes = new Map(this.#lanes.map((node, lane) => [node, lane]));
    const { from = 0, until = Infinity, milestones = [], isDated = false } = this.#options;
    const options: StepOptions<V> = { store: this.#store, phrases: this.#phrases, lanes, kept, milestones };
    const { events } = seen.trace;
    const isShown = ({ event }: Step): boolean => events[event]!.at >= from && events[event]!.at <= until;
    const told = stepsOf(seen, {
      ...options,
      marksAnomalies: this.#isCounterexample,
      showsEveryStep: this.#showsEveryStep,
      isDated,
    });
    const steps = staged(seen, told, options, this.#repeatable);
    // Steps before the shown period determine the initial cards and messages.
    const earlier = steps.filter(({ event }) => events[event]!.at < from).map(({ move }) => move);
    for (const [lane, card] of earlier.flatMap(({ cards = [] }) => cards)) this.#initialCards.set(lane, card);
    this.#inFlight = inFlightAfter(
      { lanes: this.#lanes.map(this.#name), letters: this.#store.letters },
      earlier,
    );
    return steps.filter(isShown);
  }

  /** The steps at which the learner chooses, in chronological order. */
  #turns(): readonly { readonly turn: Turn<V>; readonly taken: StepTaken<V> }[] {
    const { ask = [], you } = this.#options;
    if (ask.length === 0) return [];
    if (you === undefined)
      throw new RangeError("`ask` needs `you`: the name of the node that the learner plays.");
    if (this.#origin === null)
      throw new RangeError("`ask` needs a run from the simulator, not one loaded from a file.");
    const node = this.#baseline.trace.names.indexOf(you);
    const turns = ask.map((turn) => {
      const { on, nth = 1 } = turn;
      const taken = this.#baseline.steps.filter((step) => step.node === node && matchesInput(step.input, on))[
        nth - 1
      ];
      if (taken === undefined) {
        const description = typeof on === "string" ? `timer ${on}` : JSON.stringify(on);
        throw new RangeError(
          `${you} does not receive ${description}${nth === 1 ? "" : ` ${nth} times`} in this run.`,
        );
      }
      return { turn, taken };
    });
    return turns.toSorted((a, b) => a.taken.event - b.taken.event);
  }

  /** Appends a run's steps and its ending as a chain of situations from `from` on. A branch begins with its answer. */
  #addRun(
    { run, trace, protocol, steps: taken }: RecordedRun<V>,
    all: readonly Step[],
    from: number,
    answer: Answer | undefined,
  ): void {
    const steps = from === 0 ? all : all.filter(({ event }) => event >= answer!.event);
    const doomed =
      run?.violation && protocol && this.#origin && !this.#options.diagnose
        ? findPointOfNoReturn(trace, { protocol, properties: this.#origin.properties })
        : null;
    // The search assumes the learner's answer, but until that is given the run can still be saved.
    const tooLate = doomed === null || from === 0 ? doomed : Math.max(doomed, answer!.event);
    // Do not mark the last step, whose ending already reports the violation.
    const isMarked = steps.slice(0, -1).some(({ event }) => event === tooLate);
    const first = this.#situations.length;
    this.#sheets?.add({ trace, steps: steps.map(({ event }, index) => ({ event, to: first + index })) });
    let at = from;
    for (const { move, event } of steps) {
      const to = this.#situations.push({ moves: [] }) - 1;
      const mistake = this.#mistakeIn(taken, event);
      this.#situations[at]!.moves.push({
        ...move,
        to,
        ...(isMarked && event === tooLate && { isTooLate: true as const }),
        ...(mistake !== null && { mistake }),
        ...this.#lineOf(move, event, trace),
      });
      at = to;
    }
    if (run === null) return;
    const options = { ...this.#options, phrases: this.#phrases };
    this.#situations[at]!.ending = closingOf(run, this.#baseline.run!, options, answer);
    if (answer === undefined) return;
    const step = taken.find(({ event }) => event === answer.event)!;
    const answered = { run, answer: step, isRule: answer.isRule, properties: this.#origin!.properties };
    const reveal = revealOf({ ...answered, phrases: this.#phrases }, all, this.#lanes, options.keyMoment);
    if (reveal) this.#situations[at]!.reveal = reveal;
  }

  #lineOf({ sends }: Omit<Move, "to">, event: number, { events }: Trace<V>): Pick<Move, "line"> {
    const { lineOf } = this.#options;
    if (lineOf === undefined || sends === undefined) return {};
    for (const next of events.slice(event + 1)) {
      const line = next.kind === "send" ? lineOf(next.message) : null;
      if (line !== null) return { line };
      if (!["send", "persist", "set-timer", "cancel-timer", "decide", "drop"].includes(next.kind)) break;
    }
    return {};
  }

  /** Turns a situation into a question, with a branch for each choice. */
  #addTurn(question: Question<V>, kept: ReadonlySet<number>): void {
    const { situation, seen, taken, turn } = question;
    const [rule] = situation.moves;
    const choices = choicesFor(taken, turn, {
      protocol: this.#origin!.protocol,
      phrases: this.#phrases,
      name: this.#name,
      addsDoNothing: this.#options.goal === undefined,
    });
    situation.question = turn.question ?? "What do you do?";
    situation.seen = seen;
    if (turn.rule !== undefined) situation.rule = turn.rule;
    situation.moves = choices.map((choice) =>
      choice.isRule
        ? { ...rule!, choice: choice.label, isRule: true }
        : this.#addBranch(question, choice, kept),
    );
  }

  /** Simulates the run that follows a deviating choice, and returns its first move. */
  #addBranch(
    { taken, turn, isLast }: Question<V>,
    { label, transition }: Choice<V>,
    kept: ReadonlySet<number>,
  ): Move {
    const { protocol } = this.#origin!;
    const later =
      this.#options.goal === undefined
        ? protocol
        : withLastingDeviation(protocol, this.#baseline.steps, taken, {
            on: turn.on,
            choice: turn.choices![label]!,
          });
    const branch = recordRun(this.#origin!, withDeviation(later, taken, transition));
    const from = this.#situations.push({ moves: [] }) - 1;
    const answer = { event: taken.event, isRule: false, isLast, outcome: turn.outcomes?.[label] };
    this.#addRun(branch, this.#stepsOf(branch, kept), from, answer);
    return { ...this.#situations[from]!.moves[0]!, choice: label };
  }

  #mistakeIn(taken: readonly StepTaken<V>[], event: number): string | null {
    const { diagnose } = this.#options;
    const step = diagnose && taken.find((candidate) => candidate.event === event);
    return diagnose && step ? describeDeviation(step, diagnose, this.#phrases, this.#name) : null;
  }
}

/** Reruns a simulation with the given protocol and records every state transition. */
function recordRun<V extends ProtocolTypes>(origin: Origin<V>, protocol: Protocol<V>): RecordedRun<V> {
  const steps: StepTaken<V>[] = [];
  const change = { onStep: (step: StepTaken<V>): void => void steps.push(step) };
  const run = origin.repeat(protocol === origin.protocol ? change : { ...change, protocol });
  return { run, trace: run.trace, steps, protocol };
}
