/** The vote sheets of runs in which several ballots compete. */
import { show, voteSheet, type SheetFigure } from "../../../figures/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { propose } from "../../../protocols/single-decree/index.ts";
import { paxosRun } from "../../listings/index.ts";
import { reconnect, separate } from "../../scenarios/index.ts";
import { lose } from "../lost-messages.ts";

type PaxosTrace = ReturnType<typeof paxosRun>["trace"];

/** Each of three proposers is cut off after its own vote, and then Bandra starts a fourth ballot. */
function scatteredTrace(): PaxosTrace {
  return paxosRun(3, {
    schedule: [
      ...["drains", "pumps", "pumps"].flatMap((value, node) => [
        propose(node, value, milliseconds(35 * node)),
        separate(
          `cut ${node}`,
          [[node], [0, 1, 2].filter((other) => other !== node)],
          milliseconds(35 * node + 21),
        ),
      ]),
      reconnect("cut 0", milliseconds(56)),
      reconnect("cut 1", milliseconds(91)),
      propose(0, "drains", milliseconds(100)),
    ],
  }).trace;
}

/** Three ballots again, but Andheri wants the drains, and Bandra votes at 1:2 instead of 1:0. */
function togetherTrace(): PaxosTrace {
  return paxosRun(3, {
    schedule: ["drains", "pumps", "drains", "pumps"].map((value, nth) =>
      propose(nth % 3, value, milliseconds(35 * nth)),
    ),
    messageFaults: [
      ...lose("accept", 0, [0, 1, 2]),
      ...lose("prepare", 1, [0]),
      ...lose("accept", 1, [0, 2], "pumps"),
      ...lose("prepare", 2, [1]),
      ...lose("accept", 2, [1]),
      { from: 0, to: 2, message: { kind: "prepare", ballot: { round: 2, node: 0 } } },
    ],
  }).trace;
}

/** Draws the vote sheet of three ballots with one vote each. */
export function scatteredVotes(): { readonly scattered: PaxosTrace; readonly scatteredSheet: SheetFigure } {
  const scattered = scatteredTrace();
  const scatteredSheet = voteSheet(scattered, {
    title: "Three ballots, with one vote each",
    until: milliseconds(95),
  });
  show(scatteredSheet);
  return { scattered, scatteredSheet };
}

/** Draws a fourth ballot, what its proposer is told, and two votes at one ballot. */
export function fourthBallot(): Readonly<
  Record<"scatteredEnd" | "scatteredView" | "togetherSheet", SheetFigure>
> {
  const scattered = scatteredTrace();
  const scatteredEnd = voteSheet(scattered, {
    title: "Bandra starts a fourth ballot, and the pumps win",
    until: milliseconds(150),
  });
  const scatteredView = voteSheet(scattered, { seenBy: "2:0" });
  const togetherSheet = voteSheet(togetherTrace(), {
    title: "If both votes for the drains are at one ballot",
    until: milliseconds(130),
  });
  show(scatteredEnd);
  show(scatteredView);
  show(togetherSheet);
  return { scatteredEnd, scatteredView, togetherSheet };
}

/** Draws the four steps of the proof on two vote sheets. */
export function safetyProof(): readonly SheetFigure[] {
  // Three ballots, 31 ms apart. The drains are chosen in the first, and the other two proposers want the pumps.
  const proofRun = paxosRun(5, {
    untilTime: milliseconds(86),
    schedule: ["drains", "pumps", "pumps"].map((value, node) =>
      propose(node, value, milliseconds(31 * node)),
    ),
    messageFaults: [
      ...lose("prepare", 0, [2, 4]),
      ...lose("accept", 0, [2, 4]),
      ...lose("prepare", 1, [2, 3]),
      ...lose("accept", 1, [0, 2, 3]),
      ...lose("prepare", 2, [0, 1]),
      ...lose("accept", 2, [2]),
    ],
  }).trace;
  const [b, between, c] = ["1:0", "1:1", "1:2"];
  const labels = { [b]: "b", [between]: "b′", [c]: "c" };
  const proofSheets = [
    voteSheet(proofRun, {
      title: "Steps 1 and 2: Dadar is in both quorums, and voted first",
      labels,
      rings: [
        { acceptor: "Dadar", ballot: b, text: "votes in b" },
        { acceptor: "Dadar", ballot: c, text: "promises c" },
        { acceptor: "Dadar", ballot: between, text: "too late" },
      ],
    }),
    voteSheet(proofRun, {
      title: "Steps 3 and 4: what the proposer of c is told",
      labels,
      seenBy: c,
      rings: [
        { acceptor: "Dadar", ballot: b, text: "b or higher" },
        { acceptor: "Colaba", ballot: between, text: "highest" },
      ],
    }),
  ];
  for (const sheet of proofSheets) show(sheet);
  return proofSheets;
}
