// The textbook mistakes of single-decree Paxos, each planted in three servers of different designs. The mistakes that
// paxos-server.ts plants in the reference are not repeated. In the comments, A, B and C are servers 0, 1 and 2, x and y are
// values, and b1 < b2 < b3 are ballots. A run has three servers unless it says otherwise.
import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

function unsafe(server: string, text: string) {
  const bug = plantIn("paxos-server", text);
  return (mistake: string, ...edits: readonly (readonly [old: string, replacement: string])[]) =>
    bug("safety", `${server}: ${mistake}`, ...edits);
}

const reference = unsafe("reference", referenceText("paxos-server"));
const plain = unsafe("plain-paxos", solutionText("plain-paxos"));
const learning = unsafe("learning-paxos", solutionText("learning-paxos"));

// The reference handles its own messages at once, never accepts twice in one ballot, and breaks a tie between reports in favour
// of the lowest server. Two values in one ballot therefore do their harm in a later ballot. It has no round of its own to lose.
const referenceBugs = [
  // B promises b1 to both A and C. A accepts its own x, while B and C choose y. In b2, A hears from A and B and picks x.
  reference("leaves the proposer's id out of its ballots", [
    "nextBallot(this.self, disk.promised)",
    "nextBallot(0, disk.promised)",
  ]),
  // A accepts its own x in b2. C's late promise reports y from b1, so B and C choose y in b2. In b3, A and B tie and x wins.
  reference(
    "sends accept again at each late promise",
    ["attempt?.phase !== 1 ||", "attempt?.promises === undefined ||"],
    [
      "?? attempt.value);",
      "?? attempt.value); this.update({ attempt: { ...this.state.attempt, promises } });",
    ],
  ),
  // With five servers, the last three choose y. A then takes its own promise and two copies of B's for a majority.
  reference("counts a duplicated promise as a second acceptor", [
    "[from]: accepted",
    "[Object.keys(attempt.promises).length]: accepted",
  ]),
  // C takes its own acceptance of x and two copies of B's for a fast quorum. A's y then ties with B's x in phase 1, and wins.
  reference("counts a duplicated acceptance as a second acceptor", [
    "[from]: true as const",
    "[Object.keys(attempt.acks).length]: true as const",
  ]),
  reference("adopts the last report, not the highest", [
    "safeValue(Object.values(promises))",
    "Object.values(promises).findLast((report) => report !== null)?.value",
  ]),
  reference("adopts the lowest report, not the highest", [
    "isAbove(other.ballot, ballot)",
    "isAbove(ballot, other.ballot)",
  ]),
  reference("promises without reporting what it accepted", [
    'this.send(from, { kind: "promise", ballot, accepted });',
    'this.send(from, { kind: "promise", ballot, accepted: null });',
  ]),
  reference("skips phase 1", [
    'this.broadcast({ kind: "prepare", ballot });',
    "this.propose(ballot, attempt.value);",
  ]),
  // Only B accepts C's x in b1, and only A accepts y in b2. C accepts x in b3, counts B's old acceptance and replies x.
  // A then hears from A and B, and chooses y.
  reference("counts an acceptance without checking its ballot", [
    "attempt?.phase !== 2 || !sameBallot(ballot, attempt.ballot)",
    "attempt?.phase !== 2",
  ]),
];

const plainComparison = "(!state.best || compareBallots(accepted.ballot, state.best.ballot) > 0)";

