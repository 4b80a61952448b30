import { nodes, sameData } from "../../protocols/core/index.ts";
import { capitalise } from "../../text/index.ts";
import {
  canContradictItself,
  runCarelessNode,
  stepCount,
  type Shown,
  type Step,
  type Written,
} from "./crash-run.ts";
import { notation, rankIn, type Answer, type Kind } from "./kind.ts";

/** A message that was sent before the write that it depends on. Steps are counted from 0. */
interface Gap {
  readonly message: Shown;
  readonly sentAt: number;
  /** The step that closes the gap, or `stepCount` if none does. */
  readonly writtenAt: number;
}

type Covers = (written: Written, message: Shown) => boolean;

/** The ballot that a write stores in the field on which a message depends, or 0. */
const storedFor = ({ promise, vote, ownBallot }: Written, { kind }: Shown): number =>
  (kind === "prepare" ? ownBallot : kind === "promise" ? promise : vote?.ballot) ?? 0;
const covers: Covers = (written, message) => storedFor(written, message) >= message.ballot;

const gapsIn = (steps: readonly Step[], isCovered = covers): readonly Gap[] =>
  steps.flatMap((message, sentAt) => {
    if (message.action !== "sends") return [];
    const index = steps.findIndex((step) => step.action === "writes" && isCovered(step, message));
    const writtenAt = index === -1 ? stepCount : index;
    return writtenAt > sentAt ? [{ message, sentAt, writtenAt }] : [];
  });

const stepsWhere = (test: (at: number) => boolean): Answer => [
  nodes(stepCount)
    .filter(test)
    .map((at) => at + 1)
    .join(", ") || "none",
];
const stepsIn = (gaps: readonly Omit<Gap, "message">[]): Answer =>
  stepsWhere((at) => gaps.some(({ sentAt, writtenAt }) => sentAt <= at && at < writtenAt));

/** The answer of somebody who thinks that this kind of message needs no write. */
const ignoring =
  (kind: Shown["kind"]) =>
  (steps: readonly Step[]): Answer =>
    stepsIn(gapsIn(steps).filter(({ message }) => message.kind !== kind));

/** An implementation may well restart above its stored promise, so a table on which that matters is not asked about. */
const promiseCoversOwnBallot: Covers = (written, message) =>
  covers(written, message) || (message.kind === "prepare" && (written.promise ?? 0) >= message.ballot);

const messageText = ({ kind, ballot, value }: Shown): string =>
  `<i>${kind}</i> ${value === undefined ? "" : `${value} at `}${ballot}`;

function stepText(step: Step): string {
  if (step.action !== "writes") return `${step.action} ${messageText(step)}`;
  const { promise, vote, ownBallot } = step;
  const fields = [
    promise && `promise ${promise}`,
    vote && `vote ${vote.value} at ${vote.ballot}`,
    ownBallot && `own ballot ${ownBallot}`,
  ];
  return `writes ${fields.filter(Boolean).join(", ")}`;
}

function explain(steps: readonly Step[]): string {
  const clauses = gapsIn(steps).map(({ message, sentAt, writtenAt }) => {
    const field =
      message.kind === "prepare" ? "own ballot of" : message.kind === "promise" ? "promise of" : "vote at";
    const when = writtenAt === stepCount ? "is ever written" : `is written until step ${writtenAt + 1}`;
    return `step ${sentAt + 1} sends ${messageText(message)}, but no ${field} ${message.ballot} or higher ${when}`;
  });
  return `${capitalise([...clauses, "no other message is sent before its write"].join("; "))}.`;
}

/** When would a crash lose something that must survive? The aim is the number of such steps. */
export const crash: Kind<readonly Step[], number> = {
  title: "What must survive a crash?",
  introduction:
    "S1 is both an acceptor and a proposer in single-decree Paxos. It sends the correct messages, but does not always write to " +
    "stable storage in time. Each list shows all its steps in a separate run. A message, in italics, is to or from another node, and " +
    "is shown with its ballot; “A at 3” means value A at ballot 3. The disk starts empty and has three fields: a promise, a vote, and " +
    "S1's own ballot as a proposer. A write changes only the fields that it names, and finishes within its step. S1 does not answer its own <i>prepare</i>.",
  notation: [notation.nodes, notation.ballots, notation.values],
  height: 122,
  tables: 2,
  aim: (random) => random.integer(3, 7),
  draw: runCarelessNode,
  goals(steps, answer, aim) {
    const unsafe = answer[0]!.split(",").length;
    return [
      Math.abs(unsafe - aim) <= 1,
      unsafe === aim,
      // A message that is sent safely keeps “every step that sends” from being part of the answer.
      steps.some(({ action }, at) => action === "sends" && !answer[0]!.split(", ").includes(String(at + 1))),
      sameData(stepsIn(gapsIn(steps, promiseCoversOwnBallot)), answer),
    ];
  },
  key: (steps) => stepsWhere((at) => canContradictItself(steps.slice(0, at + 1))),
  rule: (steps) => stepsIn(gapsIn(steps)),
  reasons: (steps) => [explain(steps)],
  misconceptions: {
    "a promise may be forgotten": { answer: ignoring("promise") },
    "a vote may be forgotten": { answer: ignoring("accepted") },
    "a proposer has nothing to remember": { answer: ignoring("prepare") },
    "it is enough to write just after sending": {
      answer: (steps) => stepsIn(gapsIn(steps).filter(({ sentAt, writtenAt }) => writtenAt > sentAt + 1)),
    },
    "a request must survive even if it has not been answered": {
      answer: (steps) =>
        stepsIn(
          gapsIn(
            steps.map((step) =>
              step.action === "receives"
                ? { ...step, action: "sends", kind: step.kind === "prepare" ? "promise" : "accepted" }
                : step,
            ),
          ),
        ),
    },
    "any write saves everything": {
      answer: (steps) =>
        stepsIn(
          gapsIn(steps).map(({ sentAt }) => {
            const next = steps.findIndex(({ action }, at) => at > sentAt && action === "writes");
            return { sentAt, writtenAt: next === -1 ? stepCount : next };
          }),
        ),
    },
    "a higher ballot on disk does not replace a lower one": {
      answer: (steps) =>
        stepsIn(gapsIn(steps, (written, message) => storedFor(written, message) === message.ballot)),
    },
  },
  form(steps) {
    const ballots = steps.flatMap((step) =>
      step.action === "writes" ? (step.ownBallot ?? []) : step.ballot,
    );
    return steps
      .map(stepText)
      .join()
      .replaceAll(/[A-Z] at /g, "")
      .replaceAll(/\d+/g, (ballot) => String(rankIn(ballots, Number(ballot))));
  },
  html: (steps) => `<ol>${steps.map((step) => `<li>${stepText(step)}</li>`).join("")}</ol>`,
  prompts: () => [
    "List every step at whose end the disk lacks something that, by the rules of Paxos, must already be on it in case of a crash.",
  ],
};
