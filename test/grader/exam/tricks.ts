// Model-made strategies of a student who has read the generator but not learned the rule. The climb is not given them.
import { adopt } from "../../../src/grader/exam/adopt.ts";
import { chosen } from "../../../src/grader/exam/chosen.ts";
import { drawTables } from "../../../src/grader/exam/climb.ts";
import { crash } from "../../../src/grader/exam/crash.ts";
import { election } from "../../../src/grader/exam/election.ts";
import { count, five, maxBy, nameOf, setOf } from "../../../src/grader/exam/kind.ts";
import type { Answer, Kind } from "../../../src/grader/exam/kind.ts";
import { reading } from "../../../src/grader/exam/reading.ts";
import { takeover } from "../../../src/grader/exam/takeover.ts";
import { createRandom, sameData } from "../../../src/protocols/core/index.ts";

export interface Measures {
  readonly distinct: number;
  readonly disagreements: number;
  /** The share of whole questions that each strategy gets right. */
  readonly misconceptions: Record<string, number>;
  readonly tricks: Record<string, number>;
  readonly blindGuess: number;
  /** How often the answers to one question are right for another. */
  readonly copying: number;
  readonly answers: readonly Answer[];
}

/** @param options how many answers a student could give for a table without understanding it. */
const measuring =
  <Table, Aim>(
    kind: Kind<Table, Aim>,
    options: (table: Table) => number,
    tricks: Record<string, (table: Table) => Answer>,
  ) =>
  (sample: number): Measures => {
    const questions = Array.from({ length: sample }, (_, seed) => drawTables(kind, createRandom(seed)));
    const scores = (strategies: readonly (readonly [string, (table: Table) => Answer])[]) =>
      Object.fromEntries(
        strategies.map(([name, answer]) => [
          name,
          count(questions, (tables) => tables.every((table) => sameData(answer(table), kind.rule(table)))) /
            sample,
        ]),
      );
    const keys = questions.map((tables) => tables.flatMap(kind.rule).join("|"));
    const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
    return {
      distinct: new Set(questions.map((tables) => tables.map(kind.form).sort().join("/"))).size,
      disagreements: count(questions.flat(), (table) => !sameData(kind.key(table), kind.rule(table))),
      misconceptions: scores(Object.entries(kind.misconceptions).map(([name, { answer }]) => [name, answer])),
      tricks: scores(Object.entries(tricks)),
      blindGuess:
        sum(questions.map((tables) => tables.reduce((chance, table) => chance / options(table), 1))) / sample,
      copying: sum(keys.map((key) => count(keys, (other) => other === key) - 1)) / (sample * (sample - 1)),
      answers: questions.flat().map(kind.rule),
    };
  };

const stepOf = (index: number): Answer => [index >= 0 && index < 10 ? String(index + 1) : "never"];

type Disks = Parameters<typeof adopt.rule>[0]["disks"];
const votesByAge = (disks: Disks) =>
  disks.flatMap(({ accepted }) => accepted ?? []).sort((a, b) => a.ballot.round - b.ballot.round);
const valuesByAge = (disks: Disks) =>
  [
    ...new Set(
      votesByAge(disks)
        .map(({ value }) => value)
        .reverse(),
    ),
  ].reverse();

type Logs = Parameters<typeof takeover.rule>[0]["logs"];
type Votes = readonly NonNullable<Logs[number][number]>[];
const perSlot = (logs: Logs, pick: (votes: Votes) => Votes[number]): Answer => [
  logs[0]!
    .map((_, slot) => logs.flatMap((log) => log[slot] ?? []))
    .map((votes) => (votes.length === 0 ? "no-op" : pick(votes).value))
    .join(", "),
];

type Steps = Parameters<typeof crash.rule>[0];
const stepsWhere = (steps: Steps, test: (upTo: Steps) => boolean): Answer => [
  steps.flatMap((_, at) => (test(steps.slice(0, at + 1)) ? at + 1 : [])).join(", "),
];

export const measures = {
  chosen: measuring(chosen, () => 9, {
    "the first vote that is below an earlier ballot": (votes) =>
      stepOf(votes.findIndex(({ ballot }, at) => votes.slice(0, at).some((vote) => vote.ballot > ballot))),
    "the last vote that is below an earlier ballot": (votes) =>
      stepOf(
        votes.findLastIndex(({ ballot }, at) => votes.slice(0, at).some((vote) => vote.ballot > ballot)),
      ),
  }),
  adopt: measuring(
    adopt,
    ({ disks }) => (valuesByAge(disks).length + 1) * (2 ** (valuesByAge(disks).length + 1) - 1),
    {
      "the odd one out, then every value but the oldest": ({ disks, heard }) => {
        const reported = heard.map((node) => disks[node]!.accepted?.value ?? "Z");
        return [
          maxBy(reported, (value) => -count(reported, (other) => other === value)),
          setOf(valuesByAge(disks).slice(1)),
        ];
      },
      "the first part right, then the two newest values": (table) => [
        adopt.rule(table)[0]!,
        setOf(valuesByAge(table.disks).slice(-2)),
      ],
    },
  ),
  crash: measuring(crash, (steps) => 2 ** steps.length, {
    "from every message sent until the next write": (steps) =>
      stepsWhere(steps, (upTo) => upTo.findLast(({ action }) => action !== "receives")?.action === "sends"),
    "from a message sent until a write with that ballot or a higher one, in any field": (steps) =>
      stepsWhere(steps, (upTo) => {
        const sent = upTo.map((step) => (step.action === "sends" ? step.ballot : 0));
        const written = upTo.map((step) =>
          step.action === "writes" ? (step.promise ?? step.ownBallot ?? step.vote!.ballot) : 0,
        );
        return Math.max(...sent) > Math.max(...written);
      }),
  }),
  takeover: measuring(
    takeover,
    ({ logs }) =>
      logs[0]!.reduce(
        (all, _, slot) => all * new Set(["no-op", ...logs.flatMap((log) => log[slot]?.value ?? [])]).size,
        1,
      ),
    {
      "the first vote in a slot that differs from the top row's": ({ logs }) =>
        perSlot(logs, (votes) => votes.find(({ value }) => value !== votes[0]!.value) ?? votes[0]!),
      "the lowest row that has a vote, unless two agree": ({ logs }) =>
        perSlot(
          logs,
          (votes) =>
            votes.find((vote) => count(votes, ({ value }) => value === vote.value) > 1) ?? votes.at(-1)!,
        ),
    },
  ),
  election: measuring(election, () => 31 * 6, {
    "the three highest last terms, then one less than a majority has": (table) => [
      setOf(
        five
          .toSorted((a, b) => table.logs[b]!.at(-1)! - table.logs[a]!.at(-1)!)
          .slice(0, 3)
          .map(nameOf),
      ),
      String(
        Math.max(0, Number(election.misconceptions["an entry on a majority is safe"]!.answer(table)[1]) - 1),
      ),
    ],
    "the first part right, then index 2": (table) => [election.rule(table)[0]!, "2"],
  }),
  reading: measuring(reading, () => 31, {
    "the unanswered write and the last completed one": (table) => [
      setOf([
        table.calls.find(({ returnedAt }) => returnedAt === Infinity)!.value,
        ...reading.misconceptions["a read returns the last completed write"]!.answer(table),
      ]),
    ],
    "what the other reads return, and the unanswered write": ({ calls, asked }) => [
      setOf(
        calls
          .filter((call) => (call.kind === "read" && call !== asked) || call.returnedAt === Infinity)
          .map(({ value }) => value),
      ),
    ],
  }),
};
