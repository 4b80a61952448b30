import type { Run } from "../../../engine/sim/index.ts";
import { show, voteSheet, type SheetFigure } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { majority, milliseconds, nodes } from "../../../protocols/core/index.ts";
import { propose, singleDecree, type SingleDecree } from "../../../protocols/single-decree/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { paxosRun } from "../../listings/index.ts";
import {
  acceptorThatWrites,
  chosenIn,
  crash,
  powerCut,
  reconnect,
  restart,
  separate,
  steadyNetwork,
} from "../../scenarios/index.ts";
import { andheri, bandra, kurla } from "../../scenarios/wards.ts";
import { showSpaceTime } from "../output.ts";

/** Draws a run in which Kurla restarts with nothing on its disk. */
export function forgottenVote(): ReturnType<typeof paxosRun> {
  // Andheri is cut off during the first ballot, and Bandra during the second.
  const run = paxosRun(3, {
    schedule: [
      separate("first cut", [[bandra, kurla], [andheri]]),
      propose(bandra, "drains"),
      crash(kurla, milliseconds(42)),
      restart(kurla, milliseconds(44), "lost"),
      reconnect("first cut", milliseconds(46)),
      separate("second cut", [[bandra], [kurla, andheri]], milliseconds(46)),
      propose(andheri, "pumps", milliseconds(50)),
    ],
  });
  show(voteSheet(run.trace, { title: "Kurla forgets a vote, and two values are chosen" }));
  return run;
}

/** Shows a run in which Kurla restarts with its promise kept only in memory. */
export function forgottenPromise(): {
  readonly forgotten: Run<SingleDecree<string>>;
  readonly forgottenSheet: SheetFigure;
} {
  const forgotten = powerCut({
    acceptor: acceptorThatWrites((before, after) => after.accepted !== before.accepted),
  });
  const { trace } = forgotten;
  const forgottenSheet = voteSheet(trace, { title: "The votes at its end" });
  show(
    player(forgotten, {
      title: "Kurla forgets a promise, and two values are chosen",
      milestones: chosenIn(trace),
    }),
  );
  show(voteSheet(trace, { title: "The same run, just before Kurla restarts", until: milliseconds(33) }));
  show(forgottenSheet);
  return { forgotten, forgottenSheet };
}

/** Draws the messages and the writes of a ballot without failures. */
export function writesOfOneBallot(): void {
  const { trace } = simulate({
    protocol: singleDecree<string>({ quorums: majority(nodes(3)), learners: [bandra] }),
    nodes: ["Bandra", "Kurla", "Andheri"],
    network: steadyNetwork,
    seed: 1,
    untilTime: milliseconds(45),
    schedule: [propose(bandra, "drains")],
  });
  showSpaceTime(trace, {
    title: "The writes of one ballot",
    persists: true,
    colourBy: "value",
    filter: ({ from, to }) => from !== to,
  });
}

/** Draws a run in which Bandra forgets its ballot, and uses it again. */
export function reusedBallot(): ReturnType<typeof paxosRun> {
  const oldAccept = { kind: "accept", ballot: { round: 1, node: bandra }, value: "drains" } as const;
  const run = paxosRun(3, {
    schedule: [
      propose(bandra, "drains"),
      crash(bandra, milliseconds(21)),
      restart(bandra, milliseconds(22), "lost"),
      propose(bandra, "pumps", milliseconds(24)),
    ],
    messageFaults: [
      { from: bandra, to: bandra, message: oldAccept },
      ...[kurla, andheri].map((to) => ({ from: bandra, to, message: oldAccept, delay: milliseconds(10) })),
    ],
  });
  show(voteSheet(run.trace, { title: "One ballot with two values" }));
  return run;
}
