/** Which pre-prepares a backup accepts (Castro and Liskov, section 4.2). Each input is an acceptable one after up to three edits. */
import * as fc from "fast-check";
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { generated } from "../../core/generated.ts";
import { backupsIn, labels, orderingText, prePrepare, votes, type Batch } from "./messages.ts";
import {
  isContradicted,
  primaryOf,
  type Backup,
  type Log,
  type PbftBackupModule,
  type PrePrepare,
} from "./reference.ts";

interface Question {
  readonly backup: Backup;
  readonly message: PrePrepare;
}

/** @param other a batch that differs from the message's. */
type Edit = (question: Question, other: Batch) => Question;

const changed =
  (change: (backup: Backup, message: PrePrepare, other: Batch) => Partial<PrePrepare>): Edit =>
  ({ backup, message }, other) => ({ backup, message: { ...message, ...change(backup, message, other) } });

const inView = (viewOf: (backup: Backup) => number): Edit =>
  changed((backup) => {
    const view = Math.max(0, viewOf(backup));
    return { view, replica: primaryOf(view, backup.faults) };
  });

/**
 * Inserts a pre-prepare for the message's view and sequence number into the log, provided that the backup could have accepted
 * one. `share` is its position, from 0 for the start of the log to 1 for the end.
 */
const loggedAt =
  (share: number, batchOf: (message: PrePrepare, other: Batch) => Batch): Edit =>
  ({ backup, message }, other) => {
    const { view, sequence } = message;
    if (view > backup.view || sequence < 1 || sequence > backup.low + backup.logSize)
      return { backup, message };
    const log = backup.log.filter(
      (one) => one.kind !== "pre-prepare" || one.view !== view || one.sequence !== sequence,
    );
    const entry = prePrepare(view, sequence, batchOf(message, other), backup.faults);
    return { backup: { ...backup, log: log.toSpliced(Math.floor(share * log.length), 0, entry) }, message };
  };

const allEdits: readonly Edit[] = [
  inView(({ view }) => view + 1),
  inView(({ view }) => view - 1),
  // These views have the same primary as the backup's.
  inView(({ view, faults }) => view + 3 * faults + 1),
  inView(({ view, faults }) => view - 3 * faults - 1),
  changed(({ view, faults }) => ({ replica: backupsIn(view, faults)[0]! })),
  changed(({ view, faults }) => ({ replica: primaryOf(view + 1, faults) })),
  ({ backup, message }) => ({ backup: { ...backup, isActive: false }, message }),
  changed(({ low }) => ({ sequence: low })),
  changed(({ low }) => ({ sequence: Math.max(0, low - 1) })),
  changed(({ low, logSize }) => ({ sequence: low + logSize + 1 })),
  changed(({ low, logSize }) => ({ sequence: low + logSize + 1_000 })),
  changed((_, __, other) => ({ batch: other })),
  changed((_, { batch }, other) => ({ batch: [...batch, ...other] })),
  changed(() => ({ batch: [] })),
  changed((_, { batch }) => ({ batch: batch.toReversed() })),
  ...[0, 0.5, 1].map((share) => loggedAt(share, (_, other) => other)),
  loggedAt(1, () => []),
  loggedAt(1, ({ batch }) => batch as Batch),
];

/** Messages in the log, relative to the pre-prepare in question. */
interface Neighbour {
  readonly kind: Log[number]["kind"];
  readonly place: readonly [viewsBefore: number, sequencesAfter: number];
  readonly isSameBatch: boolean;
}

interface Input {
  readonly faults: number;
  readonly view: number;
  readonly marks: readonly [low: number, logSize: number, sequence: number];
  readonly requests: number;
  readonly neighbours: readonly Neighbour[];
  readonly edits: readonly Edit[];
}

const inputs: fc.Arbitrary<Input> = fc.record({
  faults: fc.constantFrom(1, 2, 3),
  view: fc.constantFrom(0, 1, 4, 7, 10, 13),
  marks: fc.constantFrom<Input["marks"]>(
    [0, 4, 1],
    [0, 4, 4],
    [8, 4, 9],
    [8, 4, 10],
    [8, 4, 12],
    [100, 200, 300],
    [2, 1, 3],
  ),
  requests: fc.constantFrom(1, 1, 0, 2),
  neighbours: fc.array(
    fc.record({
      kind: fc.constantFrom<Neighbour["kind"]>("pre-prepare", "pre-prepare", "prepare", "commit"),
      place: fc.constantFrom<Neighbour["place"]>([0, 0], [0, 0], [0, 1], [0, -1], [1, 0], [4, 0]),
      isSameBatch: fc.boolean(),
    }),
    { maxLength: 3, size: "max" },
  ),
  edits: fc.array(fc.constantFrom(...allEdits), { maxLength: 3 }),
});

