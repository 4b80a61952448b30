// Describes the coverage of a verification: the model's bounds, the search's progress, and what random runs do and do
// not show.
import { type Model, type Report, type Waiting, type WalkEffort, namesOf } from "../../engine/check/index.ts";
import {
  type ProtocolTypes,
  formatDuration,
  type Time,
  constraintOf,
  mayCrash,
  type TimeBounds,
} from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";

/** How far a running search has got. */
export interface Progress {
  readonly states: number;
  /** The states of the reduced search, while it runs beside the exact one. */
  readonly reducedStates?: number;
  readonly depth: number;
  readonly waiting?: Waiting;
  /** A warning about an unbounded field, if the search may never end. */
  readonly growth?: string;
  /** A limit that the search cannot honour, in a sentence. Reported once, before the search starts. */
  readonly warning?: string;
  readonly seconds: number;
  readonly statesPerSecond: number;
  readonly bytes: number;
}

export function progressInWords(progress: Progress): string {
  const { states, reducedStates, depth, waiting, statesPerSecond, bytes, seconds } = progress;
  const number = (count: number): string => Math.round(count).toLocaleString("en");
  return (
    `${number(states)} states, depth ${depth}, ` +
    (waiting === undefined
      ? ""
      : `${number(waiting.states)} queued (${waiting.isGrowing ? "growing" : "not growing"}), `) +
    `${number(statesPerSecond)} per second, ` +
    (reducedStates === undefined ? "" : `${number(reducedStates)} reduced states, `) +
    `${number(bytes / 2 ** 20)} MB, ${formatSeconds(seconds)}`
  );
}

export function formatSeconds(seconds: number): string {
  return seconds < 1 ? `${Math.round(seconds * 1000)} ms` : `${seconds.toFixed(1)} s`;
}

export const survivedWalks = (protocol: string, { walks }: WalkEffort): string =>
  `No violation in ${formatCount(walks, "random walk")} through the states of ${protocol}. This is evidence, not proof.`;

type Named = readonly { readonly name: string }[];
type AskedOfEndlessRuns = Pick<Model<ProtocolTypes>, "eventually"> | { readonly eventually: Named };

/**
 * Lists the properties that random runs cannot check, such as liveness in infinite runs.
 *
 * @param untested the model's invariants. Pass them for randomised fault runs, which cannot evaluate invariants.
 */
export function leftToSearch(model: AskedOfEndlessRuns, untested?: Named): readonly string[];
export function leftToSearch(model: AskedOfEndlessRuns): readonly string[];
export function leftToSearch({ eventually = [] }: AskedOfEndlessRuns, invariants?: Named): readonly string[] {
  // A caller that writes `models.map(leftToSearch)` passes an index as the second argument, which must be ignored.
  const untested: Named = Array.isArray(invariants) ? invariants : [];
  const names = (list: Named): string => list.map(({ name }) => `"${name}"`).join(", ");
  return [
    ...(eventually.length === 0
      ? []
      : [
          `Only an exhaustive search covers infinite runs, so these liveness properties were not fully checked: ${names(eventually)}.`,
        ]),
    ...(untested.length === 0
      ? []
      : [
          `Randomised fault runs cannot evaluate the global state, so these invariants were not checked: ${names(untested)}.`,
        ]),
  ];
}

/** Summarises the results of random walks, one sentence per entry. */
export function walksInWords({ walks, steps, sometimes, found, isBranching }: WalkEffort): readonly string[] {
  if (isBranching === true)
    return [
      found === null
        ? `The branching search and random walks tried ${formatCount(walks, "run")} as well.`
        : "Found by the branching search, and then shortened; there may be a shorter counterexample.",
    ];
  return [
    found === null
      ? `Random walks: ${formatCount(walks, "walk")} of ${formatCount(Math.round(steps / Math.max(1, walks)), "step")} on average.`
      : "Found by a random walk, and then shortened; there may be a shorter counterexample. " +
        `To reproduce it: --walk --seed ${found.seed}.`,
    ...(found === null ? timesSeen(sometimes.map(({ name, walks: runs }) => [name, runs])) : []),
  ];
}

