/** Finds out from a run which raw fields hold node ids, and which never change. */
import { muted, type Model } from "../../engine/check/index.ts";
import { originOf, type StepTaken, type Trace } from "../../engine/sim/index.ts";
import {
  formatData,
  holdsIds,
  mapNumbers,
  sameData,
  withHints,
  type Chooser,
  type FieldHints,
  type Input,
  type NodeId,
  type Phrasebook,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import { fieldsOf, isNarratedStart, ifItFits } from "../../figures/index.ts";
import { phrasesOf } from "./story.ts";

/** The model's phrases, with hints for the data that they do not describe. */
export function phrasesForRun<V extends ProtocolTypes>(
  model: Model<V>,
  trace: Trace<V>,
  phrases: Partial<Phrasebook<V>> = phrasesOf(model) ?? {},
): Partial<Phrasebook<V>> {
  const origin = originOf(trace);
  if (origin === null || (phrases.card && (phrases.letter ?? phrases.label))) return phrases;
  const steps: StepTaken<V>[] = [];
  muted(() => origin.repeat({ onStep: (step) => steps.push(step) }));
  const hasNames = trace.names.some((name, node) => name !== `node ${node}`);
  const idsUnder = hasNames ? (model.symmetry?.idsUnder ?? []) : [];
  const hints: FieldHints = {
    idPaths: hasNames ? idPathsIn(origin.protocol, trace, steps, idsUnder) : [],
    idsUnder,
    nodes: trace.names.length,
    // If nothing happens after the starts, the initial states are all that there is to show.
    constants: steps.every(({ input }) => input.kind === "start")
      ? []
      : trace.names.map((_, node) => constantsIn(steps.filter((step) => step.node === node))),
  };
  return withHints(phrases, hints);
}

function constantsIn<V extends ProtocolTypes>(
  steps: readonly StepTaken<V>[],
): FieldHints["constants"][number] {
  const [first = {}, ...later] = steps
    .flatMap((step) => [...(isNarratedStart(step) ? [step.before] : []), step.transition.state])
    .map(fieldsOf);
  return Object.fromEntries(
    Object.entries(first).filter(([key, value]) => later.every((state) => sameData(state[key], value))),
  );
}

/**
 * The paths that hold node ids. A path qualifies if a step copies a sender's id into it, directly or from another such path, and
 * if every other number that appears there is the node's own id or is negative.
 *
 * A node's own id is not evidence by itself, because protocols also use it as a first ballot, a priority or a value to propose.
 */
function idPathsIn<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  { names, events }: Trace<V>,
  steps: readonly StepTaken<V>[],
  idsUnder: readonly string[],
): readonly string[] {
  const excluded = new Set<string>();
  // Excluding a path also discredits what was copied from it, so the analysis is repeated until it excludes no known path.
  for (;;) {
    const idPaths: string[] = [];
    const isId = (path: string): boolean => holdsIds({ idPaths, idsUnder }, path);
    for (const step of steps) {
      const event = events[step.event];
      const chose = event !== undefined && "chose" in event ? (event.chose ?? []) : [];
      const probe = new Probe(protocol, step, chose, [...names.keys()], isId);
      const sources = probe.written
        .filter(({ path, value }) => value >= 0 && !excluded.has(path))
        .map((number) => ({ path: number.path, source: probe.sourceOf(number) }));
      for (const { path, source } of sources) {
        if (source === null) excluded.add(path);
        if (source === "id" && !idPaths.includes(path)) idPaths.push(path);
      }
    }
    if (!idPaths.some((path) => excluded.has(path))) return idPaths;
  }
}

/** A number in a protocol's data. */
interface Leaf {
  readonly path: string;
  readonly value: number;
}

function leavesIn(data: unknown, root: string): readonly Leaf[] {
  const leaves: Leaf[] = [];
  mapNumbers(data, root, (value, path) => leaves.push({ path, value }));
  return leaves;
}

const outputsOf = <V extends ProtocolTypes>({ state, effects }: Transition<V>): readonly Leaf[] => [
  ...leavesIn(fieldsOf(state), "state"),
  ...effects.flatMap((effect) => {
    if (effect.kind === "persist") return leavesIn(fieldsOf(effect.value), "disk");
    if (effect.kind === "send") return leavesIn(effect.message, "message");
    return effect.kind === "decide" ? leavesIn(effect.decision, "decision") : [];
  }),
];

const valuesAt = (leaves: readonly Leaf[], path: string): ReadonlySet<number> =>
  new Set(leaves.flatMap((leaf) => (leaf.path === path ? leaf.value : [])));

/** Replaces numbers in the arguments of a step. The sender and the node itself have the paths `from` and `self`. */
type Substitution = (value: number, path: string) => number;