const simplest: Input = { faults: 1, view: 0, marks: [0, 4, 1], requests: 1, neighbours: [], edits: [] };

const neighbour = (place: Neighbour["place"], isSameBatch = false): Neighbour => ({
  kind: "pre-prepare",
  place,
  isSameBatch,
});

const surroundings: readonly Partial<Input>[] = [
  {},
  {
    view: 5,
    marks: [8, 4, 10],
    neighbours: [neighbour([1, 0], true), neighbour([0, -1]), neighbour([0, 1], true), neighbour([4, 0])],
  },
  { faults: 2, view: 9, neighbours: [neighbour([0, 0], true), { ...neighbour([0, 0]), kind: "prepare" }] },
];

function questionOf(
  { faults, view, marks, requests, neighbours, edits }: Input,
  batches: readonly Batch[],
): Question {
  const [low, logSize, sequence] = marks;
  const batch = batches.slice(0, requests).flat();
  const other = batches[2]!;
  const message = prePrepare(view, sequence, batch, faults);
  const log: Log[number][] = [];
  for (const { kind, place, isSameBatch } of neighbours) {
    const entry = prePrepare(view - place[0], sequence + place[1], isSameBatch ? batch : other, faults);
    if (entry.view < 0 || entry.sequence < 1) continue;
    if (kind !== "pre-prepare") log.push(...votes(kind, entry, backupsIn(entry.view, faults).slice(0, 2)));
    else if (!isContradicted([...log, message], entry)) log.push(entry);
  }
  const question = { backup: { faults, view, isActive: true, low, logSize, log }, message };
  return edits.reduce<Question>((current, edit) => edit(current, other), question);
}

/** The rule that forbids the pre-prepare, and why; null if the backup has to accept it. */
function objectionTo({ backup, message }: Question): readonly [rule: string, reason: string] | null {
  const { faults, view, isActive, low, logSize, log } = backup;
  const primary = primaryOf(view, faults);
  if (!isActive) return ["sender", "the backup is still waiting for its view to begin"];
  if (message.view !== view) return ["sender", "it belongs to another view"];
  if (message.replica !== primary) return ["sender", `the primary of that view is replica ${primary}`];
  if (message.sequence <= low || message.sequence > low + logSize)
    return ["water marks", `only the sequence numbers from ${low + 1} to ${low + logSize} are allowed`];
  if (digestOf(message.batch) !== message.digest)
    return ["digest", `the digest of its batch is "${digestOf(message.batch)}"`];
  return isContradicted(log, message)
    ? ["conflict", "the log has a pre-prepare with another digest for this view and sequence number"]
    : null;
}

export const prePrepares = generated<PbftBackupModule, Input, readonly Batch[]>({
  labels,
  examples: [
    ...surroundings.flatMap((one) =>
      [[], ...allEdits.map((edit) => [edit])].map((edits) => ({ ...simplest, ...one, edits })),
    ),
    ...allEdits.flatMap((first, nth) =>
      allEdits.slice(nth + 1).map((second): Input => ({
        ...simplest,
        view: 5,
        marks: [8, 4, 10],
        requests: 2,
        edits: [first, second],
      })),
    ),
  ],
  inputs,
  count: 200,
  // The view and the sequence number are the first that overflow 32 bits.
  large: [[], ...allEdits.map((edit) => [edit])].map((edits) => ({
    ...simplest,
    faults: 2,
    view: 2 ** 32,
    marks: [2 ** 32 - 1, 4, 2 ** 32],
    edits,
  })),
  faults: { mayAccept: "accepts" },
  play(module, input, trial, batches) {
    const { backup, message } = questionOf(input, batches);
    const objection = objectionTo({ backup, message });
    const isAccepted = module.mayAccept(backup, message);
    trial.check(objection?.[0] ?? "accepts", isAccepted === (objection === null), () => ({
      sentence:
        `A backup in view ${backup.view}, with f = ${backup.faults} and room for the sequence numbers from ${backup.low + 1} to ${backup.low + backup.logSize}, ` +
        `${isAccepted ? "accepts" : "refuses"} a pre-prepare from replica ${message.replica} for ${orderingText(message)}, ` +
        `although ${objection?.[1] ?? "it comes from the primary, has the digest of its batch, and conflicts with no pre-prepare in the log"}.`,
      expected: String(!isAccepted),
    }));
  },
});
