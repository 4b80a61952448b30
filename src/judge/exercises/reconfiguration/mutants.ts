import type { NodeId, QuorumSystem } from "../../../protocols/core/index.ts";
import { defaultRules, type Slot, type Tenure } from "../../../protocols/multi-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { ReconfigurationModule, QuorumsOf } from "./port.ts";

const { inForceFrom, governs: configurationAt, hasVote } = defaultRules();

export const reference: ReconfigurationModule = {
  inForceFrom,
  configurationAt,
  hasVote,
  prepareRecipients(configurations, from, quorumsOf) {
    const first = configurationAt(configurations, from).number;
    const inForce = configurations.filter(({ number }) => number >= first);
    return [...new Set(inForce.flatMap(({ membership }) => quorumsOf(membership).acceptors))];
  },
  mayPropose(configurations, slot, promises, quorumsOf) {
    const quorums = quorumsOf(configurationAt(configurations, slot).membership);
    return quorums.isPhase1Quorum(promises.filter((node) => hasVote(node, quorums)));
  },
};

export const quorumsAt = (
  configurations: readonly Tenure[],
  slot: Slot,
  quorumsOf: QuorumsOf,
): QuorumSystem => quorumsOf(reference.configurationAt(configurations, slot).membership);

const everybody = (configurations: readonly Tenure[], quorumsOf: QuorumsOf): readonly NodeId[] => [
  ...new Set(configurations.flatMap(({ membership }) => quorumsOf(membership).acceptors)),
];

/** Wrong ideas about reconfiguration, the most common ones first. */
export const mutants = variationsOf(reference, {
  "puts a configuration in force from the next slot on": { inForceFrom: (slot) => slot + 1 },
  "puts a configuration in force in the slot in which it is chosen": { inForceFrom: (slot) => slot },
  "puts a configuration in force one slot too early": { inForceFrom: (slot, window) => slot + window - 1 },
  "puts a configuration in force one slot too late": { inForceFrom: (slot, window) => slot + window + 1 },
  ...inPlaceOf("configurationAt", {
    "uses the oldest configuration for every slot": (configurations) => configurations[0]!,
    "uses the newest configuration for every slot": (configurations) => configurations.at(-1)!,
    "uses a configuration only after its first slot": (configurations, slot) =>
      configurations.findLast(({ from }) => from < slot) ?? configurations[0]!,
    "already uses a configuration in the slot before its first": (configurations, slot) =>
      reference.configurationAt(configurations, slot + 1),
    "compares the slot with a configuration's number instead of its first slot": (configurations, slot) =>
      configurations.find(({ number }) => number >= slot) ?? configurations.at(-1)!,
  }),
  "gives everybody a vote": { hasVote: () => true },
  "gives nobody a vote": { hasVote: () => false },
  "adds no window to slot 0": { inForceFrom: (slot, window) => (slot === 0 ? 0 : slot + window) },
  "gives node 0 no vote": {
    hasVote: (node, quorums) => node !== 0 && reference.hasVote(node, quorums),
  },
  ...inPlaceOf("prepareRecipients", {
    "asks only the current members": (configurations, from, quorumsOf) =>
      quorumsAt(configurations, from, quorumsOf).acceptors,
    "asks only the members of the newest configuration": (configurations, _from, quorumsOf) =>
      quorumsOf(configurations.at(-1)!.membership).acceptors,
    "also asks former members": (configurations, _from, quorumsOf) => everybody(configurations, quorumsOf),
    "asks a node once for each of its configurations": (configurations, from, quorumsOf) =>
      configurations
        .filter(({ number }) => number >= reference.configurationAt(configurations, from).number)
        .flatMap(({ membership }) => quorumsOf(membership).acceptors),
    "asks only the new members": (configurations, from, quorumsOf) => {
      const known = quorumsAt(configurations, from, quorumsOf).acceptors;
      const asked = reference.prepareRecipients(configurations, from, quorumsOf);
      return configurations.length === 1 ? asked : asked.filter((node) => !known.includes(node));
    },
  }),
  ...inPlaceOf("mayPropose", {
    "proposes without enough promises": () => true,
    "never proposes": () => false,
    "checks the promises against the oldest configuration": (configurations, _slot, promises, quorumsOf) =>
      reference.mayPropose(configurations, 0, promises, quorumsOf),
    "checks the promises against the newest configuration": (configurations, _slot, promises, quorumsOf) =>
      reference.mayPropose(configurations, Infinity, promises, quorumsOf),
    "requires a quorum of every configuration": (configurations, _slot, promises, quorumsOf) =>
      configurations.every(({ from }) => reference.mayPropose(configurations, from, promises, quorumsOf)),
    "counts the promises of non-members": (configurations, slot, promises, quorumsOf) =>
      quorumsAt(configurations, slot, quorumsOf).isPhase1Quorum(promises),
    "requires a phase-2 quorum of promises": (configurations, slot, promises, quorumsOf) => {
      const quorums = quorumsAt(configurations, slot, quorumsOf);
      return quorums.isPhase2Quorum(promises.filter((node) => reference.hasVote(node, quorums)));
    },
    "requires a majority of the members, whatever the quorums are": (
      configurations,
      slot,
      promises,
      quorumsOf,
    ) => {
      const { acceptors } = quorumsAt(configurations, slot, quorumsOf);
      return 2 * promises.filter((node) => acceptors.includes(node)).length > acceptors.length;
    },
    "requires promises from all members": (configurations, slot, promises, quorumsOf) =>
      quorumsAt(configurations, slot, quorumsOf).acceptors.every((node) => promises.includes(node)),
  }),
});
