// Formats the verdicts of searches, random walks and message-set specifications.
import type { Ending, MessageSetReport, Report, Waiting } from "../../engine/check/index.ts";
import { formatData, milliseconds, type Duration, type ProtocolTypes } from "../../protocols/core/index.ts";
import { formatCount, pluralise } from "../../text/index.ts";
import { datedLines, storyLines } from "./drawn-run.ts";
import { formatSeconds, leftToSearch, survivedWalks, walksInWords } from "./effort.ts";
import { runLines, statesIn } from "./story.ts";
import type { Counterexample } from "./counterexample.ts";

/**
 * The result of {@link verify}: its outcome, statistics, and a counterexample if a property was violated. It
 * displays itself when it is passed to `show` or is the last expression of a cell.
 */
export interface VerificationResult<V extends ProtocolTypes> {
  readonly outcome: Outcome;
  readonly protocol: string;
  /** The names of the properties that were checked. */
  readonly properties: readonly string[];
  /** The bounds of the model, in words. */
  readonly bounds: readonly string[];
  readonly report: Report<V>;
  readonly seconds: number;
  readonly statesPerSecond: number;
  /** The `sometimes` properties without a witness, unless a limit ended the search. If there are any, the other properties may hold vacuously. */
  readonly vacuous: readonly string[];
  /** The parts of the model that no run exercised, such as a request that was never submitted. */
  readonly gaps: readonly string[];
  readonly counterexample: Counterexample<V> | null;
}

/**
 * How a verification ended: all properties held, one was violated, one could not be decided, or the search reached a
 * limit first.
 */
export type Outcome =
  /** All states were explored, and no property was violated. */
  | { readonly kind: "held" }
  | { readonly kind: "violated"; readonly property: string }
  /**
   * A step reads its clock, but clocks advance only in a model with `time`. Either no violation was found, or `property` is
   * violated by a run that may be impossible in real time.
   */
  | { readonly kind: "not decided"; readonly property?: string }
  /** There is no violation so far, but some states are unexplored. */
  | { readonly kind: "bound reached"; readonly bound: Exclude<Ending, "exhausted" | "violation"> };

/** The outcome of a search, ignoring any dependence on clocks. */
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
export function resultText<V extends ProtocolTypes>(verdict: VerificationResult<V>): string {
  const { counterexample } = verdict;
  return [
    headline(verdict),
    ...timeNotes(verdict),
    ...(counterexample === null
      ? []
      : [
          ...(counterexample.history.length === 0 ? [] : ["", ...counterexample.history]),
          "",
          ...runLines(
            linesOf(counterexample),
            statesIn(counterexample.run.trace, counterexample.story, counterexample.phrases),
            counterexample.lap,
          ),
        ]),
    "",
    `Bounds: ${verdict.bounds.join("; ")}.`,
    ...evidenceLines(verdict),
    ...sourceLines(verdict.report.sources),
  ].join("\n");
}

/** The narration of a counterexample, with timestamps if the model has `time`. */
const linesOf = <V extends ProtocolTypes>({ story, clocks }: Counterexample<V>): readonly string[] =>
  clocks === undefined ? story.map(({ text }) => text) : datedLines(story);

/** Whether all properties held, but some vacuously. */
export const isVacuous = <V extends ProtocolTypes>({
  outcome,
  vacuous,
  gaps,
}: Pick<VerificationResult<V>, "outcome" | "vacuous" | "gaps">): boolean =>
  outcome.kind === "held" && vacuous.length + gaps.length > 0;

/** Caveats about clocks that apply to the result, one sentence each. */
export function timeNotes<V extends ProtocolTypes>(
  verdict: Pick<VerificationResult<V>, "outcome" | "report" | "counterexample">,
): readonly string[] {
  const { outcome, report, counterexample } = verdict;
  if ((counterexample?.clocks ?? "") !== "") return [counterexample!.clocks!];
  if (counterexample?.timing === "only with wrong clocks") return [wrongClocks];
  if (counterexample?.timing === "not in this order") return [otherOrder];
  if (outcome.kind === "not decided") return [timeAdvice];
  if (outcome.kind === "held" && report.offTick !== undefined) return [offTick(report.offTick)];
  return report.readsClock && outcome.kind === "bound reached" ? frozenClockNotes : [];
}

/** The lengths are not rounded, because one that misses a multiple by a microsecond would look like a multiple. */
const offTick = (lengths: readonly Duration[]): string =>
  `The verdict may depend on the tick: ${lengths.map((length) => `${length / milliseconds(1)} ms`).join(", ")} ${pluralise(lengths.length, "is not a multiple", "are not multiples")} of it. ` +
  "Search again with a tick that is half as long.";

const frozenClockWarning =
  "The protocol depends on its clock (`this.now` or `context.now`), which stays at 0 during a search, so time-dependent behaviour was not checked.";
