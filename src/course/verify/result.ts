// The words of every verdict: of a search, of random walks, and of a specification.
import type { Ending, MessageSetReport, Report, Waiting } from "../../engine/check/index.ts";
import { formatDuration, inWords, type Duration, type Vocabulary } from "../../protocols/core/index.ts";
import { formatCount, pluralise } from "../../text/index.ts";
import { datedLines, storyLines } from "./drawn-run.ts";
import { formatSeconds, leftToSearch, survivedWalks, walksInWords } from "./effort.ts";
import { stateLines } from "./story.ts";
import type { Counterexample } from "./counterexample.ts";

/**
 * The result of {@link verify}: its outcome, statistics, and a counterexample if a property was violated. It
 * displays itself when it is passed to `show` or is the last expression of a cell.
 */
export interface VerificationResult<V extends Vocabulary> {
  readonly outcome: Outcome;
  readonly protocol: string;
  /** The properties that were watched. */
  readonly properties: readonly string[];
  /** The bounds of the model, in words. */
  readonly bounds: readonly string[];
  readonly report: Report<V>;
  readonly seconds: number;
  readonly statesPerSecond: number;
  /** The *sometimes* properties that were never seen: the other properties may hold vacuously. */
  readonly vacuous: readonly string[];
  /** What the model contains but no run did: a request that was never submitted, a fault that never happened … */
  readonly gaps: readonly string[];
  readonly counterexample: Counterexample<V> | null;
}

/**
 * How a verification ended: all properties held, one was violated, one could not be decided, or the search reached a
 * limit first.
 */
export type Outcome =
  /** All states were explored, and no property was broken. */
  | { readonly kind: "held" }
  | { readonly kind: "violated"; readonly property: string }
  /**
   * What a step does depends on its clock, and a search does not move clocks. Either nothing was wrong, or a run breaks
   * `property` that may be impossible in real time.
   */
  | { readonly kind: "not decided"; readonly property?: string }
  /** No property is broken so far, but states are left. */
  | { readonly kind: "bound reached"; readonly bound: Exclude<Ending, "exhausted" | "violation"> };

/** The result of a search that clocks do not matter to. */
export function outcomeOf({
  ended,
  violation,
}: {
  readonly ended: Ending;
  readonly violation: { readonly property: string } | null;
}): Exclude<Outcome, { readonly kind: "not decided" }> {
  if (violation !== null) return { kind: "violated", property: violation.property };
  if (ended === "exhausted") return { kind: "held" };
  if (ended === "violation")
    throw new Error("Internal error: the search ended with a violation but did not report one.");
  return { kind: "bound reached", bound: ended };
}

/** Formats the result of a verification as plain text for a terminal. */
export function resultText<V extends Vocabulary>(verdict: VerificationResult<V>): string {
  const { counterexample } = verdict;
  return [
    headline(verdict),
    ...timeNotes(verdict),
    ...(counterexample === null
      ? []
      : [
          ...(counterexample.history.length === 0 ? [] : ["", ...counterexample.history]),
          "",
          ...storyLines(linesOf(counterexample), counterexample.lap),
          ...stateLines(counterexample.run.trace, counterexample.story, counterexample.phrases),
        ]),
    "",
    `Bounds: ${verdict.bounds.join("; ")}.`,
    ...grounds(verdict),
    ...sourceLines(verdict.report.sources),
  ].join("\n");
}

/** The story of a run; in a model with `time`, each line begins with its time. */
const linesOf = <V extends Vocabulary>({ story, clocks }: Counterexample<V>): readonly string[] =>
  clocks === undefined ? story.map(({ text }) => text) : datedLines(story);

/** Whether all properties held, but some vacuously. */
export const isVacuous = <V extends Vocabulary>({
  outcome,
  vacuous,
  gaps,
}: Pick<VerificationResult<V>, "outcome" | "vacuous" | "gaps">): boolean =>
  outcome.kind === "held" && vacuous.length + gaps.length > 0;

/** What clocks have to do with the result, a sentence each. */
export function timeNotes<V extends Vocabulary>(
  verdict: Pick<VerificationResult<V>, "outcome" | "report" | "counterexample">,
): readonly string[] {
  const { outcome, report, counterexample } = verdict;
  if ((counterexample?.clocks ?? "") !== "") return [counterexample!.clocks!];
  if (counterexample?.timing === "only with wrong clocks") return [wrongClocks];
  if (counterexample?.timing === "not in this order") return [otherOrder];
  if (outcome.kind === "not decided") return [whatHelps];
  if (outcome.kind === "held" && report.offTick !== undefined) return [offTick(report.offTick)];
  return report.readsClock && outcome.kind === "bound reached" ? clocksStoodStill : [];
}

