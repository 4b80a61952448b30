// Model-made bugs in Paxos servers that carry a part of one ballot's or one call's state into the next.
import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const inClass = plantIn("paxos-server", solutionText("class-paxos"));
const local = plantIn("paxos-server", solutionText("local-paxos"));
const numbered = plantIn("paxos-server", solutionText("numbered-paxos"));
const reference = plantIn("paxos-server", referenceText("paxos-server"));

export const staleStateBugs: readonly PlantedBug[] = [
  local(
    "progress",
    "local-paxos: ignores a repeated call, although its reply may have been lost",
    [
      'if (this.decided !== null) return this.send(client, "reply", { sequence, result: this.decided });',
      `if (this.seenCalls.get(client) === sequence) return;
     this.seenCalls.set(client, sequence);
     if (this.decided !== null) return this.send(client, "reply", { sequence, result: this.decided });`,
    ],
    ["onCall({", "seenCalls = new Map(); onCall({"],
  ),
  inClass("safety", "class-paxos: keeps the voters of an earlier ballot", ["this.voters.clear();", ""]),
  inClass("safety", "class-paxos: clears its reports only if they were a quorum", [
    "this.reports.clear();",
    "if (this.reports.size >= this.quorum) this.reports.clear();",
  ]),
  inClass(
    "safety",
    "class-paxos: clears its voters only when its value changes",
    ["this.voters.clear();", ""],
    [
      'this.broadcast("accept", { ballot, value: highest?.value ?? this.wanted! });',
      `if (highest !== null && highest.value !== this.wanted) { this.voters.clear(); this.wanted = highest.value; }
       this.broadcast("accept", { ballot, value: this.wanted });`,
    ],
  ),
  local("safety", "local-paxos: keeps the other voters of an earlier ballot", [
    "this.voters.clear();",
    "this.voters.delete(this.id);",
  ]),
  local("safety", "local-paxos: clears its reports only if they were a quorum", [
    "this.reports = new Map([[this.id, this.accepted]]);",
    "if (this.reports.size >= this.quorum) this.reports.clear(); this.reports.set(this.id, this.accepted);",
  ]),
  local("safety", "local-paxos: counts a vote of an earlier ballot", [
    "if (this.ballot === null || !sameBallot(ballot, this.ballot)) return; this.voters.add(from);",
    "if (this.ballot === null) return; this.voters.add(from);",
  ]),
  local("safety", "local-paxos: counts a promise of an earlier ballot", [
    "if (this.ballot === null || !sameBallot(ballot, this.ballot)) return; if (this.reports.size >=",
    "if (this.ballot === null) return; ballot = this.ballot; if (this.reports.size >=",
  ]),
  numbered("safety", "numbered-paxos: keeps the voters of an earlier ballot", ["this.voters.clear();", ""]),
  numbered("safety", "numbered-paxos: keeps the promises of an earlier ballot", [
    "this.promisers.clear();",
    "",
  ]),
  numbered("safety", "numbered-paxos: counts a vote of an earlier ballot", [
    'this.phase !== "accepting" || ballot !== this.ballot',
    'this.phase !== "accepting"',
  ]),
  numbered(
    "safety",
    "numbered-paxos: keeps the value that it adopted in an earlier ballot",
    [
      "this.value = this.best?.value ?? this.wanted!;",
      "if (this.adopted !== true) this.value = this.best?.value ?? this.wanted!; this.adopted ||= this.best !== null;",
    ],
    ["promised = 0;", "promised = 0; adopted = false;"],
  ),
  reference(
    "safety",
    "keeps the votes of an earlier classic ballot",
    [
      "value: attempt.value, promises: {} }",
      "value: attempt.value, promises: {}, acks: attempt.ballot.round > 0 ? attempt.acks : {} }",
    ],
    ["value, acks: {} }", "value, acks: this.state.attempt?.acks ?? {} }"],
  ),
];