/** Reports in how many random runs each `sometimes` property held. */
export const timesSeen = (counts: readonly (readonly [name: string, runs: number])[]): readonly string[] =>
  counts.length === 0
    ? []
    : [
        `Runs in which each \`sometimes\` property held: ${counts.map(([name, runs]) => `${name}, ${runs.toLocaleString("en")}`).join("; ")}.`,
      ];

interface RandomRuns {
  readonly properties: readonly unknown[];
  /** The names of the `sometimes` properties that never held. */
  readonly unseen: readonly string[];
  /** A sentence for each property that had nothing to check. */
  readonly gaps: readonly string[];
  /** The total number of steps in all runs, not counting node starts. */
  readonly steps: number;
  /** The timers that were set but never fired. */
  readonly silent?: readonly string[];
}

/** The reasons why random runs without a violation may be weak evidence, one sentence each. */
export const weakEvidenceNotes = ({ properties, unseen, gaps, steps, silent = [] }: RandomRuns): string[] => [
  ...(properties.length === 0 ? ["Nothing was checked: the model has no `properties`."] : []),
  ...(steps === 0 ? ["No step was ever taken: there are no requests, timers or messages."] : []),
  ...(silent.length === 0
    ? []
    : [
        `Every run ended before these timers fired: ${silent.map((timer) => `“${timer}”`).join(", ")}. ` +
          "Use shorter timeouts to test what follows.",
      ]),
  ...(unseen.length === 0 ? [] : [`Expected but never reached: ${unseen.join("; ")}.`]),
  ...gaps,
];

/** Describes the bounds of a model as a list of phrases. A verdict applies only within them. */
export function describeBounds<V extends ProtocolTypes>(
  model: Model<V>,
  { until, readsMessages }: Pick<Report<V>, "until" | "readsMessages"> = {},
): readonly string[] {
  const { requests = [], timers = "any moment", crashes, within, symmetry } = model;
  const isFair = (model.eventually?.length ?? 0) > 0;
  const exchanged = symmetry?.nodes.map((node) => namesOf(model)[node]) ?? [];
  return [
    formatCount(namesOf(model).length, "node"),
    ...(model.startAfter
      ? [`every run begins with the ${formatCount(model.startAfter.length, "step")} of \`startAfter\``]
      : []),
    ...(requests.length === 0
      ? []
      : [`${formatCount(requests.length, "request")}, each at any moment${isFair ? "" : " or never"}`]),
    ...networkBounds(model, readsMessages === true),
    model.time === undefined || timers === "off" ? timerBounds[timers] : "timers fire when they are due",
    ...(model.time === undefined ? [] : timeBounds(model.time, until)),
    ...crashBounds(crashes, namesOf(model)),
    ...(couldMissRequest(model) ? ["no request is lost in a crash"] : []),
    ...((model.stepInvariants?.length ?? 0) > 0 && (crashes?.most ?? 0) > 0
      ? ["step invariants do not compare the state before a crash with the state after it"]
      : []),
    ...(within === undefined ? [] : [within.name]),
    ...(model.constraint === undefined
      ? []
      : [`runs are cut off outside the constraint: ${constraintOf(model)!.name}`]),
    ...fairnessOf(model),
    ...(symmetry === undefined
      ? []
      : [`states that differ only by a permutation of ${exchanged.join(", ")} count as one`]),
  ];
}

const timerBounds = {
  "any moment": "timers may fire at any moment",
  "when quiet": "timers fire only when no message is in flight",
  off: "timers never fire",
} as const;

/**
 * Describes the timing assumptions.
 * @param until the time at which runs end.
 */
