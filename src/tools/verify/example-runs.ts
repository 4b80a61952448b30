import {
  apply,
  initialOutcome,
  namesOf,
  typicalRuns,
  type Model,
  type Outcome,
  type Sometimes,
  type StepCount,
  type SystemState,
  checkpoint,
} from "../../engine/check/index.ts";
import {
  formatData,
  isStartCrash,
  type Name,
  type NodeId,
  type Phrasebook,
  type Property,
  type Script,
  type StepSeen,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { shortened, withDisplay, runsStyle } from "../../figures/index.ts";
import { escapeXml, formatCount } from "../../text/index.ts";
import { explainingFaults } from "./faulty-run.ts";
import { sentenceFor } from "./story.ts";
import { storyLines, timeOf } from "./drawn-run.ts";
import { judgesCalls, type JudgedCalls } from "../../protocols/properties/index.ts";

/** The options of `exampleRuns`. */
export interface ExampleOptions<V extends ProtocolTypes> {
  /** The number of runs; 5 by default. */
  readonly runs?: number;
  readonly seed?: number;
  readonly phrases?: Partial<Phrasebook<V>>;
}

/** Runs to read, and how often each kind of step was taken. It displays itself in a notebook. */
export interface ExampleRuns {
  readonly protocol: string;
  readonly runs: readonly ToldRun[];
  readonly sample: number;
  readonly steps: readonly StepCount[];
}

/**
 * Returns a few typical runs of a model. Read them to confirm that the model does what you intended before you trust
 * its verdict.
 *
 * @throws RangeError if the model is invalid.
 */
export function exampleRuns<V extends ProtocolTypes>(
  model: Model<V>,
  { runs: count = 5, seed = 1, phrases }: ExampleOptions<V> = {},
): ExampleRuns {
  const { scripts, sample, steps } = explainingFaults(model, () => typicalRuns(model, count, seed));
  const runs = scripts.map((script) => narrateRun(model, script, phrases));
  const examples: ExampleRuns = { protocol: model.protocol.name, runs, sample, steps };
  return withDisplay(examples, () => ({
    "text/html": runsHtml(examples),
    "text/plain": exampleText(examples),
  }));
}

export function exampleText(examples: ExampleRuns): string {
  const narrated = examples.runs.flatMap(({ steps, end }, nth) => [
    `Run ${nth + 1} of ${examples.runs.length}`,
    "",
    ...storyLines(steps.map(({ text }) => text)).flatMap((line, index) => [
      line,
      ...steps[index]!.notes.map((note) => `      · ${note}`),
    ]),
    "",
    "At the end:",
    ...end.map((line) => `  ${line}`),
    "",
  ]);
  return [...narrated, ...countLines(examples)].join("\n");
}

function countLines({ protocol, sample, steps }: ExampleRuns): readonly string[] {
  const taken = steps.filter(({ runs }) => runs > 0);
  const never = steps.filter(({ runs }) => runs === 0).map(({ kind }) => kind);
  return [
    `How many of ${sample} random runs of ${protocol} took each step:`,
    ...taken.map(({ kind, runs }) => `  ${String(runs).padStart(String(sample).length)}  ${kind}`),
    ...(never.length === 0 ? [] : [`Never taken: ${never.join(", ")}.`]),
  ];
}

/** A narrated run, with the status of each property after every step. */
export interface ToldRun {
  /** The status of each property before the first step. */
  readonly beginning: readonly PropertyStatus[];
  readonly steps: readonly ToldStep[];
  /** The final status of each property with its reason, one line each. */
  readonly end: readonly string[];
}

/** One narrated step of an example run. */
export interface ToldStep {
  readonly text: string;
  /** A note for each property whose `memory` changed, and for each `sometimes` property that holds for the first time. */
  readonly notes: readonly string[];
  /** The `sometimes` properties that this step is the first to satisfy. */
  readonly firstSeen: readonly string[];
  /** The status of each property after the step. */
  readonly truths: readonly PropertyStatus[];
}

function narrateRun<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  phrases?: Partial<Phrasebook<V>>,
): ToldRun {
  const { properties = [] } = model;
  const names = namesOf(model);
  const name = (node: NodeId): string => names[node] ?? `node ${node}`;
  const seen: StepSeen<V>[] = [];
  const unseen = new Set(model.sometimes);
  let before: Outcome<V> = initialOutcome(model);
  let obligations = obligationsIn(model, before.state, []);
  const beginning = propertyStatuses(model, before.state, obligations, seen, name);
  const steps: ToldStep[] = [];
  for (const action of script) {
    if (before.broken !== null) break; // A run ends at its first violation.
    checkpoint();
    const after = apply(model, before.state, action);
    const step = steps.length + 1;
    seen.push(...after.seen.map(({ node, event }) => ({ step, node, event })));
    obligations = obligationsIn(model, after.state, isStartCrash(action) ? [] : obligations);
    const truths = propertyStatuses(model, after.state, obligations, seen, name);
    const learned = properties.flatMap(({ history }, nth) => {
      const hasChanged = after.state.memories[nth] !== before.state.memories[nth];
      return hasChanged && history === undefined ? [formatStatus(truths[nth]!)] : [];
    });
    const date = action.at === undefined ? "" : `${timeOf(action.at)}: `;
    const text = date + sentenceFor(model, action, after, phrases);
    before = after;
    const firstSeen = [...unseen]
      .filter((one) => satisfies(after, one) && unseen.delete(one))
      .map((one) => one.name);
    const notes = [...learned, ...firstSeen.map((one) => `reached for the first time: ${one}`)];
    steps.push({ text, notes, firstSeen, truths });
  }
  const end = (steps.at(-1)?.truths ?? beginning).flatMap((status, nth) => [
    formatStatus(status),
    ...(properties[nth]?.history?.(seen, name) ?? []).map((line) => `  ${line}`),
  ]);
  // Invariants are not listed above, so a violated one, which ends the run, needs a line of its own.
  const { broken } = before;
  const isReported = broken === null || properties.some((property) => property.name === broken.property);
  return {
    beginning,
    steps,
    end: isReported ? end : [...end, `${broken.property}: false, because ${broken.problem}`],
  };
}

