import { boolean } from "valibot";
import { exerciseWithPort, exportedAs } from "../../core/exercise.ts";
import { nodeIds, slot, tenure } from "../../core/shapes.ts";
import { oneReplacement, severalChanges } from "./agreement.ts";
import { sources } from "./configurations.ts";
import { firstSlot, inForce, recipients, votes, withMajorities, withOtherQuorums } from "./contract.ts";
import { mutants } from "./mutants.ts";
import { port } from "./port.ts";

const anyQuorums = "uses the slot's phase-1 quorums, which need not be majorities";
const anyChanges = "chooses exactly one value per slot through a series of reconfigurations";

/** Lamport, *Paxos Made Simple*, end of section 3; Lamport, Malkhi and Zhou, *Reconfiguring a State Machine* (2010). */
export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen in one slot",
  answers: {
    inForceFrom: slot,
    configurationAt: tenure,
    hasVote: boolean(),
    prepareRecipients: nodeIds,
    mayPropose: boolean(),
  },
  sources,
  points: 15,
  cases: [
    {
      name: "puts a new configuration in force one window after it was chosen",
      points: 2,
      hint: 1,
      why: "A leader that has not yet applied the change may be proposing in any slot of the window, with the old members, whose quorums need not intersect the new ones.",
      run: firstSlot,
    },
    {
      name: "finds the configuration that is in force in a slot",
      points: 2,
      hint: 2,
      why: "All nodes must use the same configuration for a slot, because the quorums of different configurations need not intersect.",
      run: inForce,
    },
    {
      name: "counts the votes of members, and no others",
      points: 1,
      hint: 3,
      why: "Quorums are guaranteed to intersect only if they consist of members.",
      run: votes,
    },
    {
      name: "sends its prepare to the members of this slot and all later slots",
      points: 2,
      hint: 2,
      why: "One phase 1 covers all of these slots, and a member that is never asked cannot contribute to a quorum in any of them.",
      run: recipients,
    },
    {
      name: "proposes exactly when a quorum of the slot's own members has promised",
      points: 2,
      hint: 3,
      why: "Only a phase-1 quorum of the slot's own members is sure to include a node that has accepted a value already chosen there.",
      run: withMajorities,
    },
    {
      name: anyQuorums,
      points: 1,
      hint: 3,
      why: "The promises must intersect every phase-2 quorum of the slot, and only `isPhase1Quorum` can tell whether those of its members do.",
      run: withOtherQuorums,
    },
    {
      name: "chooses exactly one value per slot while a member is replaced",
      points: 0,
      isRun: true,
      why: "When node 3 replaces node 2, a majority of the old members and a majority of the new ones can be disjoint, so only one of them may decide each slot.",
      run: oneReplacement,
    },
    {
      name: anyChanges,
      points: 0,
      isRun: true,
      why: "Leaders that have applied different prefixes of the log know different configurations, and must still use intersecting quorums in every slot.",
      run: severalChanges,
    },
  ],
  mutants,
  lessonFunctions: {
    firstSlotOf: exportedAs("inForceFrom"),
    mayPropose: {
      parameters: 2,
      without: [anyQuorums, anyChanges],
      build: (
        mayPropose: (promises: readonly number[], members: readonly number[]) => boolean,
        { configurationAt },
      ) => ({
        mayPropose: (configurations, slot, promises, quorumsOf) =>
          mayPropose(promises, quorumsOf(configurationAt(configurations, slot).membership).acceptors),
      }),
    },
  },
});