const offTick = (lengths: readonly Duration[]): string =>
  `The verdict may depend on the tick: ${lengths.map(formatDuration).join(", ")} ${pluralise(lengths.length, "is not a multiple", "are not multiples")} of it. ` +
  "Search again with a tick that is half as long.";

const stoodStill =
  "`step` depends on its clock, `context.now`, which stays at 0 during a search, so time-dependent behaviour was not checked.";
const whatHelps =
  "To make clocks advance, give the model bounds on clock drift and message delay, such as `time: { tick: milliseconds(10), drift: 0.01 }` (docs/checker.md).";
/** Of a search or of walks without a verdict. */
export const clocksStoodStill = [stoodStill, whatHelps];
const wrongClocks =
  "With exact clocks, neither this run nor any other violates the property: a search lets timers fire in any order, whatever their durations. The violation requires clock drift or a process pause.";
const otherOrder =
  "With exact clocks, these steps cannot happen in this order. Another order may still violate the property; add `time` to the model to find out (docs/checker.md).";

/** What the result is based on, besides the bounds. */
export function grounds<V extends Vocabulary>(verdict: VerificationResult<V>): readonly string[] {
  const { properties, report } = verdict;
  return [
    `Properties: ${properties.length === 0 ? "none" : properties.join("; ")}.`,
    ...sightings(verdict),
    ...(report.waiting === undefined || report.states === 1 ? [] : [inSight(report.waiting, report.growth)]),
    ...(report.growth === null ? [] : [report.growth]),
    ...(report.warning === undefined ? [] : [report.warning]),
    ...(report.walks === undefined ? [] : walksInWords(report.walks)),
    ...(report.states === 0
      ? leftToSearch({ eventually: report.undecided?.map((name) => ({ name })) ?? [] })
      : [effort(verdict)]),
  ];
}

/** How much is left of a search that a limit has ended. */
function inSight({ states, isGrowing }: Waiting, growth: string | null): string {
  const outlook = isGrowing
    ? "the queue is still growing, so the end is not in sight"
    : `the queue has stopped growing${growth === null ? ", so the search may be nearing its end" : ""}`;
  return `${formatCount(states, "state")} found but not yet explored: ${outlook}.`;
}

/** From so many states on, a search has a speed; before, it is the time to start. */
const fewStates = 30_000;

/** The result in one sentence. */
export function headline<V extends Vocabulary>(verdict: VerificationResult<V>): string {
  const { outcome, protocol, report, properties, vacuous, gaps, counterexample } = verdict;
  const states = formatCount(report.states, "state");
  switch (outcome.kind) {
    case "held": {
      const all = report.states === 1 ? "the only reachable state" : `all ${states}`;
      if (properties.length + report.sometimes.length === 0) {
        return `Vacuous: no property of ${protocol} was checked in ${all} within these bounds.`;
      }
      const held = isVacuous({ outcome, vacuous, gaps }) ? "Held, vacuously" : "Held";
      return `${held}: ${protocol} satisfies every property in ${all} within these bounds${assuming(report)}${unlessOverlooked(report)}.`;
    }
    case "violated": {
      const steps =
        counterexample === null ? "" : ` after ${formatCount(counterexample.story.length, "step")}`;
      // The name of an *eventually* is good news: alone, it would read as the fault.
      const what =
        report.violation?.kind === "eventually" ? `"${outcome.property}" may never happen` : outcome.property;
      return `Violated: ${what}, in ${protocol}${steps}: ${counterexample?.problem ?? report.violation?.problem}${assuming(report)}.`;
    }
    case "not decided":
      return counterexample === null
        ? `Not decided: no violation in ${states} of ${protocol}, but \`step\` depends on its clock, which does not advance during a search.`
        : `Not decided: a run of ${formatCount(counterexample.story.length, "step")} violates "${counterexample.property}" in ${protocol}: ${counterexample.problem}. ` +
            "It may be impossible in real time, because `step` depends on its clock, which does not advance during a search, while timers fire in any order.";
    case "bound reached":
      if (outcome.bound === "walks ended" || report.states === 0)
        return survivedWalks(protocol, report.walks!);
      return `No violation so far in ${states} of ${protocol}, but ${whyOpen(report, outcome.bound)}.`;
  }
}

