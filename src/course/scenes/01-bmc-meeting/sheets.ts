/** The vote sheets of a run with three voters and three ballots. */
import type { Trace } from "../../../engine/sim/index.ts";
import { show, voteSheet, type SheetFigure } from "../../../figures/index.ts";
import { majority, milliseconds } from "../../../protocols/core/index.ts";
import { propose, singleDecree, type SingleDecree } from "../../../protocols/single-decree/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { steadyNetwork } from "../../scenarios/index.ts";
import { andheri, bandra, kurla } from "../../scenarios/wards.ts";
import { lose } from "../lost-messages.ts";

const numbered = { "1:3": "ballot 1", "1:4": "ballot 2" };

/** The three proposers are nodes 3 to 5, and begin 31 ms apart. Every message takes 10 ms. */
function threeBallots(): Trace<SingleDecree<string>> {
  return simulate({
    protocol: singleDecree<string>({ quorums: majority([bandra, kurla, andheri]), learners: [bandra] }),
    nodes: ["Bandra", "Kurla", "Andheri", "Colaba", "Dadar", "Mulund"],
    network: steadyNetwork,
    seed: 1,
    untilTime: milliseconds(85),
    schedule: ["drains", "pumps", "drains"].map((plan, nth) =>
      propose(3 + nth, plan, milliseconds(31 * nth)),
    ),
    messageFaults: [
      ...lose("prepare", 3, [andheri]),
      ...lose("accept", 3, [kurla, andheri], "drains"),
      ...lose("prepare", 4, [bandra]),
      ...lose("accept", 4, [bandra], "pumps"),
      ...lose("prepare", 5, [andheri]),
    ],
  }).trace;
}

/** Draws the promises and votes in the first two ballots. */
export function firstTwoBallots(): SheetFigure {
  const sheet = voteSheet(threeBallots(), {
    title: "Two promises for ballot 2, and ballot 1 can never win",
    until: milliseconds(55),
    labels: numbered,
  });
  show(sheet);
  return sheet;
}

/** Draws what two answers tell the proposer of ballot 3. */
export function thirdBallot(): SheetFigure {
  const sheet = voteSheet(threeBallots(), {
    title: "What two answers tell the proposer of ballot 3",
    seenBy: "1:5",
    labels: { ...numbered, "1:5": "ballot 3" },
  });
  show(sheet);
  return sheet;
}
