/**
 * The checks shared by the exercises about quorums.
 *
 * A solution approves a quorum system by returning its sizes, by calling them safe, or by finding no gap in its lists. A gap is a
 * choice of quorums that must intersect but do not. If approved quorums have a gap, the judge uses it to construct a run of Paxos
 * in which two values are chosen.
 */
import * as fc from "fast-check";
import type { NodeSet, QuorumSystem } from "../../protocols/core/index.ts";
import { singleDecreePhrases } from "../../protocols/single-decree/index.ts";
import type { Finding, Run } from "./exercise.ts";
import { generated } from "./generated.ts";
import { modelCheck } from "./model-check.ts";
import {
  family,
  labels,
  onSizes,
  quorumLists,
  twoListExamples,
  type Labels,
  type TwoLists,
} from "./quorum-inputs.ts";
import { common, firstDisjoint, range, sameMembers, setText, subsets, type ByPhase } from "./quorums.ts";
import type { Explanation, Trial } from "./trial.ts";
import { paxosModel } from "./run-names.ts";

/** Tests a safety invariant. The steps of `run` are printed after the call whose answer leads to them. */
export const checkSafety = (
  trial: Trial,
  rule: string,
  holds: boolean,
  explain: () => Explanation & { readonly run: readonly string[] },
): boolean =>
  trial.invariant(rule, holds, () => {
    const { run, ...explanation } = explain();
    for (const step of run) trial.note(() => step);
    return explanation;
  });

/** How two values are chosen if a phase-1 quorum has no member in common with a phase-2 quorum, or with two fast quorums. */
export function twoValuesRun(phase1: NodeSet, first: NodeSet, second: NodeSet = first): readonly string[] {
  // A set, because these quorums can have a million members.
  const asked = new Set(phase1);
  const heardOf = (quorum: NodeSet): NodeSet => quorum.filter((node) => asked.has(node));
  const missed = [first, second].find((quorum) => heardOf(quorum).length === 0);
  if (missed !== undefined)
    return [
      `The quorum ${setText(missed)} accepts "drains", which is thereby chosen.`,
      `A later proposer runs phase 1 with ${setText(phase1)}, where nothing has been accepted.`,
      `It is free to propose "pumps", which is chosen too.`,
    ];
  return [
    `In a fast round, ${setText(first)} accepts "drains", which is thereby chosen, while ${setText(heardOf(second))} accepts "pumps".`,
    `The coordinator runs phase 1 with ${setText(phase1)}, and hears exactly what it would hear if ${setText(second)} had chosen "pumps".`,
    `In that case it would have to propose "pumps", so it does, and "pumps" is chosen too.`,
  ];
}

/** How many replies a node waits for if it is told to wait for `size`, which may be a fraction or 0. */
export const awaited = (size: number): number => Math.max(1, Math.ceil(size));

/** @param claim the call that approves these sizes, with its answer. */
export function checkIntersection(
  trial: Trial,
  rule: string,
  { count, phase1, phase2 }: ByPhase<number> & { readonly count: number },
  claim: string,
  expected: string,
): boolean {
  return checkSafety(trial, rule, awaited(phase1) + awaited(phase2) > count, () => {
    const [first, second] = [range(0, awaited(phase1)), range(count - awaited(phase2), count)];
    return {
      sentence: `${claim}, but among ${count} acceptors the quorums ${setText(first)} and ${setText(second)} have no member in common.`,
      expected,
      run: twoValuesRun(first, second),
    };
  });
}

export const notACount = "Nodes are counted in whole numbers, and a quorum has at least one member.";

/** Tests that a size which has been found safe is the smallest safe one. */
export function checkSmallest(
  trial: Trial,
  rule: string,
  call: string,
  size: number,
  smallest: number,
): void {
  trial.check(rule, size === smallest, () => ({
    expected: String(smallest),
    ...(Number.isInteger(size) && size > smallest
      ? { sentence: `${call} is ${size}, but quorums of ${smallest} are large enough.` }
      : { sentence: `${call} is ${size}, which cannot be the size of a quorum.`, why: notACount }),
  }));
}

/** The suite for a function that says whether quorums of two sizes always intersect. Its rules are `unsafe` and `safe`. */
export const sizeVerdicts = <Calls extends object>(
  name: keyof Calls & string,
  ask: (module: Calls, count: number, sizes: ByPhase<number>) => { call: string; answer: boolean },
  largest?: number,
): ((rule: string) => Run<Calls>) =>
  onSizes<Calls>(
    {
      faults: faultsOf(name, "unsafe"),
      exhaustive: 7,
      kinds: [(count, phase1) => count - phase1 + 1],
      largest,
    },
    (module, count, [phase1, phase2 = 1], trial) => {
      const { call, answer } = ask(module, count, { phase1, phase2 });
      if (phase1 + phase2 > count)
        trial.check("safe", answer, () => ({
          sentence: `${call} is false, but two disjoint quorums of these sizes would need ${phase1 + phase2} acceptors, not ${count}.`,
          expected: "true",
        }));
      else if (answer)
        checkIntersection(trial, "unsafe", { count, phase1, phase2 }, `${call} is true`, "false");
      else trial.covers("unsafe");
    },
  );

