/** Model-made bugs that leave a call unanswered, in four styles of server. */
import { plantIn } from "../../tools/projects/planted/bug.ts";
import { solutionText } from "../../tools/projects/solutions/index.ts";
import { answeringItself } from "./servers.ts";

type Edit = readonly [string, string];

/** `at` is the input of the first marked step: the kind of its message, or "timer". It begins with "!" if that step is not accused. */
const styled = (style: string, correct: string) => {
  const bug = plantIn("paxos-server", correct);
  return (name: string, at: string, says: RegExp, ...edits: readonly Edit[]) => ({
    ...bug("progress", `${style}: ${name}`, ...edits),
    at,
    says,
  });
};

const inClass = styled("class", solutionText("class-paxos"));
const inSilent = styled("no messages to itself", answeringItself(".*"));
const inPhases = styled("two phases", solutionText("two-phase-paxos"));
const inLearning = styled("integer ballots", solutionText("learning-paxos"));

const timer = 'this.setTimer("timeout", { min: milliseconds(50), max: milliseconds(150) });';
const known =
  'if (this.chosen !== null) return this.send(client, "reply", { sequence, result: this.chosen });';
const voting = "if (isAbove(this.promised, ballot)) return; this.promised = ballot; this.accepted";
const raising = "this.round = Math.max(this.round, this.promised.round) + 1;";
const noAccept = /had promises for \S+ from a quorum .* and never sent “accept”/;
const noReply = /had votes for \S+ from a quorum .* and never replied/;

const classBugs = (bug: typeof inClass) => [
  bug("starts no ballot", "call", /neither replied nor sent “prepare”/, [
    "this.wanted = operation.value; this.onTimeout();",
    "this.wanted = operation.value;",
  ]),
  bug("compares a round with a ballot", "promise", noAccept, [
    "!sameBallot(ballot, this.ballot) ||",
    "ballot.round !== this.ballot ||",
  ]),
  bug("needs all servers", "promise", noAccept, ["Math.floor(this.n / 2) + 1", "this.n"]),
  bug("keeps the promises of its last ballot", "promise", noAccept, ["this.reports.clear();", ""]),
  bug("refuses the ballot that it has promised", "accept", /never sent “accepted”/, [
    voting,
    "if (!isAbove(ballot, this.promised)) return; this.accepted",
  ]),
  bug("refuses higher ballots", "prepare", /never sent “promise”/, [
    "if (isAbove(this.promised, ballot)) return; this.promised = ballot; this.save();",
    "if (isAbove(ballot, this.promised)) return; this.promised = ballot; this.save();",
  ]),
  bug("votes with its own id in the ballot", "accept", /answered with “accepted” for/, [
    '"accepted", { ballot, value }',
    '"accepted", { ballot: { ...ballot, node: this.id }, value }',
  ]),
  bug("counts itself for every vote", "accepted", noReply, [
    "this.voters.add(from)",
    "this.voters.add(this.id)",
  ]),
  bug("sets no timer", "call", /set no timer/, [timer, ""]),
  bug(
    "sets its timer only once",
    "timer",
    /set no timer/,
    [timer, ""],
    ["this.wanted = operation.value;", `this.wanted = operation.value; ${timer}`],
  ),
  bug("cancels its timer when it proposes", "promise", /cancelled its timer/, [
    "let highest:",
    'this.cancelTimer("timeout"); let highest:',
  ]),
  bug("waits for minutes", "call", /set its timer “timeout” to/, [timer, timer.replaceAll("0)", "0000)")]),
  bug("never raises its round", "timer", /always for 1:\d, and never got above/, [
    raising,
    "this.round = 1;",
  ]),
  bug("replies with a fixed sequence number", "call", /a reply with sequence 1, which the client ignores/, [
    known,
    known.replace("{ sequence,", "{ sequence: 1,"),
  ]),
  bug("ignores a call once it knows the value", "call", /had already answered a client/, [
    known,
    "if (this.chosen !== null) return;",
  ]),
  bug("remembers across a restart that it is proposing", "call", /after its restart/, [
    '"accepted"] as const',
    '"accepted", "wanted"] as const',
  ]),
];