/**
 * Repeats a step with other ids, to see which of its outputs follow them. It uses only the ids of real nodes, because code such as a
 * loop around a ring may not terminate for any other number.
 */
class Probe<V extends ProtocolTypes> {
  /** The numbers that the step has produced, as opposed to those that it left in the state. */
  readonly written: readonly Leaf[];
  readonly #protocol: Protocol<V>;
  readonly #step: StepTaken<V>;
  readonly #chose: readonly string[];
  readonly #nodes: readonly NodeId[];
  readonly #isId: (path: string) => boolean;
  readonly #before: readonly Leaf[];
  readonly #outputs: readonly Leaf[];

  constructor(
    protocol: Protocol<V>,
    step: StepTaken<V>,
    chose: readonly string[],
    nodes: readonly NodeId[],
    isId: (path: string) => boolean,
  ) {
    this.#protocol = protocol;
    this.#step = step;
    this.#chose = chose;
    this.#nodes = nodes;
    this.#isId = (path) => path === "from" || isId(path);
    // The numbers of an initial state have to be accounted for too.
    this.#before = step.input.kind === "start" ? [] : leavesIn(fieldsOf(step.before), "state");
    this.#outputs = outputsOf(step.transition);
    const old = new Set(this.#before.map(({ path, value }) => `${value} ${path}`));
    this.written = this.#outputs.filter(({ path, value }) => !old.has(`${value} ${path}`));
  }

  /** Whether a number is a copy of a known id, a copy of the node's own id, or neither. */
  sourceOf(leaf: Leaf): "id" | "self" | null {
    if (!this.#nodes.includes(leaf.value)) return null;
    if (this.#follows(leaf, this.#isId)) return this.#dependsOnZero(leaf) ? null : "id";
    return leaf.value === this.#step.node && this.#follows(leaf, (path) => path === "self") ? "self" : null;
  }

  /** Whether the number becomes any other id that is put in its place at the sources, unless the step then writes nothing there. */
  #follows({ path, value: id }: Leaf, isSource: (path: string) => boolean): boolean {
    const others = this.#nodes.filter((node) => node !== id);
    const earlier = valuesAt(this.#before, path);
    // A set that has every other node already cannot show a copy, but it has done so for its earlier members.
    let isCopied = others.length > 0 && others.every((node) => earlier.has(node));
    for (const other of others) {
      const substitute: Substitution = (value, at) => (value === id && isSource(at) ? other : value);
      const kept = [...earlier].map((value) => substitute(value, path));
      const actual = valuesAt(this.#repeat(substitute), path);
      if ([...actual].every((value) => kept.includes(value))) continue;
      const expected = [...valuesAt(this.#outputs, path)].map((value) => (value === id ? other : value));
      if (!isSameSet(actual, new Set(expected))) return false;
      isCopied = true;
    }
    return isCopied;
  }

  /** A number such as `round * n + from` follows the sender in round 0. */
  #dependsOnZero({ path }: Leaf): boolean {
    const outputs = this.#repeat((value, at) =>
      value === 0 && at !== "self" && !this.#isId(at) ? 1 : value,
    );
    return [...valuesAt(outputs, path)].some((value) => value >= this.#nodes.length);
  }

  /** The outputs of the step after a substitution; none if the step then throws. */
  #repeat(substitute: Substitution): readonly Leaf[] {
    const { before, input, context, node } = this.#step;
    const choices = [...this.#chose];
    const choose: Chooser = (options) => {
      const choice = choices.shift();
      return options.find((option) => formatData(option) === choice) ?? options[0]!;
    };
    const self = substitute(node, "self");
    const state =
      input.kind === "start" && self !== node
        ? () => this.#protocol.initial(self)
        : () => inFields(before, "state", substitute);
    const step = () =>
      this.#protocol.step(state(), inInput(input, substitute), { self, now: context.now, choose });
    return ifItFits(() => outputsOf(muted(step))) ?? [];
  }
}

const isSameSet = (one: ReadonlySet<number>, other: ReadonlySet<number>): boolean =>
  one.size === other.size && [...one].every((value) => other.has(value));

/** Substitutes in a state or a disk, under the paths that it has as {@link fieldsOf}. */
const inFields = (data: unknown, root: string, substitute: Substitution): unknown =>
  mapNumbers(data, fieldsOf(data) === data ? root : `${root}.state`, substitute);

function inInput<V extends ProtocolTypes>(input: Input<V>, substitute: Substitution): Input<V> {
  switch (input.kind) {
    case "message":
      return {
        ...input,
        from: substitute(input.from, "from"),
        message: mapNumbers(input.message, "message", substitute),
      };
    case "start":
      return { ...input, persisted: inFields(input.persisted, "disk", substitute) };
    case "request":
      return { ...input, request: mapNumbers(input.request, "request", substitute) };
    case "timer":
      return input;
  }
}
