/** Checks a lesson's listing, and attacks it without each of its lettered lines. */
import { keepingOrder, TwinError, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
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
  verifyInStages,
  type Stage,
  type StagedResult,
  withModelTimeLimit,
  TimeLimitError,
} from "../../tools/verify/index.ts";
import { playbackOfAttack } from "./attack.ts";
import { ClassSource, type ProcessClass } from "./class-source.ts";

type V = ProtocolTypes;

/** A run of the model of one stage. */
export interface Recording {
  readonly stage: number;
  readonly script: Script<V>;
}

export interface Subject {
  /** The checks of a class that has the messages of the listing, the smallest first. */
  readonly stages: (Class: ProcessClass) => readonly Stage<V>[];
  readonly notChecked: string;
  /** By letter. A recording only saves the search: it counts if it still ends in a violation when it is replayed. */
  readonly recorded: Readonly<Record<string, Recording>>;
}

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

/** An edit may depend on the order in which a collection was filled. The check then keeps that order, instead of refusing the edit. */
async function withOrderIfNeeded<T>(subject: Subject, work: (subject: Subject) => Promise<T>): Promise<T> {
  try {
    return await work(subject);
  } catch (error) {
    const { cause } = error as Error;
    if (!(cause instanceof TwinError) || cause.sortedPlace === null) throw error;
    return work({ ...subject, stages: (Class) => subject.stages(keepingOrder(Class)) });
  }
}

export const harnessFor = (listed: Subject): Harness => ({
  subject: listed,
  check: async (Class) =>
    withOrderIfNeeded(listed, async (subject) =>
      verifyInStages(subject.stages(Class), {
        notChecked: `${subject.notChecked} If you have deleted a line, a pass does not show that it is unnecessary.`,
        // An edit may leave messages that the sheet cannot read, or names that a copy cannot see. The usual player then shows the run.
        draw: (stage, script) =>
          ifItFits(() => replay(subject, new ClassSource(Class), undefined, { stage, script })) ?? undefined,
      }),
    ),
  async strike(Class, letter) {
    const source = new ClassSource(Class);
    const strikes: Strike[] = [];
    for (const { method, line } of letteredLines(source, letter))
      strikes.push({
        letter: line.letter!,
        method,
        text: line.text,
        attack: await withOrderIfNeeded(listed, async (subject) => attackOn(subject, source, line)),
      });
    const playback = { ...strikes.find((strike) => strike.letter === letter)!.attack, strikes };
    return withDisplay({ playback }, () => ({
      "text/html": playbackHtml(playback),
      "text/plain": playbackText(playback),
    }));
  },
});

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

function replay(
  { stages }: Subject,
  source: ClassSource,
  without: CodeLine | undefined,
  { stage, script }: Recording,
): Playback | null {
  return playbackOfAttack({ source, without, script, modelOf: (Class) => stages(Class)[stage]!.model });
}

export async function searchFor({ stages }: Subject, Class: ProcessClass): Promise<Recording | null> {
  const { results } = await verifyInStages(stages(Class));
  const { counterexample } = results.at(-1)!;
  return counterexample && { stage: results.length - 1, script: counterexample.script };
}

async function attackOn(subject: Subject, source: ClassSource, without: CodeLine): Promise<Playback> {
  const letter = without.letter!;
  const names = subject.stages(source.Class).map(({ name }) => name);
  const attempt = (recording: Recording | null | undefined): Playback | null => {
    const run = recording && replay(subject, source, without, recording);
    return run ? { ...run, note: `Found with ${names[recording.stage]}.` } : null;
  };
  const attack =
    unlessTooSlow(() => attempt(subject.recorded[letter])) ??
    attempt(await searchFor(subject, source.copy({ without })));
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