export const stuckBugs = [
  ...classBugs(inClass),
  ...classBugs(inSilent),
  inClass("sends its promise to itself", "prepare", /sent its “promise” to server \d instead/, [
    'this.send(from, "promise"',
    'this.send(this.id, "promise"',
  ]),
  inClass("gives its timer in microseconds", "call", /its timer fired, only/, [
    timer,
    'this.setTimer("timeout", { min: 50, max: 150 });',
  ]),
  inClass(
    "compares ballots as text",
    "prepare",
    /“prepare” for 1\d:\d .* never sent “promise”/,
    [
      "if (isAbove(this.promised, ballot)) return; this.promised = ballot; this.save();",
      "if (String(this.promised.round) > String(ballot.round) || (this.promised.round === ballot.round && this.promised.node > ballot.node)) return; this.promised = ballot; this.save();",
    ],
    [raising, "this.round = Math.max(this.round, this.promised.round, 8) + 1;"],
  ),
  inClass("answers a rival's prepare with its own", "prepare", /when it received “prepare”/, [
    'this.send(from, "promise", { ballot, accepted: this.accepted });',
    'this.send(from, "promise", { ballot, accepted: this.accepted }); if (from !== this.id && this.wanted !== null && this.chosen === null) this.onTimeout();',
  ]),
  inClass("announces the value but does not learn it", "chosen", /received its own “chosen”/, [
    "this.chosen = value; this.cancelTimer",
    'this.broadcast("chosen", { value }); } onChosen({ value }) { if (this.chosen === null) return; this.cancelTimer',
  ]),
  inClass("does not store the value that it has learned", "call", /had already answered a client/, [
    "this.chosen = value;",
    "",
  ]),
  inClass("sends accept only to the last promiser", "!promise", /sent “accept” for \S+ only to/, [
    'this.broadcast("accept",',
    'this.send(from, "accept",',
  ]),
  inClass("sends prepare only to itself", "call", /only to server/, [
    'this.broadcast("prepare",',
    'this.send(this.id, "prepare",',
  ]),
  inClass("proposes at the ballot that it adopts", "promise", /instead of/, [
    "{ ballot, value: highest?.value ?? this.wanted! }",
    "highest ?? { ballot, value: this.wanted! }",
  ]),
  inClass(
    "restarts its timer at each call",
    "call",
    /each time before it could fire/,
    [timer, timer.replace("50", "900").replace("150", "990")],
    [
      "if (this.wanted !== null) return;",
      `if (this.wanted !== null) return ${timer.replace("50", "900").replace("150", "990")}`,
    ],
  ),
  inClass("retries only without promises", "timer", /fired in step \d+ but started no ballot/, [
    raising,
    `if (this.reports.size > 0) return; ${raising}`,
  ]),
  inPhases(
    "stays in phase 1",
    "accepted",
    noReply,
    ["attempt: { phase: 2, ballot, senders: [], value }", "attempt: null"],
    ["return attempt === null ?", "return state.waiting.length === 0 ?"],
  ),
  inPhases("needs more than a majority of votes", "accepted", noReply, [
    "senders.length < quorum",
    "senders.length <= quorum",
  ]),
  inPhases("refuses the ballot that it has promised", "accept", /sent “reject” instead of “accepted”/, [
    "promised !== null && isAbove(promised, ballot)",
    "!isAbove(ballot, promised)",
  ]),
  inPhases("promises its previous ballot", "prepare", /answered with “promise” for/, [
    'kind: "promise", ballot, accepted: disk',
    'kind: "promise", ballot: promised ?? { round: 0, node: 0 }, accepted: disk',
  ]),
  inPhases("repeats its first ballot", "!timer", /never got above/, [
    "highestBallot(state.disk.tried, highestBallot(state.disk.promised, state.rival))",
    "null",
  ]),
  inPhases("gives up when it is rejected", "reject", /cancelled its timer/, [
    "return unchanged({ ...state, rival: highestBallot(state.rival, message.promised) });",
    'return { state, effects: [{ kind: "cancel-timer", timer: "retry" }] };',
  ]),
  inPhases("replies to itself", "call", /its reply to server/, [
    'send(from, { kind: "reply"',
    'send(self, { kind: "reply"',
  ]),
  inLearning("compares a promise with its round", "promise", noAccept, [
    "message.ballot !== election.ballot",
    "message.ballot !== disk.round",
  ]),
  inLearning("refuses the ballot that it has promised", "accept", /sent “nack” instead of/, [
    "proposal.ballot < disk.promised",
    "proposal.ballot <= disk.promised",
  ]),
  inLearning("forgets earlier votes", "accepted", noReply, [
    "[...state.acceptances, { ballot, from }]",
    "[]",
  ]),
  inLearning("has its timer's condition reversed", "timer", /started no ballot, and was not set again/, [
    "state.waiting.length > 0 ?",
    "state.waiting.length === 0 ?",
  ]),
];
