/** What a coordinator can hear in phase 1: a quorum system, and the last votes of the acceptors that answer. */
import * as fc from "fast-check";
import { createRandom, nodes, type NodeId, type Random } from "../../../protocols/core/index.ts";
import { withVote, type FastQuorums, type Report, type Round } from "../../../protocols/fast-paxos/index.ts";
import { valueLabels } from "../../core/labels.ts";
import { setText } from "../../core/quorums.ts";
import { fastQuorums, type FastQuorumSpec } from "./port.ts";

export const bySize = (
  acceptors: readonly NodeId[],
  phase1: number,
  classic: number,
  fast: number,
): FastQuorumSpec => ({
  kind: "sizes",
  acceptors,
  sizes: { phase1, classic, fast },
});

// prettier-ignore
const specs: readonly FastQuorumSpec[] = [
  bySize(nodes(4), 3, 3, 3),
  // With listed quorums, the value that satisfies O4 need not have the most votes.
  { kind: "listed", acceptors: nodes(4), phase1: [[0, 2, 3], [0, 1, 2]], classic: [[0, 1], [2, 3]], fast: [[0, 1], [0, 2, 3]] },
  { kind: "listed", acceptors: nodes(5), phase1: [[0, 1, 2]], classic: [[0], [1, 3]], fast: [[0, 1], [1, 2], [0, 2]] },
  // Acceptors need not be numbered from 0, and their ids fit into no bit mask.
  bySize([0, 8, 9, 10, 32, 40, 64, 131, 226], 8, 2, 6),
  bySize(nodes(3), 2, 2, 3),
  bySize(nodes(3), 3, 1, 2),
  bySize(nodes(5), 3, 3, 4),
  bySize([7, 8, 9, 10, 11], 5, 1, 3),
  bySize(nodes(7), 4, 4, 6),
  bySize([1, 2, 3, 4, 5, 6, 7], 5, 3, 5),
  { kind: "listed", acceptors: [2, 9, 10, 11, 12], phase1: [[2, 10], [9, 10, 12]], classic: [[10], [2, 9]], fast: [[10, 11], [2, 9, 10]] },
  bySize([5], 1, 1, 1),
  bySize(nodes(2), 2, 1, 2),
  bySize(nodes(7), 7, 1, 4),
];
/** Only {@link large} uses these ids, which are equal in their lowest byte. */
const largeIds = bySize([1, 257, 513, 769], 3, 3, 3);
const systems = [...specs, largeIds].map((spec) => ({ spec, quorums: fastQuorums(spec) }));

/** Up to three rounds in ascending order, and those of them that are fast. As text, round 10 sorts before round 9. */
const schedules: readonly { readonly rounds: readonly Round[]; readonly fast: readonly Round[] }[] = [
  { rounds: [1], fast: [1] },
  { rounds: [1, 2], fast: [1] },
  { rounds: [1, 2, 3], fast: [1, 3] },
  { rounds: [8, 9, 10], fast: [8, 10] },
  { rounds: [2, 9, 10], fast: [2, 9, 10] },
  { rounds: [7, 9, 11], fast: [9] },
];

/** Only {@link large} uses these rounds, which overflow three digits and 32 bits. */
const lateSchedules = [1_000, 2 ** 32].map((round) => ({
  rounds: [round - 1, round],
  fast: [round - 1, round],
}));

/** An acceptor's last vote: how many rounds before the latest one it was cast, and the position of its value. */
type Answer = readonly [age: number, value: number] | "never voted" | "silent";

const [a, b, c, d] = [0, 1, 2, 3].map((value): Answer => [0, value]) as [Answer, Answer, Answer, Answer];
const older: readonly Answer[] = [
  [1, 0],
  [1, 1],
  [2, 0],
  [2, 1],
];

/**
 * Awkward values that replace the first of the seeded ones: a falsy value, an inherited key, the text of `null`, and strings that
 * are equal as numbers.
 */
const oddValues: readonly (readonly string[])[] = [
  [],
  [""],
  ["toString", "null", ""],
  ["1", "01", "11", "0"],
];

export interface Input {
  readonly system: number;
  readonly schedule: number;
  /** The answer of each acceptor, by position. Acceptors beyond the end of the list answer like the first. */
  readonly answers: readonly Answer[];
  /** The list of reports is rotated by this much, or shuffled if it is 4 or more. */
  readonly rotation: number;
  /** The position of the values in `oddValues`. */
  readonly family: number;
}

export const inputs: fc.Arbitrary<Input> = fc.record({
  system: fc.nat(specs.length - 1),
  schedule: fc.nat(schedules.length - 1),
  answers: fc.array(
    fc.constantFrom<Answer>(a, b, "silent", "never voted", a, a, b, c, "silent", "silent", ...older),
    {
      minLength: 3,
      maxLength: 9,
      size: "max",
    },
  ),
  rotation: fc.nat(7),
  family: fc.nat(oddValues.length - 1),
});