const satisfies = <V extends ProtocolTypes>({ state, seen }: Outcome<V>, one: Sometimes<V>): boolean =>
  "event" in one ? seen.some(({ node, event }) => one.event(node, event)) : one.state(state);

function formatStatus({ name, verdict, why }: PropertyStatus): string {
  if (verdict === "open") return `${name}: ${why}`;
  if (verdict === "false") return `${name}: false, because ${why}`;
  return why === "" ? `${name}: true` : `${name}: true; ${why}`;
}

/** The status of a property in one state, with the reason. */
export interface PropertyStatus {
  readonly name: string;
  /** `open` means that a liveness obligation is pending. */
  readonly verdict: "true" | "false" | "open";
  /** Empty if the property explains itself in its `history`. */
  readonly why: string;
}

const maxMemoryLength = 100; // In characters of a property's formatted memory.

/** The status of a liveness obligation: not yet triggered by `whenever`, pending, or fulfilled. */
type Obligation = "not begun" | "open" | "over";

const obligationStatus: Readonly<Record<Obligation, Omit<PropertyStatus, "name">>> = {
  "not begun": { verdict: "true", why: "it has not been triggered yet" },
  open: { verdict: "open", why: "not yet" },
  over: { verdict: "true", why: "it has happened" },
};

/**
 * The status of each `eventually` property.
 * @param before the statuses one step earlier.
 */
function obligationsIn<V extends ProtocolTypes>(
  { eventually = [] }: Model<V>,
  state: SystemState<V>,
  before: readonly Obligation[],
): readonly Obligation[] {
  return eventually.map(({ holds, whenever }, nth) => {
    if (holds(state)) return "over";
    return whenever === undefined || whenever(state) ? "open" : (before[nth] ?? "not begun");
  });
}

/**
 * The status of every property in this state.
 * @param run the observations that led to it.
 */