const timeAdvice =
  "To make clocks advance, give the model bounds on clock drift and message delay, such as `time: { tick: milliseconds(10), drift: 0.01 }` (docs/modelling.md).";
/** The caveats for an incomplete search or for walks in which a step read its clock. */
export const frozenClockNotes = [frozenClockWarning, timeAdvice];
const wrongClocks =
  "With exact clocks, neither this run nor any other violates the property: a search lets timers fire in any order, whatever their durations. The violation requires clock drift or a process pause.";
const otherOrder =
  "With exact clocks, these steps cannot happen in this order. Another order may still violate the property; add `time` to the model to find out (docs/modelling.md).";

/** The evidence for a result besides its bounds: the properties, witnesses and search statistics. */
export function evidenceLines<V extends ProtocolTypes>(verdict: VerificationResult<V>): readonly string[] {
  const { properties, report } = verdict;
  return [
    `Properties: ${properties.length === 0 ? "none" : properties.join("; ")}.`,
    ...witnessLines(verdict),
    ...(report.waiting === undefined || report.states === 1
      ? []
      : [describeFrontier(report.waiting, report.growth)]),
    ...(report.growth === null ? [] : [report.growth]),
    ...(report.warning === undefined ? [] : [report.warning]),
    ...(report.reducedStates === undefined || report.violation !== null
      ? []
      : [`The reduced search had not finished either, after ${formatCount(report.reducedStates, "state")}.`]),
    // Like the sources of state explosion, these matter only if the search was large or incomplete.
    ...(report.sources === undefined || report.violation !== null ? [] : (report.notes ?? [])),
    ...(report.search === "reduced" && report.violation !== null ? [foundByReducedSearch] : []),
    ...(report.walks === undefined ? [] : walksInWords(report.walks)),
    ...(report.states === 0
      ? leftToSearch({ eventually: report.undecided?.map((name) => ({ name })) ?? [] })
      : [effort(verdict)]),
  ];
}

const foundByReducedSearch =
  "Found by the reduced search, then replayed on the model's own network and shortened; there may be a shorter counterexample.";

/** Describes the frontier of a search that a limit has stopped. */
function describeFrontier({ states, isGrowing }: Waiting, growth: string | null): string {
  const outlook = isGrowing
    ? "the queue is still growing, so the end is not in sight"
    : `the queue has stopped growing${growth === null ? ", so the search may be nearing its end" : ""}`;
  return `${formatCount(states, "state")} found but not yet explored: ${outlook}.`;
}

/** Below this many states, start-up time dominates, so no rate is reported. */
const minStatesForRate = 30_000;

export const statesOf = <V extends ProtocolTypes>({ states, search }: Report<V>): string =>
  formatCount(states, search === "reduced" ? "reduced state" : "state");

/** The result in one sentence. */
export function headline<V extends ProtocolTypes>(verdict: VerificationResult<V>): string {
  const { outcome, protocol, report, properties, vacuous, gaps, counterexample } = verdict;
  const states = statesOf(report);
  switch (outcome.kind) {
    case "held": {
      const all =
        report.states === 1 && report.search === undefined ? "the only reachable state" : `all ${states}`;
      if (properties.length + report.sometimes.length === 0) {
        return `Vacuous: no property of ${protocol} was checked in ${all} within these bounds.`;
      }
      const held = isVacuous({ outcome, vacuous, gaps }) ? "Held, vacuously" : "Held";
      return `${held}: ${protocol} satisfies every property in ${all} within these bounds${assuming(report)}${omissionCaveat(report)}.`;
    }
    case "violated": {
      const steps =
        counterexample === null ? "" : ` after ${formatCount(counterexample.story.length, "step")}`;
      // An `eventually` property is named after the desired outcome. "Violated: a value is chosen" would read as if that outcome
      // were the fault.
      const what =
        report.violation?.kind === "eventually" ? `"${outcome.property}" may never happen` : outcome.property;
      return `Violated: ${what}, in ${protocol}${steps}: ${counterexample?.problem ?? report.violation?.problem}${assuming(report)}.`;
    }
    case "not decided":
      return counterexample === null
        ? `Not decided: no violation in ${states} of ${protocol}, but the protocol depends on its clock, which does not advance during a search.`
        : `Not decided: a run of ${formatCount(counterexample.story.length, "step")} violates "${counterexample.property}" in ${protocol}: ${counterexample.problem}. ` +
            "It may be impossible in real time, because the protocol depends on its clock, which does not advance during a search, while timers fire in any order.";
    case "bound reached":
      if (outcome.bound === "walks ended" || report.states === 0)
        return survivedWalks(protocol, report.walks!);
      return `No violation so far in ${states} of ${protocol}, but ${whyIncomplete(report, outcome.bound)}.`;
  }
}