/** The premises of a verdict that were not checked exhaustively. */
const assuming = <V extends Vocabulary>({ assumptions = [] }: Report<V>): string =>
  assumptions.length === 0 ? "" : `, assuming that ${assumptions.join(", and that ")}`;

/** Fingerprints of states may coincide. */
function unlessOverlooked<V extends Vocabulary>({ omissionProbability = 0 }: Report<V>): string {
  if (omissionProbability === 0) return "";
  const oneIn = Math.floor(1 / omissionProbability).toLocaleString("en", { maximumSignificantDigits: 2 });
  return `, unless the search missed some: it ran short of memory and continued with state fingerprints. The probability of a miss is at most 1 in ${oneIn}`;
}

function whyOpen<V extends Vocabulary>({ undecided = [] }: Report<V>, bound: keyof typeof reasons): string {
  if (bound !== "runs cut off") return `the search is incomplete: ${reasons[bound]}`;
  return `the bounds cut off runs that are still waiting for ${undecided.map((name) => `"${name}"`).join(", ")}`;
}

const reasons = {
  "depth limit": "the depth limit was reached",
  "state limit": "the state limit was reached",
  "memory limit": "the memory limit was reached",
  "runs cut off": "runs are cut off by the bounds",
  "walks ended": "only random walks were taken",
  stopped: "it was stopped or ran out of time",
  unfinished: "it is still running",
} as const;

export function sightings<V extends Vocabulary>(verdict: VerificationResult<V>): readonly string[] {
  const { report, vacuous, gaps, outcome } = verdict;
  const seen = report.sometimes.filter(({ witness }) => witness !== null).map(({ name }) => name);
  return [
    ...(seen.length === 0 ? [] : [`Reached at least once: ${seen.join("; ")}.`]),
    ...(vacuous.length === 0 || "property" in outcome
      ? []
      : [`VACUOUS: expected but never reached: ${vacuous.join("; ")}.`]),
    ...gaps.map((gap) => `VACUOUS: ${gap}`),
  ];
}

export function effort<V extends Vocabulary>(
  verdict: Pick<VerificationResult<V>, "report" | "seconds" | "statesPerSecond">,
): string {
  const { report, seconds, statesPerSecond } = verdict;
  const { states, generated, depth, handlerCalls, bytes, outside, deadMessages } = report;
  const beyond = outside === 0 ? "" : `; ${formatCount(outside, "step")} not taken, out of bounds`;
  const uncounted =
    deadMessages === "kept" ? "" : " States omit messages that can no longer affect their receiver.";
  return (
    `${formatCount(states, "unique state")} of ${generated.toLocaleString("en")} generated, depth ${depth}, in ` +
    `${formatSeconds(seconds)}${states < fewStates ? "" : ` (${statesPerSecond.toLocaleString("en")} per second)`}, ` +
    `${(bytes / 2 ** 20).toFixed(1)} MB; the protocol's own code was called ${handlerCalls.toLocaleString("en")} times${beyond}.${uncounted}`
  );
}

/** The result of a search of a specification, which has no nodes to tell a story of. */
export function specificationText(
  { states, generated, depth, ended, violation }: MessageSetReport<unknown>,
  seconds: number,
): string {
  const held = "Held: every reachable state of the specification satisfies every property.";
  return [
    ...(violation === null
      ? [ended === "exhausted" ? held : "No violation so far, but a bound was reached."]
      : [
          "Violated.",
          `${violation.property}: ${violation.problem}`,
          ...storyLines(violation.script.map(inWords)),
        ]),
    `${formatCount(states, "unique state")} of ${generated.toLocaleString("en")} generated, depth ${depth}, in ${formatSeconds(seconds)}.`,
  ].join("\n");
}

export type Sources = NonNullable<Report<Vocabulary>["sources"]>;

/** Sources are counted among the first states only. */
export const sourcesTitle = "Main sources of state explosion, measured near the start of the search:";

export const factor = (times: number): string => `× ${times.toFixed(times < 10 ? 1 : 0)}`;

/** What multiplies the states, as a table for a console. */
function sourceLines(sources: Sources = []): readonly string[] {
  if (sources.length === 0) return [];
  const rows = sources.map(({ part, times }) => `  ${factor(times).padEnd(6)} ${part}`);
  return [sourcesTitle, ...rows, ...adviceOn(sources)];
}

/** How to get rid of the strongest source for which a way is known. */
export const adviceOn = (sources: Sources): readonly string[] =>
  sources.flatMap(({ advice }) => advice ?? []).slice(0, 1);