const plainBugs = [
  plain(
    "never writes to disk",
    ["save(next), ...broadcast", "...broadcast"],
    ['save(next), send(from, { kind: "promise"', 'send(from, { kind: "promise"'],
    ['save(next), send(from, { kind: "accepted"', 'send(from, { kind: "accepted"'],
  ),
  // C misses the prepare of b2, chooses y in it with B, and then accepts a late x of b1. In b3, A and C report only x.
  plain("accepts without raising its promise", [
    "promised: ballot, accepted: { ballot, value }",
    "accepted: { ballot, value }",
  ]),
  // B promises the same ballot to A and to C, and then accepts the value of each.
  plain("leaves the proposer's id out of its ballots", ["{ round, node: self }", "{ round, node: 0 }"]),
  // A and B accept x in b2. C's late promise reports y from b1, so A switches to y and counts the acceptances of x for it.
  // In b3, A and B report x.
  plain(
    "sends accept again at each late promise",
    ['phase: "prepare", votes: [],', 'phase: "prepare", promises: [], votes: [],'],
    ['state.phase !== "prepare"', 'state.phase === "idle"'],
    [
      "const votes = [...new Set([...state.votes, from])]; const best",
      "const promises = [...new Set([...state.promises, from])]; const best",
    ],
    [
      "if (votes.length < quorum) return unchanged({ ...state, votes, best });",
      "if (promises.length < quorum) return unchanged({ ...state, promises, best });",
    ],
    ['phase: "accept", votes: [],', 'phase: "accept", promises, best, votes: [],'],
  ),
  // B's empty promise of b1 is delayed while B and C choose y in b2. A counts it and its own promise for b3, and proposes x.
  plain(
    "counts promises of an earlier ballot",
    ['state.phase !== "prepare" || ballot.round !== state.round', 'state.phase !== "prepare"'],
    [
      '{ kind: "accept", ballot, value }',
      '{ kind: "accept", ballot: { round: state.round, node: self }, value }',
    ],
  ),
  plain("counts a duplicated promise as a second acceptor", [
    "[...new Set([...state.votes, from])]; const best",
    "[...state.votes, from]; const best",
  ]),
  plain("counts a duplicated acceptance as a second acceptor", [
    "[...new Set([...state.votes, from])]; if",
    "[...state.votes, from]; if",
  ]),
  // For all three: only A accepts x in b1, B and C choose y in b2, and b3 hears from A and B in the order that favours x.
  plain("adopts the last report, not the highest", [`accepted && ${plainComparison}`, "accepted"]),
  plain("adopts the first report, not the highest", [plainComparison, "!state.best"]),
  plain("adopts the lowest report, not the highest", ["state.best.ballot) > 0", "state.best.ballot) < 0"]),
  plain("promises without reporting what it accepted", ["accepted: state.accepted", "accepted: null"]),
  plain(
    "skips phase 1",
    ['round, phase: "prepare"', 'round, phase: "accept"'],
    [
      '{ kind: "prepare", ballot: { round, node: self } }',
      '{ kind: "accept", ballot: { round, node: self }, value: state.value }',
    ],
  ),
  // Only B accepts A's x in b1, and only C accepts y in b2. A accepts x in b3, counts B's old acceptance and replies x.
  // C then hears from B and C, and chooses y.
  plain("counts an acceptance without checking its ballot", [" || message.ballot.round !== state.round", ""]),
  // A's messages to itself are lost while B and C choose its x. A restarts, reuses the ballot, counts duplicates of the old
  // promises, and has y accepted.
  plain("does not persist the proposer's round", [
    "value: { round, promised, accepted }",
    "value: { promised, accepted }",
  ]),
];

const learningComparison = "report.ballot > (election.best?.ballot ?? 0)";

// A bug without a comment fails in the same run as its counterpart in plain-paxos.
const learningBugs = [
  learning("never writes to disk", ['[{ kind: "persist", value: state.disk }, ...effects]', "effects"]),
  learning("accepts without raising its promise", [
    "promised: proposal.ballot, accepted: proposal",
    "accepted: proposal",
  ]),
  learning(
    "leaves the proposer's id out of its ballots",
    ["Math.floor(state.rival / servers)", "state.rival"],
    ["const ballot = round * servers + self;", "const ballot = round;"],
  ),
  // A and B accept x in b2, and B learns it. C's late promise reports y from b1, so A sends y in b2 as well, and C learns y.
  learning("sends accept again at each late promise", [
    "{ ...state, election: null }",
    "{ ...state, election: { ...election, voters, best } }",
  ]),
  learning("counts promises of an earlier ballot", [" || message.ballot !== election.ballot", ""]),
  learning("counts a duplicated promise as a second acceptor", [
    "if (election.voters.includes(from)) return unchanged(state);",
    "",
  ]),
  learning("counts a duplicated acceptance as a second acceptor", [
    "if (earlier.some((acceptance) => acceptance.from === from)) return unchanged(state);",
    "",
  ]),
  learning("adopts the last report, not the highest", [` && ${learningComparison}`, ""]),
  learning("adopts the first report, not the highest", [learningComparison, "election.best === null"]),
  learning("adopts the lowest report, not the highest", [
    learningComparison,
    "report.ballot < (election.best?.ballot ?? Infinity)",
  ]),
  learning("promises without reporting what it accepted", ["accepted: disk.accepted", "accepted: null"]),
  learning(
    "skips phase 1",
    ["election: { ballot, voters: [], best: null }", "election: null"],
    [
      'toAll({ kind: "prepare", ballot })',
      'toAll({ kind: "accept", proposal: { ballot, value: state.waiting[0]!.value } })',
    ],
  ),
  // Only A accepts x in b1, and only B accepts y in b2. Each learner takes the value of the acceptance that it receives second.
  learning("counts an acceptance without checking its ballot", [
    "state.acceptances.filter((acceptance) => acceptance.ballot === ballot)",
    "state.acceptances",
  ]),
  learning(
    "does not persist the proposer's round",
    ["value: state.disk }", "value: { promised: state.disk.promised, accepted: state.disk.accepted } }"],
    ["input.persisted ?? state.disk", "{ ...state.disk, ...input.persisted }"],
  ),
];

export const textbookBugs: readonly PlantedBug[] = [...referenceBugs, ...plainBugs, ...learningBugs];
