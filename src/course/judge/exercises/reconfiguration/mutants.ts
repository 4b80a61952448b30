import type { NodeId, QuorumSystem } from "../../../../protocols/core/index.ts";
import { defaultRules, type Slot, type Tenure } from "../../../../protocols/multi-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../exercise.ts";
import type { ReconfigurationModule, QuorumsOf } from "./port.ts";

const { inForceFrom, governs, hasVote } = defaultRules();

export const reference: ReconfigurationModule = {
  inForceFrom,
  governs,
  hasVote,
  asksWhom(tenures, from, quorumsOf) {
    const first = governs(tenures, from).number;
    const inForce = tenures.filter(({ number }) => number >= first);
    return [...new Set(inForce.flatMap(({ membership }) => quorumsOf(membership).acceptors))];
  },
  mayPropose(tenures, slot, promises, quorumsOf) {
    const quorums = quorumsOf(governs(tenures, slot).membership);
    return quorums.isPhase1Quorum(promises.filter((node) => hasVote(node, quorums)));
  },
};

export const quorumsAt = (tenures: readonly Tenure[], slot: Slot, quorumsOf: QuorumsOf): QuorumSystem =>
  quorumsOf(reference.governs(tenures, slot).membership);

const everybody = (tenures: readonly Tenure[], quorumsOf: QuorumsOf): readonly NodeId[] => [
  ...new Set(tenures.flatMap(({ membership }) => quorumsOf(membership).acceptors)),
];

/** Wrong ideas about reconfiguration, the most common ones first. */
export const mutants = variationsOf(reference, {
  "puts a configuration in force from the next slot on": { inForceFrom: (slot) => slot + 1 },
  "puts a configuration in force in the slot in which it is chosen": { inForceFrom: (slot) => slot },
  "puts a configuration in force one slot too early": { inForceFrom: (slot, window) => slot + window - 1 },
  "puts a configuration in force one slot too late": { inForceFrom: (slot, window) => slot + window + 1 },
  ...inPlaceOf("governs", {
    "uses the oldest configuration for every slot": (tenures) => tenures[0]!,
    "uses the newest configuration for every slot": (tenures) => tenures.at(-1)!,
    "uses a configuration only after its first slot": (tenures, slot) =>
      tenures.findLast(({ from }) => from < slot) ?? tenures[0]!,
    "already uses a configuration in the slot before its first": (tenures, slot) =>
      reference.governs(tenures, slot + 1),
    "compares the slot with a tenure's number instead of its first slot": (tenures, slot) =>
      tenures.find(({ number }) => number >= slot) ?? tenures.at(-1)!,
  }),
  "gives everybody a vote": { hasVote: () => true },
  "gives nobody a vote": { hasVote: () => false },
  "adds no window to slot 0": { inForceFrom: (slot, window) => (slot === 0 ? 0 : slot + window) },
  "gives node 0 no vote": {
    hasVote: (node, quorums) => node !== 0 && reference.hasVote(node, quorums),
  },
  ...inPlaceOf("asksWhom", {
    "asks only the current members": (tenures, from, quorumsOf) =>
      quorumsAt(tenures, from, quorumsOf).acceptors,
    "asks only the members of the newest configuration": (tenures, _from, quorumsOf) =>
      quorumsOf(tenures.at(-1)!.membership).acceptors,
    "also asks former members": (tenures, _from, quorumsOf) => everybody(tenures, quorumsOf),
    "asks a node once for each of its tenures": (tenures, from, quorumsOf) =>
      tenures
        .filter(({ number }) => number >= reference.governs(tenures, from).number)
        .flatMap(({ membership }) => quorumsOf(membership).acceptors),
    "asks only the new members": (tenures, from, quorumsOf) => {
      const known = quorumsAt(tenures, from, quorumsOf).acceptors;
      const asked = reference.asksWhom(tenures, from, quorumsOf);
      return tenures.length === 1 ? asked : asked.filter((node) => !known.includes(node));
    },
  }),
  ...inPlaceOf("mayPropose", {
    "proposes without enough promises": () => true,
    "never proposes": () => false,
    "checks the promises against the oldest configuration": (tenures, _slot, promises, quorumsOf) =>
      reference.mayPropose(tenures, 0, promises, quorumsOf),
    "checks the promises against the newest configuration": (tenures, _slot, promises, quorumsOf) =>
      reference.mayPropose(tenures, Infinity, promises, quorumsOf),
    "requires a quorum of every configuration": (tenures, _slot, promises, quorumsOf) =>
      tenures.every(({ from }) => reference.mayPropose(tenures, from, promises, quorumsOf)),
    "counts the promises of non-members": (tenures, slot, promises, quorumsOf) =>
      quorumsAt(tenures, slot, quorumsOf).isPhase1Quorum(promises),
    "requires a phase-2 quorum of promises": (tenures, slot, promises, quorumsOf) => {
      const quorums = quorumsAt(tenures, slot, quorumsOf);
      return quorums.isPhase2Quorum(promises.filter((node) => reference.hasVote(node, quorums)));
    },
    "requires a majority of the members, whatever the quorums are": (tenures, slot, promises, quorumsOf) => {
      const { acceptors } = quorumsAt(tenures, slot, quorumsOf);
      return 2 * promises.filter((node) => acceptors.includes(node)).length > acceptors.length;
    },
    "requires promises from all members": (tenures, slot, promises, quorumsOf) =>
      quorumsAt(tenures, slot, quorumsOf).acceptors.every((node) => promises.includes(node)),
  }),
});
