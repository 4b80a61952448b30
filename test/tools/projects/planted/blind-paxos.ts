// Model-made safety bugs, written without reading or running the judge. Each has a run in which clients
// receive two different values, or a value that nobody proposed.
import { solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const twoPhase = plantIn("paxos-server", solutionText("two-phase-paxos"));
const fast = plantIn("paxos-server", solutionText("fast-ballot-paxos"));

export const blindPaxosBugs: readonly PlantedBug[] = [
  twoPhase("safety", "counts a duplicated promise twice", [
    "const promisers = withNode(attempt.senders, from);",
    "const promisers = [...attempt.senders, from];",
  ]),
  twoPhase("safety", "does not write a promise to disk", [
    "effects: [persist(disk), promise]",
    "effects: [promise]",
  ]),
  // Two proposers finish phase 1 in the same round, and the lower one's accept arrives after the higher prepare.
  twoPhase("safety", "compares only the rounds of two ballots before accepting", [
    "isAbove(promised, ballot)",
    "promised.round > ballot.round",
  ]),
  // A quorum reports two different values, and the report with the lower ballot arrives last.
  twoPhase("safety", "adopts the last reported value instead of the one with the highest ballot", [
    "report !== null && isAbove(report.ballot, attempt.best?.ballot ?? null) ? report : attempt.best",
    "report ?? attempt.best",
  ]),
  // An acceptor accepts a ballot whose prepare it missed, then an older accept, and reports the older value.
  twoPhase("safety", "does not raise its promise when it accepts", [
    "promised: ballot, accepted: { ballot, value }",
    "accepted: { ballot, value }",
  ]),
  // An acceptor crashes between the two effects, and is the only member of that quorum in the next one.
  twoPhase("safety", "acknowledges an accept before writing it to disk", [
    "[persist(disk), acknowledgement]",
    "[acknowledgement, persist(disk)]",
  ]),
  // A promise is delayed until a rival's value has been chosen and its receiver has started a higher ballot.
  twoPhase("safety", "counts promises for an earlier ballot", [
    "attempt?.phase !== 1 || !sameBallot(message.ballot, attempt.ballot)",
    "attempt?.phase !== 1",
  ]),
  // A proposer restarts before its own acceptor has written anything, gets another value, and receives old promises again.
  twoPhase("safety", "reuses a ballot after a restart", [
    '[persist(disk), ...sendAll({ kind: "prepare", ballot }), retry]',
    '[...sendAll({ kind: "prepare", ballot }), retry]',
  ]),
  // The empty string is chosen, and a server that has not heard of it runs a ballot for another value.
  twoPhase("safety", "takes an accepted empty string for no value", [
    "best?.value ?? state.candidate",
    "best?.value || state.candidate",
  ]),
  // A proposer restarts before anything is accepted, and finishes phase 1 before a client calls it again.
  twoPhase("safety", "resumes proposing after a restart, with a placeholder for the value that it has lost", [
    'if (input.kind === "start")',
    `if (input.kind === "start" && input.persisted?.tried) return startBallot({ ...state, disk: input.persisted }, self);
      if (input.kind === "start")`,
  ]),

  fast("safety", "takes a majority for a fast quorum", [
    "Math.ceil((3 * servers) / 4)",
    "majoritySize(servers)",
  ]),
  fast("safety", "votes for a second value in the fast ballot", [
    "if (state.disk.vote?.ballot === ballot) return unchanged(state);",
    "",
  ]),
  fast("safety", "takes its own vote for the chosen value after a restart", [
    "disk: input.persisted ?? blank",
    "disk: input.persisted ?? blank, chosen: input.persisted?.vote?.value ?? null",
  ]),
  fast("safety", "erases its vote once it has reported it in a promise", [
    'save(state, disk, [send(from, { kind: "status", ...disk })])',
    'save(state, { ...disk, vote: null }, [send(from, { kind: "status", ...disk })])',
  ]),
  // A value is chosen in the fast ballot, and a server that has missed the votes recovers with another value.
  fast("safety", "takes a vote in ballot 0 for no vote", [
    "report.vote ?? []",
    "(report.vote?.ballot ? report.vote : [])",
  ]),
  // Four of five servers choose a value in the fast ballot, and the fifth server's vote is reported first.
  fast("safety", "recovers the first value of the fast ballot instead of the most frequent", [
    "values.toSorted((a, b) => count(b) - count(a))[0]",
    "values[0]",
  ]),
  // After a classic ballot has chosen a value, older votes for another value tie with it or outnumber it in a quorum.
  fast(
    "safety",
    "recovers the most frequent value of all ballots instead of the highest ballot",
    ["const top = Math.max(...votes.map((vote) => vote.ballot));", ""],
    ["votes.filter((vote) => vote.ballot === top)", "votes"],
  ),
  // A minority votes for one value in two ballots, and the other servers then choose another value.
  fast("safety", "adds up the votes for a value across ballots", [
    "vote.ballot === ballot && vote.value === value",
    "vote.value === value",
  ]),
  // A delayed fast proposal completes its quorum between the two phases of a classic ballot for another value.
  fast(
    "safety",
    "casts a first vote in the fast ballot despite a promise",
    [
      "if (ballot < state.disk.promised)",
      "const isFirstFastVote = ballot === FAST && state.disk.vote === null;\n    if (ballot < state.disk.promised && !isFirstFastVote)",
    ],
    [
      "{ promised: ballot, vote: { ballot, value } }",
      "{ promised: Math.max(state.disk.promised, ballot), vote: { ballot, value } }",
    ],
  ),
  // A late promise changes the value of a ballot, one acceptor votes for the new value, and a later ballot adopts it.
  fast("safety", "picks a value again for every promise beyond the quorum", [
    "state: { ...state, preparing: null, reports: [] },",
    "state: { ...state, reports },",
  ]),
];