function timeBounds({ tick, drift = 0, delay = {}, pause = 0 }: TimeBounds, until?: Time): readonly string[] {
  const { min, max } = delay;
  return [
    `a message takes ${min === undefined ? "an arbitrarily short time" : `at least ${formatDuration(min)}`}${max === undefined ? "" : `, and at most ${formatDuration(max)}`}`,
    drift === 0
      ? "all clocks run at the same speed"
      : `all clocks are exact, or each is ${Number((drift * 100).toPrecision(3))} % slow or fast`,
    pause === 0 ? "no process pauses" : `a process may pause for up to ${formatDuration(pause)}`,
    `time advances in steps of ${formatDuration(tick)}`,
    ...(until === undefined ? [] : [`runs end after ${formatDuration(until)}`]),
  ];
}

/** Describes the fairness assumptions of a model with `eventually` properties. */
function fairnessOf<V extends ProtocolTypes>(model: Model<V>): readonly string[] {
  const { eventually = [], timers, crashes, fairness } = model;
  if (eventually.length === 0) return [];
  const restart =
    crashes?.restart === "sooner or later" ? "and nodes restart" : "but a node may stay down forever";
  return [
    `fair runs: messages that keep being sent arrive, ${timers === "off" ? "" : "timers fire, "}requests are made${(crashes?.most ?? 0) > 0 && crashes?.permanent !== true ? `, ${restart}` : ""}${fairness === undefined ? "" : "; actions that the model's `fairness` exempts may never happen"}`,
  ];
}

/** A late message stands in for a lost one, unless it blocks something, has to arrive, or is seen by a predicate. */
function networkBounds<V extends ProtocolTypes>(model: Model<V>, readsMessages: boolean): readonly string[] {
  const { network = { kind: "unordered" }, timers, time, eventually = [] } = model;
  const holdsTimeBack = timers === "when quiet" || time?.delay?.max !== undefined;
  if (network.kind === "set") {
    return holdsTimeBack
      ? ["messages may arrive in any order and any number of times", "no message is lost"]
      : ["messages may arrive in any order, any number of times, or never"];
  }
  const { kind, loss = 0, duplication = 0 } = network;
  const lossMatters = holdsTimeBack || kind === "fifo" || eventually.length > 0 || readsMessages;
  return [
    kind === "fifo" ? "each link delivers messages in order" : "messages may be reordered",
    ...(loss > 0 ? [`${atMost(loss)} lost`] : lossMatters ? ["no message is lost"] : []),
    duplication === 0 ? "no message arrives twice" : `${atMost(duplication)} delivered twice`,
  ];
}

/**
 * A crash before the first effect of a step counts as one before the step, which leaves a request still to be made. That covers
 * its loss, unless a later request or a liveness property waits for it.
 */
function couldMissRequest<V extends ProtocolTypes>(model: Model<V>): boolean {
  const { requests = [], requestOrder = "any", crashes, eventually = [] } = model;
  const atRisk = requests
    .map(({ node }) => node)
    .filter((node) => (crashes?.most ?? 0) > 0 && mayCrash(model, node));
  if (eventually.length > 0) return atRisk.length > 0;
  return requestOrder !== "any" && new Set(atRisk).size < atRisk.length;
}

function crashBounds(crashes: Model<ProtocolTypes>["crashes"], names: readonly string[]): readonly string[] {
  if (crashes === undefined || crashes.most === 0) return ["no crashes"];
  const { most, disk = "kept", strikes = "within steps" } = crashes;
  const where = strikes === "within steps" ? "also in the middle of a step" : "between steps";
  const disks = disk === "kept" ? "every disk survives" : "a disk may be lost";
  const fate = crashes.permanent === true ? "a crashed node never restarts" : disks;
  const nodeNames =
    crashes.nodes === undefined ? "" : ` of ${crashes.nodes.map((node) => names[node]).join(" or ")}`;
  return [`at most ${formatCount(most, "crash", "crashes")}${nodeNames}, ${where}; ${fate}`];
}

const atMost = (max: number): string => (max === Infinity ? "any number" : `at most ${max}`);
