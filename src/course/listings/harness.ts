/** Checks a lesson's listing, and attacks it without each of its lettered lines. */
import { muted, type Model } from "../../engine/check/index.ts";
import type { ProtocolTypes, Script } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import {
  withDisplay,
  type Playback,
  type Strike,
  playbackHtml,
  playbackText,
  type CodeLine,
  ifItFits,
} from "../../figures/index.ts";
import type { PlayerView } from "../../figures/player/index.ts";
import {
  replayedResult,
  stagedResult,
  verifyInStages,
  type StagedResult,
  withModelTimeLimit,
  withWatchdog,
  TimeLimitError,
} from "../../tools/verify/index.ts";
import { playbackOfAttack } from "./attack.ts";
import { ClassSource, type ProcessClass } from "./class-source.ts";
import type { Checks, Recording, ScriptedRun, Subject, Trial } from "./subject.ts";

type V = ProtocolTypes;

/** The checker, set up for the listing of one lesson. */
export interface Harness {
  /** Searches for a run that breaks the class, and shows it beside the code. */
  check(Class: ProcessClass): Promise<StagedResult<V>>;
  /**
   * Shows an attack on the class without the line that has this letter, and offers one for each other letter.
   *
   * @throws RangeError if no line has that letter, or two lines have the same one.
   */
  strike(Class: ProcessClass, letter: string): Promise<PlayerView>;
  /** @internal */
  readonly subject: Subject;
}

/** As in the stages, a step that takes longer than this never ends. */
const stepSeconds = 2;

/** Each step's sheet is read from all the steps before it, so a longer run would take minutes to draw. */
const maxDrawnSteps = 500;

/** Runs the learner's code outside a search. */
const watched = async <T>(work: () => T): Promise<T> =>
  withWatchdog(stepSeconds, async (watch) => watch(() => muted(work), 10));

export const harnessFor = (subject: Omit<Subject, "stages">): Harness => ({
  subject: { ...subject, stages: (Class) => subject.checksOf(Class).stages(Class) },
  check: async (Class) => check(subject, Class),
  async strike(Class, letter) {
    const source = new ClassSource(Class);
    const lines = letteredLines(source, letter);
    const checks = await watched(() => subject.checksOf(Class));
    const strikes: Strike[] = [];
    for (const { method, line } of lines)
      strikes.push({
        letter: line.letter!,
        method,
        text: line.text,
        attack: await attackOn(checks, subject.recorded[line.letter!], source, line),
      });
    const playback = { ...strikes.find((strike) => strike.letter === letter)!.attack, strikes };
    return withDisplay({ playback }, () => ({
      "text/html": playbackHtml(playback),
      "text/plain": playbackText(playback),
    }));
  },
});

/** Tries the quorums, the stages, the steps of the proof and progress, in that order. */
async function check(subject: Omit<Subject, "stages">, Class: ProcessClass): Promise<StagedResult<V>> {
  const checks = await watched(() => subject.checksOf(Class));
  // An edit may leave messages that the sheet cannot read, or names that a copy cannot see. The usual player then shows the run.
  const drawn = ({ script, modelOf }: Omit<ScriptedRun, "name">, title?: string): Playback | undefined =>
    ifItFits(() =>
      playbackOfAttack({
        source: new ClassSource(Class),
        script,
        title,
        proof: checks.proof,
        modelOf,
      }),
    ) ?? undefined;
  const findings: string[] = [];
  const violationBy = async (trial: Trial): Promise<StagedResult<V> | undefined> => {
    const found = await watched(trial);
    if (typeof found === "string") findings.push(found);
    if (typeof found !== "object") return undefined;
    const model = found.modelOf(Class);
    const result = await watched(() => replayedResult(model, found.script));
    return stagedResult([{ name: found.name, model }], [result], {
      draw: (_, script) => drawn({ ...found, script }),
    });
  };
  const split = await violationBy(checks.quorums);
  if (split !== undefined) return split;
  const stages = await watched(() => checks.stages(Class));
  const options = {
    notChecked: `${subject.notChecked} If you have deleted a line, a pass does not show that it is unnecessary.`,
    draw: (stage: number, script: Script<V>) =>
      drawn({ script, modelOf: (one) => checks.stages(one)[stage]!.model }),
  };
  const searched = await verifyInStages(stages, options);
  if (searched.verdict === "violated") return searched;
  if (checks.missing.length > 0) {
    const title = `No verdict on ${Class.name}: the check needs ${formatList(checks.missing)}. It could only compare the decisions.`;
    return stagedResult(stages, searched.results, options, { findings: [], doubt: { title } });
  }
  for (const trial of checks.steps) {
    const broken = await violationBy(trial);
    if (broken !== undefined) return broken;
  }
  const progress = await watched(checks.progress);
  if (typeof progress === "string")
    return stagedResult(stages, searched.results, options, { findings: [...findings, progress] });
  const playback = progress.script.length > maxDrawnSteps ? undefined : drawn(progress, progress.name);
  const title = `No violation found in ${Class.name}, but it can get stuck.${playback ? "" : ` ${progress.name}`}`;
  return stagedResult(stages, searched.results, options, { findings, doubt: { title, playback } });
}