function allAnswers(options: readonly Answer[], length: number): readonly (readonly Answer[])[] {
  return length === 0
    ? [[]]
    : allAnswers(options, length - 1).flatMap((list) => options.map((one) => [...list, one]));
}

const example = (
  system: number,
  schedule: number,
  answers: readonly Answer[],
  rest: Partial<Input> = {},
): Input => ({
  system,
  schedule,
  answers,
  rotation: 0,
  family: 0,
  ...rest,
});

export const examples: readonly Input[] = [
  // Three of four acceptors answer after one, two or three rounds.
  ...[0, 1, 2].flatMap((schedule) =>
    allAnswers([a, b, "never voted", [1, 0]], 3).map((answers) =>
      example(0, schedule, [...answers, "silent"]),
    ),
  ),
  ...allAnswers([a, b], 4).map((answers) => example(0, 0, answers)),
  ...allAnswers([a, b, "silent"], 4).map((answers) => example(1, 0, answers)),
  ...allAnswers([a, b], 3).map((answers) => example(2, 0, [...answers, b, b])),
  // Four values collide, and only the silent acceptor can complete a quorum for one of them.
  ...[0, 1, 2, 3].flatMap((rotation) =>
    [0, 1, 2, 3].map((family) => example(3, 3, [a, b, c, d, "silent"], { rotation, family })),
  ),
  // Two acceptors are silent, and two others have every mix of current votes, older votes and none.
  ...[6, 9].flatMap((system) =>
    allAnswers([a, b, "never voted", [1, 0], [1, 1]], 2).map((answers) =>
      example(system, 4, [b, ...answers, "silent", "silent"]),
    ),
  ),
  // A single vote in the latest round, against a value that would satisfy O4 in an earlier one.
  ...[2, 3, 4, 5].flatMap((schedule) =>
    older.flatMap((vote) =>
      [0, 1].map((rotation) => example(0, schedule, [a, vote, vote, "silent"], { rotation })),
    ),
  ),
];

export const large: readonly Input[] = [
  ...allAnswers([a, b], 3).map((answers) => example(specs.length, 0, [...answers, "silent"])),
  ...lateSchedules.flatMap((_, nth) =>
    allAnswers([a, [1, 1]], 3).map((answers) => example(0, schedules.length + nth, [...answers, "silent"])),
  ),
];

/** Sorted, so that the seed does not change which value comes first in the alphabet. */
export const labels = (random: Random): readonly string[] => valueLabels(random).slice(0, 4).toSorted();

export interface Situation {
  readonly spec: FastQuorumSpec;
  readonly quorums: FastQuorums;
  readonly rounds: readonly Round[];
  readonly fast: readonly Round[];
  readonly reports: readonly Report<string>[];
}

export function situationOf(input: Input, labelled: readonly string[]): Situation {
  const { spec, quorums } = systems[input.system]!;
  const { rounds, fast } = [...schedules, ...lateSchedules][input.schedule]!;
  const values = labelled.map((label, nth) => oddValues[input.family]![nth] ?? label);
  let heard = spec.acceptors;
  let reports: readonly Report<string>[] = [];
  for (const [nth, node] of spec.acceptors.entries()) {
    const answer = input.answers[nth] ?? input.answers[0]!;
    const others = heard.filter((one) => one !== node);
    if (answer === "silent" && quorums.isPhase1Quorum(others)) {
      heard = others;
      continue;
    }
    const [age, value] =
      answer === "silent" ? [0, 0] : answer === "never voted" ? [rounds.length, 0] : answer;
    const vrnd = rounds.at(-1 - age) ?? 0;
    // All votes of a classic round are for one value.
    const fixed = fast.includes(vrnd) ? undefined : reports.find((report) => report.vrnd === vrnd)?.vval;
    reports = withVote(reports, node, { vrnd, vval: vrnd === 0 ? null : (fixed ?? values[value]!) });
  }
  if (input.rotation >= 4) reports = createRandom(input.rotation, "reports").shuffle(reports);
  const start = input.rotation % reports.length;
  return { spec, quorums, rounds, fast, reports: [...reports.slice(start), ...reports.slice(0, start)] };
}

export function situationText({ spec, fast, reports }: Situation): string {
  const quorums =
    spec.kind === "sizes"
      ? `Any ${spec.sizes.fast} of the acceptors ${setText(spec.acceptors)} are a fast quorum.`
      : `The acceptors are ${setText(spec.acceptors)}, and the fast quorums are ${spec.fast.map(setText).join(", ")} and their supersets.`;
  const votes = reports.map(({ vrnd, vval, nodes }) =>
    vrnd === 0
      ? `${setText(nodes)} never voted`
      : `${setText(nodes)} voted for ${JSON.stringify(vval)} in ${fast.includes(vrnd) ? "fast" : "classic"} round ${vrnd}`,
  );
  return `${quorums} The coordinator hears that ${votes.join(", and ")}.`;
}
