// Displays a search in a notebook: a progress line, followed by the verdict as HTML.
import { ModelFault, StepFault, type Model, unlessInterrupted } from "../../engine/check/index.ts";
import type { Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";
import type { JudgedCalls } from "../../protocols/properties/index.ts";
import {
  findHost,
  historyTimeline,
  spaceTimeHtml,
  type MimeBundle,
  type Playback,
  verdictStyle,
} from "../../figures/index.ts";
import { escapeXml } from "../../text/index.ts";
import type { Counterexample } from "./counterexample.ts";
import { followUpSeconds, stopCondition } from "./deadline.ts";
import { withModelTimeLimit } from "./step-watchdog.ts";
import { TimeLimitError } from "./time-limit.ts";
import { drawnRun, type RunToDraw } from "./drawn-run.ts";
import { progressInWords, type Progress } from "./effort.ts";
import { exampleRuns, runsHtml } from "./example-runs.ts";
import {
  adviceOn,
  factor,
  evidenceLines,
  headline,
  witnessLines,
  sourcesTitle,
  timeNotes,
  type Outcome,
  type Sources,
  type VerificationResult,
} from "./result.ts";

/**
 * A collapsed section of typical runs to show below a verdict, so that the user can check that the model does what they
 * meant.
 */
export function typicalRunsHtml<V extends ProtocolTypes>(
  model: Model<V>,
  phrases?: Partial<Phrasebook<V>>,
): string {
  const runs = narrated(model, phrases);
  return `<details class="happened"><summary>What happens in typical runs</summary>${runs}</details>`;
}

const tooSlow =
  "Sampling typical runs took too long. <code>exampleRuns(model)</code> and <code>--runs</code> have no time limit.";

function narrated<V extends ProtocolTypes>(model: Model<V>, phrases?: Partial<Phrasebook<V>>): string {
  try {
    const shouldStop = stopCondition({ seconds: followUpSeconds });
    const runs = withModelTimeLimit(2 * followUpSeconds, () =>
      unlessInterrupted(() => exampleRuns(model, phrases && { phrases }), shouldStop),
    );
    return runs === undefined ? `<p>${tooSlow}</p>` : runsHtml(runs);
  } catch (error) {
    // A random run can reach a faulty step that an incomplete search did not.
    if (error instanceof TimeLimitError) return `<p>${tooSlow}</p>`;
    if (!(error instanceof StepFault || error instanceof ModelFault)) throw error;
    return `<p class="warning">${escapeXml(error.message)}</p>`;
  }
}

/**
 * The result as HTML, with the diagram and narration of any counterexample.
 * @param more extra markup to append, such as typical runs.
 * @param playback replaces the usual view of the counterexample.
 */
export function resultHtml<V extends ProtocolTypes>(
  verdict: VerificationResult<V>,
  more = "",
  playback?: Playback,
): string {
  const { counterexample, outcome } = verdict;
  const warnings = warningsOf(verdict);
  const isDoubtful =
    outcome.kind === "not decided" ||
    (outcome.kind !== "violated" && verdict.vacuous.length + verdict.gaps.length > 0);
  const paragraphs = [`Bounds: ${verdict.bounds.join("; ")}.`, ...evidenceLines(verdict)];
  // The embedded player already shows the problem, so the headline omits it.
  const title = headline(verdict).replace(`: ${counterexample?.problem}.`, ".");
  const isShortest = (verdict.report.walks?.found ?? null) === null && verdict.report.search !== "reduced";
  return verdictHtml(
    { kind: outcome.kind, isDoubtful, title },
    warnings.map((warning) => `<p class="warning">${escapeXml(warning)}</p>`).join("") +
      (counterexample === null
        ? ""
        : historyHtml(counterexample) +
          drawnRun({ ...toDraw(counterexample), isShortest, ...(playback && { playback }) })) +
      `<details><summary>What was checked</summary>${paragraphs.map((text) => `<p>${escapeXml(text)}</p>`).join("")}${sourceTable(verdict.report.sources)}</details>` +
      more,
  );
}

/** The frame of a verdict, with its colour and its headline. */
export function verdictHtml(
  {
    kind,
    isDoubtful,
    title,
  }: { readonly kind: Outcome["kind"]; readonly isDoubtful: boolean; readonly title: string },
  body: string,
): string {
  const signs = { held: isDoubtful ? "?" : "✓", violated: "✗", "not decided": "?", "bound reached": "…" };
  return (
    `<div class="paxoslab-verdict ${isDoubtful ? "doubtful" : kind}" data-outcome="${kind}"${isDoubtful ? " data-vacuous" : ""}><style>${verdictStyle}</style>` +
    `<p class="headline"><span aria-hidden="true">${signs[kind]}</span> ${escapeXml(title)}</p>${body}</div>`
  );
}

/** Warnings that are always visible. */
const warningsOf = <V extends ProtocolTypes>(verdict: VerificationResult<V>): readonly string[] => [
  ...timeNotes(verdict),
  ...witnessLines(verdict).filter((line) => line.startsWith("VACUOUS")),
  ...(verdict.report.growth === null ? [] : [verdict.report.growth]),
];

/** The property's account of the run: a timeline for client calls, and otherwise one paragraph per line. */
const historyHtml = <V extends ProtocolTypes>({ calls, history }: Counterexample<V>): string =>
  calls === null ? history.map((line) => `<p>${escapeXml(line)}</p>`).join("") : callsHtml(calls);

function toDraw<V extends ProtocolTypes>({ run, story, ...rest }: Counterexample<V>): RunToDraw<V> {
  return {
    ...rest,
    trace: run.trace,
    story: story.map(({ text }) => text),
    isDated: rest.clocks !== undefined,
  };
}

/** Draws the client calls as a timeline, marking those that cannot be linearized. */
function callsHtml({ calls, verdict, nameOf, describe }: JudgedCalls): string {
  const explanation = verdict.kind === "not linearizable" ? verdict.counterexample.explanation : undefined;
  const figure = historyTimeline(calls, {
    verdict,
    specification: { describe },
    nameOf,
    axis: "step of the run",
    width: 880,
    ...(explanation !== undefined && {
      subtitle: explanation.replace(/\bclient (\d+)\b/g, (_, client: string) => nameOf(Number(client))),
    }),
  });
  return spaceTimeHtml(figure);
}

/** A bar chart of the sources of state explosion. */
function sourceTable(sources: Sources = []): string {
  const highest = Math.max(...sources.map(({ times }) => times));
  const rows = sources.map(({ part, times }) => {
    const bar = `<span class="bar" style="width:${((6 * times) / highest).toFixed(1)}em"></span>`;
    return `<tr><td>${bar}</td><td>${factor(times)}</td><td>${escapeXml(part)}</td></tr>`;
  });
  const advice = adviceOn(sources).map((text) => `<p>${escapeXml(text)}</p>`);
  return rows.length === 0
    ? ""
    : `<table class="sources"><caption>${sourcesTitle}</caption>${rows.join("")}</table>${advice.join("")}`;
}

/** The `display` function that the kernel provides to cells. It returns a handle for updating the output. */
type Display = (value: unknown, options: Raw) => { update(value: unknown, options: Raw): void };

/** Marks the value as a ready-made MIME bundle. */
interface Raw {
  readonly raw: true;
}

/** The delay before progress is first shown, in seconds. */
const initialDelay = 1;
/** The minimum interval between updates, in seconds. */
const interval = 0.25;

/** Shows the progress of a search in a notebook, and removes it at the end. Does nothing where cells cannot display. */
export class NotebookProgress {
  readonly #display = displayOfKernel();
  #line: ReturnType<Display> | null = null;
  #shownAt = 0;

  show(progress: Progress): void {
    const { seconds, warning } = progress;
    if (warning !== undefined) this.#display?.({ "text/plain": warning }, { raw: true });
    this.showText(progressInWords(progress), seconds);
  }

  /** @param seconds the time since the work began. */
  showText(text: string, seconds: number): void {
    if (this.#display === null || seconds < initialDelay || seconds - this.#shownAt < interval) return;
    this.#shownAt = seconds;
    const words = { "text/plain": text };
    if (this.#line === null) this.#line = this.#display(words, { raw: true });
    else this.#line.update(words, { raw: true });
  }

  end(): void {
    this.#line?.update({ "text/plain": "" }, { raw: true });
  }
}

/** Shows an output, and returns a function that replaces it. Where a cell cannot update its outputs, the new one follows the old. */
export function showReplaceable(first: MimeBundle): (next: MimeBundle) => void {
  const output = displayOfKernel()?.(first, { raw: true });
  if (output !== undefined) return (next) => output.update(next, { raw: true });
  findHost().publish(first);
  return (next) => findHost().publish(next);
}

function displayOfKernel(): Display | null {
  const { display } = globalThis as { readonly display?: Display };
  return typeof display === "function" && Symbol.for("paxoslab.publish") in globalThis ? display : null;
}