function letteredLines({ Class, methods }: ClassSource, wanted: string) {
  const found = methods.flatMap(({ name, lines }) =>
    lines.flatMap((line) => (line.letter === undefined ? [] : { method: name, line })),
  );
  const labels = found.map(({ line }) => line.letter!);
  const repeated = labels.find((letter, index) => labels.indexOf(letter) !== index);
  if (repeated !== undefined)
    throw new RangeError(
      `${Class.name} has two lines with the letter ${repeated}. Give one of them another.`,
    );
  if (labels.includes(wanted)) return found;
  const others =
    labels.length === 0
      ? "Put one before a statement, as in `A: this.save();`."
      : `It has ${formatList(labels)}.`;
  throw new RangeError(`${Class.name} has no line with the letter ${JSON.stringify(wanted)}. ${others}`);
}

export async function searchFor({ stages }: Checks, Class: ProcessClass): Promise<Recording | null> {
  const { results } = await verifyInStages(await watched(() => stages(Class)));
  const { counterexample } = results.at(-1)!;
  return counterexample && { stage: results.length - 1, script: counterexample.script };
}

async function attackOn(
  checks: Checks,
  recorded: Recording | undefined,
  source: ClassSource,
  without: CodeLine,
): Promise<Playback> {
  const letter = without.letter!;
  const names = (await watched(() => checks.stages(source.Class))).map(({ name }) => name);
  const attempt = (recording: Recording | null | undefined): Playback | null => {
    if (!recording || recording.stage >= names.length) return null;
    const { stage, script } = recording;
    const modelOf = (Class: ProcessClass): Model<V> => checks.stages(Class)[stage]!.model;
    const run = playbackOfAttack({ source, without, script, proof: checks.proof, modelOf });
    return run && { ...run, note: `Found with ${names[stage]}.` };
  };
  const attack =
    unlessTooSlow(() => attempt(recorded)) ?? attempt(await searchFor(checks, source.copy({ without })));
  if (attack === null) {
    return {
      ...noRun,
      title: `No attack was found without line ${letter}. That does not show that the line is unnecessary.`,
      note: `Searched: ${names.join("; ")}.`,
      listing: { methods: [], steps: [], struck: letter },
    };
  }
  const condition = attack.listing!.turn === undefined ? "With or without" : "Without";
  return { ...attack, title: `${condition} line ${letter}: ${attack.title}` };
}

/** An edited step may never return. The search then takes over, and reports that step. */
function unlessTooSlow(work: () => Playback | null): Playback | null {
  try {
    return withModelTimeLimit(5, work);
  } catch (error) {
    if (error instanceof TimeLimitError) return null;
    throw error;
  }
}

const noRun: Omit<Playback, "title"> = {
  lanes: [],
  others: 0,
  you: null,
  cards: [],
  letters: [],
  values: [],
  beginning: [],
  situations: [{ moves: [] }],
};
