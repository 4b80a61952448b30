/**
 * Runs of Paxos in one slot, between two leaders that have applied different prefixes of the log. Each asks the solution which
 * configuration is in force and whose replies count. Everything else follows the protocol.
 */
import * as fc from "fast-check";
import { sameData, type NodeSet } from "../../../protocols/core/index.ts";
import type { Membership, Slot, Tenure } from "../../../protocols/multi-paxos/index.ts";
import type { Run } from "../../core/exercise.ts";
import { allOf, generated, ifSuspect } from "../../core/generated.ts";
import { valueLabels } from "../../core/labels.ts";
import { quorumSystem, type QuorumSpec } from "../../core/port.ts";
import { nodesText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import {
  firstConfiguration,
  flexibleQuorums,
  joints,
  majorities,
  membershipText,
  simpleMemberships,
} from "./configurations.ts";
import { minimalSubsets, specOf, type ReconfigurationCalls } from "./port.ts";

interface Schedule {
  readonly initial: QuorumSpec;
  readonly window: number;
  /** The changes are chosen in consecutive slots, from `chosenIn` on. */
  readonly changes: readonly Membership[];
  readonly chosenIn: Slot;
  /** The contested slot, relative to `chosenIn + window`. */
  readonly offset: number;
  /** For each leader, how many slots before the contested one it has not applied. The window limits it. */
  readonly lags: readonly [number, number];
}

/** What a leader knows about the contested slot. */
interface View {
  readonly configurations: readonly Tenure[];
  /** The nodes that it sends its messages to. */
  readonly asked: NodeSet;
  /** The minimal sets of nodes that this leader regards as phase-2 quorums. */
  readonly quorums: readonly NodeSet[];
}

function viewOf(
  module: ReconfigurationCalls,
  schedule: Schedule,
  slot: Slot,
  next: Slot,
  trial: Trial,
): View {
  const { initial, window, changes, chosenIn } = schedule;
  const applied = changes.slice(0, Math.max(0, next - chosenIn)).map((membership, nth): Tenure => {
    trial.note(() => `Slot ${chosenIn + nth} makes the members ${membershipText(membership, initial)}.`);
    return { number: nth + 1, from: module.inForceFrom(chosenIn + nth, window), membership };
  });
  const known = [firstConfiguration, ...applied];
  const configurations = known.slice(known.findLastIndex(({ from }) => from <= next));
  const asked = [...new Set(module.prepareRecipients(configurations, next, initial))].sort((a, b) => a - b);
  const configuration = module.configurationAt(configurations, slot);
  if (!configurations.some((one) => sameData(one, configuration)))
    return { configurations, asked, quorums: [] };
  const spec = specOf(configuration.membership, initial);
  const nodes = new Set(known.flatMap(({ membership }) => specOf(membership, initial).acceptors));
  const reached = asked.filter((node) => nodes.has(node));
  const voters = trial.probe(() => reached.filter((node) => module.hasVote(node, spec)));
  for (const node of voters.filter((one) => !spec.acceptors.includes(one)))
    trial.note(() => `hasVote gives node ${node} a vote, although it is not a member.`);
  const system = quorumSystem(spec);
  return {
    configurations,
    asked: reached,
    quorums: minimalSubsets(voters, (some) => system.isPhase2Quorum(some)),
  };
}

function play(
  module: ReconfigurationCalls,
  schedule: Schedule,
  trial: Trial,
  values: readonly string[],
): void {
  const { initial, window, chosenIn, offset, lags } = schedule;
  const slot = Math.max(0, chosenIn + window + offset);
  const [a, b] = ["A", "B"].map((name, nth) => {
    const next = Math.max(0, slot - Math.min(lags[nth]!, window - 1));
    trial.note(
      () =>
        `Leader ${name} has applied the slots below ${next}, so a window of ${window} lets it propose in slot ${slot}.`,
    );
    return viewOf(module, schedule, slot, next, trial);
  }) as [View, View];
  const mayPropose = ({ configurations }: View, promises: NodeSet): boolean =>
    module.mayPropose(configurations, slot, promises, initial);

  trial.note(() => `A runs phase 1, and all the nodes that it asks promise.`);
  const isPrepared = mayPropose(a, a.asked);
  const isLive = trial.check("agreement", isPrepared && a.quorums.length > 0, () => ({
    sentence: `Leader A gets nothing chosen in slot ${slot}, although all the nodes that it asks, ${nodesText(a.asked)}, reply: ${isPrepared ? "configurationAt and hasVote leave it no phase-2 quorum" : "mayPropose finds their promises insufficient"}.`,
    expected: "a leader that hears from everybody gets its value chosen",
    why: "Safety is not enough: the log must go on growing across a reconfiguration.",
  }));
  if (!isLive || b.quorums.length === 0) return;

  // B adopts A's value unless its promises all come from nodes that have not accepted it.
  const outside = (accepters: NodeSet): NodeSet => b.asked.filter((node) => !accepters.includes(node));
  const accepters = trial.probe(() => a.quorums.find((quorum) => mayPropose(b, outside(quorum))));
  if (accepters === undefined) return;
  const [first, second] = values.map((value) => JSON.stringify(value));
  const promises = outside(accepters);
  trial.note(() => `${nodesText(accepters)} accept A's value ${first}, which is thereby chosen.`);
  trial.note(() => `B runs phase 1 at a higher ballot. ${nodesText(promises)} promise, and report no value.`);
  trial.invariant("agreement", !mayPropose(b, promises), () => ({
    sentence: `Two values are chosen in slot ${slot}. Leader A gets ${first} accepted by ${nodesText(accepters)}. Leader B then proposes with promises from ${nodesText(promises)}, none of which has seen that value, and gets ${second} accepted by ${nodesText(b.quorums[0]!)}.`,
    expected: "B's promises are enough only if they include a node that has accepted A's value",
  }));
}

function runs(
  initials: readonly QuorumSpec[],
  changes: fc.Arbitrary<readonly Membership[]>,
  count: number,
): Run<ReconfigurationCalls> {
  const lag = fc.constantFrom(0, 1, 1_000);
  const inputs: fc.Arbitrary<Schedule> = fc.record({
    initial: fc.constantFrom(...initials),
    window: fc.constantFrom(3, 1, 2, 8, 300),
    changes,
    chosenIn: fc.constantFrom(4, 0),
    offset: fc.constantFrom(0, -1, -1, 1, 2, 5),
    lags: fc.tuple(lag, lag),
  });
  const rule = "agreement";
  const faults = {
    inForceFrom: rule,
    configurationAt: rule,
    hasVote: rule,
    prepareRecipients: rule,
    mayPropose: rule,
  };
  const search = (runCount: number): Run<ReconfigurationCalls> =>
    generated({ labels: valueLabels, inputs, count: runCount, faults, play })(rule);
  return allOf(search(25), ifSuspect(search(count)));
}

export const oneReplacement = runs(majorities.slice(0, 1), fc.constant([simpleMemberships[1]!]), 200);

export const severalChanges = runs(
  [...majorities, ...flexibleQuorums],
  fc.array(fc.constantFrom(...simpleMemberships, ...joints), { maxLength: 6 }),
  300,
);