function propertyStatuses<V extends ProtocolTypes>(
  { properties = [], eventually = [] }: Model<V>,
  state: SystemState<V>,
  obligations: readonly Obligation[],
  run: readonly StepSeen<V>[],
  name: Name,
): readonly PropertyStatus[] {
  return [
    ...properties.map((property, nth): PropertyStatus => {
      const memory = state.memories[nth];
      const problem = property.violation(memory);
      if (problem !== null) return { name: property.name, verdict: "false", why: problem };
      return { name: property.name, verdict: "true", why: reason(property, memory, run, name) };
    }),
    ...eventually.map((one, nth): PropertyStatus => ({
      name: one.name,
      ...obligationStatus[obligations[nth]!],
    })),
  ];
}

function reason<V extends ProtocolTypes>(
  property: Property<V>,
  memory: unknown,
  run: readonly StepSeen<V>[],
  name: Name,
): string {
  if (judgesCalls(property)) return explanation(property.judged(run, name));
  return property.history === undefined
    ? `its memory is ${shortened(formatData(memory), maxMemoryLength)}`
    : "";
}

function explanation({ calls, verdict, nameOf, describe }: JudgedCalls): string {
  const answered = calls.filter(({ returnedAt }) => returnedAt !== null).length;
  if (verdict.kind !== "linearizable" || answered === 0) return "no call has been answered";
  const order = verdict.order.map(({ call }) => {
    const { client, operation, ...rest } = calls[call]!;
    return `${nameOf(client)}'s ${describe(operation, rest.returnedAt === null ? null : rest)}`;
  });
  return `a valid linearization is: ${order.join(", ")}`;
}

/** Renders each run as a table with a row for each step and a column for each property. */
export function runsHtml({ runs, sample, steps }: ExampleRuns): string {
  const narrated = runs.map((run, nth) => {
    const isOpen = nth === 0 ? " open" : "";
    const { length } = run.steps;
    const summary = `Run ${nth + 1} of ${runs.length}, ${formatCount(length, "step")}`;
    return `<details${isOpen}><summary>${summary}</summary>${runTable(run)}</details>`;
  });
  return `<div class="paxoslab-runs"><style>${runsStyle}</style>${narrated.join("")}${countTable(steps, sample)}</div>`;
}

function runTable({ beginning, steps }: ToldRun): string {
  const rows = [
    { number: "", text: "Initial state.", firstSeen: [], truths: beginning },
    ...steps.map((step, index) => ({ number: `${index + 1}`, ...step })),
  ];
  const names = beginning.map(({ name }) => `<th scope="col">${escapeXml(name)}</th>`).join("");
  const body = rows.map(({ number, text, firstSeen, truths }, row) => {
    const additions = firstSeen.map((name) => `<br><em>Reached for the first time: ${escapeXml(name)}.</em>`);
    const cells = truths.map((status, column) => {
      const same = (other: number): boolean => isSame(rows[other]?.truths[column], status);
      if (same(row - 1)) return "";
      let end = row + 1;
      while (same(end)) end++;
      return statusCell(status, end - row);
    });
    return `<tr><td>${number}</td><td>${escapeXml(text)}${additions.join("")}</td>${cells.join("")}</tr>`;
  });
  return (
    `<div class="wide"><table><thead><tr><th></th><th scope="col">What happens</th>${names}</tr></thead>` +
    `<tbody>${body.join("")}</tbody></table></div>`
  );
}

const isSame = (one: PropertyStatus | undefined, other: PropertyStatus): boolean =>
  one?.verdict === other.verdict && one.why === other.why;

const signs = { true: "✓ true", false: "✗ false", open: "… open" } as const;

/** A table cell that spans all consecutive steps with the same status. */
const statusCell = ({ name, verdict, why }: PropertyStatus, rows: number): string =>
  `<td rowspan="${rows}" class="${verdict}"><span class="property">${escapeXml(name)}: </span><strong>${signs[verdict]}</strong>${why === "" ? "" : `: ${escapeXml(why)}`}</td>`;

function countTable(steps: ExampleRuns["steps"], sample: number): string {
  const rows = steps.map(({ kind, runs }) => {
    const bar = `<span class="bar" style="width:${((6 * runs) / sample).toFixed(1)}em"></span>`;
    const often = runs === 0 ? "<strong>never</strong>" : `${runs}`;
    return `<tr><td>${bar}</td><td>${often}</td><td>${escapeXml(kind)}</td></tr>`;
  });
  return `<table class="counts"><caption>How many of ${sample} random runs took each step</caption>${rows.join("")}</table>`;
}
