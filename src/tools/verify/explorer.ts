import {
  Interner,
  pacesIn,
  apply,
  enabledActions,
  initialOutcome,
  namesOf,
  type Model,
  type Outcome,
} from "../../engine/check/index.ts";
import {
  dataKey,
  formatData,
  type Phrasebook,
  type Script,
  type ScriptAction,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import {
  withDisplay,
  type ExplorerData,
  type ExplorerEvent,
  type ExplorerState,
  type ExplorerMessage,
  type NodeCondition,
  type Playback,
  explorerPlayback,
  displayOf,
  playbackHtml,
  playbackText,
} from "../../figures/index.ts";
import { stagePhrases, moveOf, type Step } from "./moves.ts";
import { Store } from "../../figures/player/index.ts";
import { scriptPlayback, withHintsFrom, type ScriptPlayback } from "./script-playback.ts";
import { phrasesOf, sentenceFor } from "./story.ts";

/** The options of `explorerView`. */
export interface ExplorerOptions<V extends ProtocolTypes> {
  readonly title?: string;
  /** The run to begin with, such as a counterexample; by default none. */
  readonly script?: Script<V>;
  /** The phrases for this protocol. */
  readonly phrases?: Partial<Phrasebook<V>>;
  /** The approximate number of states to embed in the output; 400 by default. */
  readonly states?: number;
}

/** An interactive view of a state space, for notebooks, the lab and exported pages. */
export interface ExplorerView {
  /** @internal */
  readonly data: ExplorerData;
}

/**
 * A time-travel debugger. It steps through a run, shows the state of each node and what has just changed, and
 * can take another event at any step.
 *
 * @throws RangeError if the script is not a run of the model.
 */
export function explorerView<V extends ProtocolTypes>(
  model: Model<V>,
  {
    title = `${model.protocol.name}, step by step`,
    script = [],
    states = 400,
    phrases,
  }: ExplorerOptions<V> = {},
): ExplorerView {
  const run = script.length > 0 ? script : (model.startAfter ?? []);
  const graph = new Graph(withHintsFrom({ ...model, ...(phrases && { phrases }) }, script), {
    title,
    script: run,
    states,
  });
  const data = graph.build();
  return withDisplay({ data }, () => {
    const playback = graph.playback(data);
    const advice = "(To step through this run, open the notebook in the lab.)";
    return { "text/html": playbackHtml(playback), "text/plain": `${playbackText(playback)}\n${advice}` };
  });
}

/** The explorer as self-contained HTML. */
export const explorerPageHtml = <V extends ProtocolTypes>(model: Model<V>, script: Script<V>): string =>
  displayOf(explorerView(model, { script }))!()["text/html"] as string;

type GraphOptions<V extends ProtocolTypes> = Required<Omit<ExplorerOptions<V>, "phrases">>;

interface Known<V extends ProtocolTypes> {
  readonly outcome: Outcome<V>;
  events: readonly ExplorerEvent[] | null;
  /** The step behind each event. */
  readonly steps: Step<V>[];
}

/** Builds a bounded part of the state graph, breadth-first outwards from the given run. */
class Graph<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #options: GraphOptions<V>;
  readonly #known: Known<V>[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #views = new Interner<NodeCondition>();
  readonly #letters = new Interner<ExplorerMessage>();
  readonly #sentences = new Interner<string>();

  constructor(model: Model<V>, options: GraphOptions<V>) {
    this.#model = model;
    this.#options = options;
  }

  build(): ExplorerData {
    const first = this.#number(initialOutcome(this.#model, pacesIn(this.#model, this.#options.script)));
    const run = this.#expandRun(first);
    for (let next = 0; next < this.#known.length && this.#known.length < this.#options.states; next++) {
      this.#expand(next);
    }
    const states = this.#known.map((known) => this.#stateFor(known));
    return {
      title: this.#options.title,
      names: namesOf(this.#model),
      views: this.#views.values,
      letters: this.#letters.values,
      sentences: this.#sentences.values,
      states,
      run,
    };
  }

  /** The data omits the actions and the messages' contents, so the moves that the stage draws come from the model itself. */
  playback(data: ExplorerData): Playback {
    const model = this.#model;
    const store = new Store(stagePhrases(model), data.names);
    const lanes = [...data.names.keys()];
    const outline = explorerPlayback(data);
    const { nodes, inFlight } = this.#known[0]!.outcome.state;
    const graph: Playback = {
      ...outline,
      beginning: nodes.map((snapshot, node) => store.card(snapshot, node)),
      inFlight: inFlight.map(({ from, to, message }) => [from, to, store.letter(message)]),
      situations: outline.situations.map((situation, state) => ({
        ...situation,
        moves: situation.moves.map(({ to }, index) => ({
          ...moveOf(model, this.#known[state]!.steps[index]!, lanes, store),
          to,
        })),
      })),
      cards: store.cards,
      letters: store.letters,
      values: store.values,
      ...(model.time && { isTimed: true as const }),
    };
    const { script } = this.#options;
    const isIdle = script.length === 0 && data.states[0]!.broken === null;
    return isIdle ? graph : withMainRun(graph, scriptPlayback(model, script, store));
  }

  /** Expands every state of the run, and returns the index of the event that the run takes in each. */
  #expandRun(first: number): readonly number[] {
    let state = first;
    return this.#options.script.map((action, index) => {
      const actions = this.#expand(state);
      const choice = actions.findIndex((other) => dataKey(other) === dataKey(action));
      const event = this.#known[state]?.events?.[choice];
      if (event === undefined) {
        throw new RangeError(
          `Action ${index + 1} of the script (${action.kind}) is not possible in this model.`,
        );
      }
      state = event.to;
      return choice;
    });
  }

  #expand(number: number): readonly ScriptAction<V>[] {
    const known = this.#known[number] as Known<V>;
    const { state, broken } = known.outcome;
    // A run ends at its first violation.
    const actions = broken === null ? enabledActions(this.#model, state) : [];
    known.events ??= actions.map((action): ExplorerEvent => {
      const outcome = apply(this.#model, state, action);
      known.steps.push({ action, before: state, outcome });
      const sentence = this.#sentences.id(sentenceFor(this.#model, action, outcome));
      return { sentence, isFault: isFault(action), to: this.#number(outcome) };
    });
    return actions;
  }

  #number(outcome: Outcome<V>): number {
    const key = dataKey({ ...outcome.state, broken: outcome.broken });
    let number = this.#numbers.get(key);
    if (number === undefined) {
      number = this.#known.push({ outcome, events: null, steps: [] }) - 1;
      this.#numbers.set(key, number);
    }
    return number;
  }

  #stateFor({ outcome, events }: Known<V>): ExplorerState {
    const { nodes, inFlight } = outcome.state;
    const { letter, label } = phrasesOf(this.#model) ?? {};
    const names = namesOf(this.#model);
    const narrated = (message: V["message"]): string =>
      (letter ?? label ?? formatData)(message, (node) => names[node] ?? `node ${node}`);
    return {
      nodes: nodes.map(({ isUp, state, disk, timers }) => this.#views.id({ isUp, state, disk, timers })),
      inFlight: inFlight.map(({ from, to, message }) =>
        this.#letters.id({ from, to, text: narrated(message) }),
      ),
      events,
      broken: outcome.broken && `${outcome.broken.property}: ${outcome.broken.problem}`,
    };
  }
}

/** Puts the steps of the main run in front of the graph. Before each action, the graph's other moves branch off. */
function withMainRun(graph: Playback, { playback, moves, firstMoves }: ScriptPlayback): Playback {
  const states = graph.situations.map((situation) => ({
    ...situation,
    moves: situation.moves.map((move) => ({ ...move, to: move.to + moves.length })),
  }));
  const steps = moves.map((move) => ({ moves: [move] }));
  let state = 0;
  for (const [action, choice] of graph.main!.entries()) {
    steps[firstMoves[action] ?? -1]?.moves.push(...states[state]!.moves.toSpliced(choice, 1));
    state = graph.situations[state]!.moves[choice]!.to;
  }
  steps.at(-1)?.moves.splice(0, 1, { ...moves.at(-1)!, to: moves.length + state });
  const { beginning, inFlight = [] } = playback;
  return {
    ...graph,
    beginning,
    inFlight,
    situations: [...steps, ...states],
    mainSteps: moves.length,
    main: [],
  };
}

function isFault<V extends ProtocolTypes>(action: ScriptAction<V>): boolean {
  switch (action.kind) {
    case "crash":
    case "drop":
    case "duplicate":
      return true;
    case "deliver":
    case "timer":
    case "request":
    case "restart":
      return action.crashAfter !== undefined;
  }
}
