/** Single calls of each function. Each has exactly one correct answer. */
import * as fc from "fast-check";
import { sameData, type NodeId } from "../../../protocols/core/index.ts";
import type { Membership, Slot, Tenure } from "../../../protocols/multi-paxos/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { quorumSystem, type QuorumSpec } from "../../core/port.ts";
import { nodesText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import {
  firstConfiguration,
  flexibleQuorums,
  joints,
  majorities,
  memberLists,
  membershipText,
  simpleMemberships,
  configurationsText,
} from "./configurations.ts";
import { specOf, type ReconfigurationCalls } from "./port.ts";

const everybody = [...new Set(memberLists.flat())].sort((a, b) => a - b);

export const firstSlot = generated<ReconfigurationCalls, readonly [number, number], null>({
  labels: () => null,
  inputs: fc.tuple(fc.constantFrom(4, 0, 1, 9, 70_000), fc.constantFrom(3, 1, 2, 8, 300)),
  count: 120,
  faults: { inForceFrom: "window" },
  play(module, [chosenIn, window], trial) {
    const slot = module.inForceFrom(chosenIn, window);
    trial.check("window", slot === chosenIn + window, () => ({
      sentence: `A configuration is chosen in slot ${chosenIn}, the window is ${window}, and inForceFrom puts it in force from slot ${slot}.`,
      expected: String(chosenIn + window),
      ...(slot > chosenIn + window && {
        why: "Every leader already knows the configuration a whole window later, so waiting longer only keeps the old members in service.",
      }),
    }));
  },
})("window");

export const votes = generated<ReconfigurationCalls, QuorumSpec, null>({
  labels: () => null,
  examples: [...majorities, ...flexibleQuorums],
  inputs: fc
    .shuffledSubarray([0, 1, 2, 3, 4, 5, 10, 33, 226], { minLength: 1 })
    .map((acceptors): QuorumSpec => ({ kind: "majority", acceptors })),
  count: 8,
  // Cut to 8 bits, these are the ids of nodes that are not members.
  large: [{ kind: "majority", acceptors: [257, 258, 2 ** 16 + 3] }],
  faults: { hasVote: "members vote" },
  play(module, quorums, trial) {
    for (const node of new Set([...everybody, ...quorums.acceptors])) {
      const isMember = quorums.acceptors.includes(node);
      trial.probe(() =>
        trial.check("members vote", module.hasVote(node, quorums) === isMember, () => ({
          sentence: `The members are ${nodesText(quorums.acceptors)}, and hasVote ${isMember ? "denies" : "gives"} node ${node} a vote.`,
          expected: String(isMember),
          ...(isMember && {
            why: "A member whose vote is ignored counts as failed, so the cluster tolerates one failure fewer.",
          }),
        })),
      );
    }
  },
})("members vote");

/** A node's configurations, and a slot in one of them. */
interface Situation {
  readonly configurations: readonly Tenure[];
  readonly initial: QuorumSpec;
  readonly slot: Slot;
  /** The index of the configuration that is in force in `slot`. */
  readonly current: number;
  /** A bit mask that selects some of that configuration's members. */
  readonly someMembers: number;
  readonly nonMembers: readonly NodeId[];
}

/** The check of one function, on lists of configurations that are made of these quorums and memberships. */
function onConfigurations(
  {
    call,
    rule,
    count,
  }: { readonly call: keyof ReconfigurationCalls; readonly rule: string; readonly count: number },
  initials: readonly QuorumSpec[],
  memberships: readonly Membership[],
  play: (module: ReconfigurationCalls, situation: Situation, trial: Trial) => void,
): Run<ReconfigurationCalls> {
  const change = fc.record({
    membership: fc.constantFrom(...memberships),
    gap: fc.constantFrom<number>(4, 1, 9, 1_000),
  });
  const inputs = fc.record({
    initial: fc.constantFrom(...initials),
    changes: fc.oneof(
      { withCrossShrink: true },
      fc.array(change, { maxLength: 2 }),
      fc.array(change, { maxLength: 7 }),
    ),
    // A node forgets the configurations whose slots it has applied, so the first number need not be 0.
    firstNumber: fc.constantFrom<number>(0, 0, 1, 8),
    nth: fc.nat(7),
    offset: fc.constantFrom(0, 5_000, 1),
    someMembers: fc.nat(31),
    nonMembers: fc.oneof(fc.constantFrom([], everybody), fc.subarray(everybody)),
  });
  // A correct `prepareRecipients` may visit every slot up to the last configuration.
  const farGap = (call === "prepareRecipients" ? 1_000 : 2 ** 32) - 10;
  return generated({
    labels: (random) => 10 * random.integer(2, 3),
    inputs,
    count,
    large: [
      // The first and the last of many configurations.
      ...[0, 70].map((nth) => ({ length: 70, gap: 4, firstNumber: 0, nth })),
      // Two configurations, of which the second overflows with its number and with its first slot.
      ...[0, 1].map((nth) => ({ length: 2, gap: farGap, firstNumber: 2 ** 16 - 1, nth })),
    ].map(({ length, gap, firstNumber, nth }) => ({
      initial: initials[0]!,
      changes: Array.from({ length }, (_, index) => ({
        membership: memberships.at(index < length - 1 ? 0 : -1)!,
        gap,
      })),
      firstNumber,
      nth,
      offset: 0 as const,
      someMembers: 31,
      nonMembers: [],
    })),
    faults: { [call]: rule },
    play(module: ReconfigurationCalls, { changes, firstNumber, nth, offset, ...rest }, trial, start: Slot) {
      const configurations: Tenure[] = firstNumber === 0 || changes.length === 0 ? [firstConfiguration] : [];
      for (const { membership, gap } of changes) {
        const last = configurations.at(-1);
        const [number, from] = last === undefined ? [firstNumber, start] : [last.number + 1, last.from + gap];
        configurations.push({ number, from, membership });
      }
      const current = nth % configurations.length;
      const slot = Math.min(
        configurations[current]!.from + offset,
        (configurations[current + 1]?.from ?? Infinity) - 1,
      );
      play(module, { ...rest, configurations, slot, current }, trial);
    },
  })(rule);
}

export const inForce = onConfigurations(
  { call: "configurationAt", rule: "in force", count: 160 },
  majorities.slice(0, 1),
  [...simpleMemberships.slice(1, 3), ...joints],
  (module, { configurations, slot, current }, trial) => {
    const configuration = module.configurationAt(configurations, slot);
    const isKnown = configurations.some((one) => sameData(one, configuration));
    trial.check("in force", sameData(configuration, configurations[current]), () => ({
      sentence: `${configurationsText(configurations)}. For slot ${slot}, configurationAt returns ${isKnown ? `the one that begins at slot ${configuration.from}` : "a configuration that is none of these"}.`,
      expected: literal(configurations[current]),
    }));
  },
);

export const recipients = onConfigurations(
  { call: "prepareRecipients", rule: "asks", count: 200 },
  [...majorities, ...flexibleQuorums],
  [...simpleMemberships, ...joints],
  (module, { configurations, initial, slot, current }, trial) => {
    const members = configurations.map(({ membership }) => specOf(membership, initial).acceptors);
    const wanted = [...new Set(members.slice(current).flat())];
    const asked = module.prepareRecipients(configurations, slot, initial);
    const isComplete = wanted.every((node) => asked.includes(node));
    trial.check("asks", isComplete && asked.length === wanted.length, () => ({
      sentence: `${configurationsText(configurations)}, with the members ${members.map(nodesText).join(", ")}. For slot ${slot} and all later slots, prepareRecipients returns ${literal(asked)}.`,
      expected: `the nodes ${nodesText(wanted)}, each once, in any order`,
      ...(isComplete && {
        why: "A second prepare to the same node is wasted, and so is one to a node that has no vote in any of these slots.",
      }),
    }));
  },
);

const proposals = (rule: string, initials: readonly QuorumSpec[], memberships: readonly Membership[]) =>
  onConfigurations(
    { call: "mayPropose", rule, count: 400 },
    initials,
    memberships,
    (module, situation, trial) => {
      const { configurations, initial, slot, current, someMembers, nonMembers } = situation;
      const { membership } = configurations[current]!;
      const quorums = quorumSystem(specOf(membership, initial));
      const members = quorums.acceptors.filter((_, nth) => (someMembers >> nth) % 2 === 1);
      const others = nonMembers.filter((node) => !quorums.acceptors.includes(node));
      const promises = [...members, ...others].sort((a, b) => a - b);
      const isEnough = quorums.isPhase1Quorum(members);
      trial.check(rule, module.mayPropose(configurations, slot, promises, initial) === isEnough, () => ({
        sentence: `${configurationsText(configurations)}. In slot ${slot}, the members are ${membershipText(membership, initial)}. With promises from ${nodesText(promises)}, mayPropose returns ${!isEnough}.`,
        expected: String(isEnough),
        ...(isEnough && {
          why: "A phase-1 quorum of the slot's own members is enough. A leader that waits for more is blocked by nodes that may have failed or left for good.",
        }),
      }));
    },
  );

export const withMajorities = proposals("majority promises", majorities, simpleMemberships);
export const withOtherQuorums = proposals("flexible promises", flexibleQuorums, [
  ...joints,
  simpleMemberships[2]!,
]);