/** The premises of a verdict that were not checked exhaustively. */
export const assuming = <V extends ProtocolTypes>({ assumptions = [] }: Report<V>): string =>
  assumptions.length === 0 ? "" : `, assuming that ${assumptions.join(", and that ")}`;

/** The caveat for hash compaction, in which fingerprints may collide. */
function omissionCaveat<V extends ProtocolTypes>({ omissionProbability = 0 }: Report<V>): string {
  if (omissionProbability === 0) return "";
  const oneIn = Math.floor(1 / omissionProbability).toLocaleString("en", { maximumSignificantDigits: 2 });
  return `, unless the search missed some: it ran short of memory and continued with state fingerprints. The probability of a miss is at most 1 in ${oneIn}`;
}

function whyIncomplete<V extends ProtocolTypes>(
  { undecided = [] }: Report<V>,
  bound: keyof typeof stopReasons,
): string {
  if (bound !== "runs cut off") return `the search is incomplete: ${stopReasons[bound]}`;
  return `the bounds cut off runs that are still waiting for ${undecided.map((name) => `"${name}"`).join(", ")}`;
}

const stopReasons = {
  "depth limit": "the depth limit was reached",
  "state limit": "the state limit was reached",
  "memory limit": "the memory limit was reached",
  "runs cut off": "runs are cut off by the bounds",
  "walks ended": "only random walks were taken",
  stopped: "it was stopped or ran out of time",
  unfinished: "it is still running",
} as const;

export function witnessLines<V extends ProtocolTypes>(verdict: VerificationResult<V>): readonly string[] {
  const { report, vacuous, gaps, outcome } = verdict;
  const seen = report.sometimes.filter(({ witness }) => witness !== null).map(({ name }) => name);
  const unseen = report.sometimes.filter(({ witness }) => witness === null).map(({ name }) => name);
  const lack = vacuous.length === 0 ? "Not reached so far" : "VACUOUS: expected but never reached";
  return [
    ...(seen.length === 0 ? [] : [`Reached at least once: ${seen.join("; ")}.`]),
    ...(unseen.length === 0 || "property" in outcome ? [] : [`${lack}: ${unseen.join("; ")}.`]),
    ...gaps.map((gap) => `VACUOUS: ${gap}`),
  ];
}

export function effort<V extends ProtocolTypes>(
  verdict: Pick<VerificationResult<V>, "report" | "seconds" | "statesPerSecond">,
): string {
  const { report, seconds, statesPerSecond } = verdict;
  const { states, generated, depth, handlerCalls, bytes, outside, deadMessages } = report;
  const beyond = outside === 0 ? "" : `; ${formatCount(outside, "step")} not taken, out of bounds`;
  const isReduced = report.search === "reduced";
  const uncounted = isReduced
    ? " A reduced state holds a set of possible states for each node, and stands for all their combinations."
    : deadMessages === "kept"
      ? ""
      : " States omit messages that can no longer affect their receiver.";
  return (
    `${isReduced ? "Reduced" : "Exact"} search: ${formatCount(states, "unique state")} of ${generated.toLocaleString("en")} generated, depth ${depth}, in ` +
    `${formatSeconds(seconds)}${states < minStatesForRate ? "" : ` (${statesPerSecond.toLocaleString("en")} per second)`}, ` +
    `${(bytes / 2 ** 20).toFixed(1)} MB; the protocol's own code was called ${handlerCalls.toLocaleString("en")} times${beyond}.${uncounted}`
  );
}

/** Formats the result for a message-set specification, which has no nodes and so no narration. */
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
          ...storyLines(violation.script.map(formatData)),
        ]),
    `${formatCount(states, "unique state")} of ${generated.toLocaleString("en")} generated, depth ${depth}, in ${formatSeconds(seconds)}.`,
  ].join("\n");
}

export type Sources = NonNullable<Report<ProtocolTypes>["sources"]>;

/** The heading of the table of sources. It says "near the start" because only the first states of a search are measured. */
export const sourcesTitle = "Main sources of state explosion, measured near the start of the search:";

export const factor = (times: number): string => `× ${times.toFixed(times < 10 ? 1 : 0)}`;

/** The sources of state explosion, as a table for a terminal. */
function sourceLines(sources: Sources = []): readonly string[] {
  if (sources.length === 0) return [];
  const rows = sources.map(({ part, times }) => `  ${factor(times).padEnd(6)} ${part}`);
  return [sourcesTitle, ...rows, ...adviceOn(sources)];
}

/** The advice for the largest source of state explosion that comes with advice; empty if none does. */
export const adviceOn = (sources: Sources): readonly string[] =>
  sources.flatMap(({ advice }) => advice ?? []).slice(0, 1);