const faultsOf = <Calls>(name: keyof Calls, rule: string) =>
  ({ [name]: rule }) as Partial<Record<keyof Calls, string>>;

/** A phase-1 quorum, followed by one or two phase-2 quorums, each with the list that it has to come from. */
export type Witness = readonly {
  readonly kind: string;
  readonly quorum: NodeSet;
  readonly list: readonly NodeSet[];
}[];

function witnessText(witness: Witness): string {
  const names = witness.map(({ kind, quorum }) => `the ${kind} quorum ${setText(quorum)}`);
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

function flawOf(witness: Witness): string | null {
  const unlisted = witness.find(({ quorum, list }) => !list.some((one) => sameMembers(one, quorum)));
  if (unlisted !== undefined)
    return `${setText(unlisted.quorum)} is not in the list of ${unlisted.kind} quorums`;
  const [shared] = common(...witness.map(({ quorum }) => quorum));
  return shared === undefined ? null : `acceptor ${shared} is in each of them`;
}

/** Checks the `answer` of a search for quorums without a common member. `gap` is one correct answer. */
export function checkGap(
  trial: Trial,
  rule: string,
  name: string,
  answer: Witness | null,
  gap: Witness | null,
): void {
  const expected = (): string =>
    gap === null ? "null" : `any listed quorums that must intersect and do not, such as ${witnessText(gap)}`;
  if (answer === null) {
    checkSafety(trial, rule, gap === null, () => ({
      sentence: `${name} returns null, but ${witnessText(gap!)} have no member in common.`,
      expected: expected(),
      run: twoValuesRun(gap![0]!.quorum, gap![1]!.quorum, gap![2]?.quorum),
    }));
    return;
  }
  const flaw = flawOf(answer);
  trial.check(rule, flaw === null, () => ({
    sentence: `${name} returns ${witnessText(answer)}, but ${flaw}.`,
    expected: expected(),
    ...(gap !== null && {
      why: "Whoever repairs the quorum system needs to know which of its quorums are at fault.",
    }),
  }));
}

/** Includes lists of large quorums. Those are rarely disjoint, so the solution may have to find the only disjoint pair. */
const lists = fc.oneof(quorumLists(1, 3), quorumLists(2, 4), quorumLists(3, 7));

/** The suite for a function that searches two lists for a disjoint pair. Its rules are `gap` and `no gap`. */
export const disjointPairs = <Calls extends object>(
  name: keyof Calls & string,
  ask: (module: Calls, lists: ByPhase<readonly NodeSet[]>) => ByPhase<NodeSet> | null,
): ((rule: string) => Run<Calls>) =>
  generated<Calls, TwoLists, Labels>({
    labels,
    examples: twoListExamples,
    inputs: fc.record({ family, phase1: lists, phase2: lists }),
    count: 250,
    faults: faultsOf(name, "gap"),
    play(module, input, trial, label) {
      const phase1 = label.quorums(input.family, input.phase1);
      const phase2 = label.quorums(input.family, input.phase2);
      const witness = (pair: ByPhase<NodeSet> | null): Witness | null =>
        pair && [
          { kind: "phase-1", quorum: pair.phase1, list: phase1 },
          { kind: "phase-2", quorum: pair.phase2, list: phase2 },
        ];
      const gap = witness(firstDisjoint(phase1, phase2));
      checkGap(trial, gap === null ? "no gap" : "gap", name, witness(ask(module, { phase1, phase2 })), gap);
    },
  });

/**
 * A check that runs the whole protocol with quorums that the solution has computed.
 *
 * @param configure returns the solution's answer as a sentence, the correct answer, and what goes wrong in a run.
 */
export const protocolRun =
  <Calls extends object>(
    configure: (module: Calls) => { claim: string; expected: string; finding: Finding | null },
  ): Run<Calls> =>
  (module, _, judging) => {
    const transcript = judging.transcript();
    const { claim, expected, finding } = configure(transcript.recording(module));
    return (
      finding && { ...finding, sentence: `${claim}. ${finding.sentence}`, calls: transcript.lines(expected) }
    );
  };

export const noQuorum: Finding = {
  sentence: "Even all acceptors together are not a quorum, so no value can be chosen.",
};

/**
 * Checks Paxos with these quorums. Flexible Paxos proves that intersecting quorums are safe, so the model checker runs only if
 * two quorums are disjoint, to produce a counterexample.
 */
export function paxosWith(quorums: QuorumSystem): Finding | null {
  const { acceptors } = quorums;
  if (!quorums.isPhase1Quorum(acceptors) || !quorums.isPhase2Quorum(acceptors)) return noQuorum;
  const groups = subsets(acceptors).slice(1);
  const phase1 = groups.filter((group) => quorums.isPhase1Quorum(group));
  const phase2 = groups.filter((group) => quorums.isPhase2Quorum(group));
  if (firstDisjoint(phase1, phase2) === null) return null;
  const bounds = { acceptors: acceptors.length, proposers: 2, ballots: 2 };
  return modelCheck(
    paxosModel({ ...bounds, nacks: "unsaid", quorums, ...(quorums.sizes && { acceptorsAre: "alike" }) }),
    singleDecreePhrases,
  );
}
