import { randomSchedules } from "../../../src/engine/rounds/index.ts";
import { answerDeadline } from "../../../src/tools/projects/index.ts";
import { plantIn } from "../../tools/projects/planted/bug.ts";
import { solutionText } from "../../tools/projects/solutions/index.ts";

/** Schedules like those of the project's adversary. */
export const adversarySchedules = () =>
  randomSchedules(
    {
      servers: [3, 5],
      clients: [4, 6],
      snapshotEvery: [4],
      terms: [2, 3, 4],
      workloads: [["propose"]],
      read: "propose",
      electsOnDemand: true,
      hasCrashes: true,
      deadline: answerDeadline,
    },
    1,
  );

const correct = solutionText("class-paxos");
const bug = plantIn("paxos-server", correct);

/** The same server, except that it handles these kinds of message to itself at once, without the network. */
export const answeringItself = (kinds: string): string =>
  correct.replace(
    "onAccepted(",
    `send(to, kind, fields) {
      if (to !== this.id || !/^(${kinds})$/.test(kind)) return super.send(to, kind, fields);
      this["on" + kind[0].toUpperCase() + kind.slice(1)](fields, to);
    }
    $&`,
  );

const refusal = "if (isAbove(this.promised, ballot)) return; this.promised = ballot;";

/** Each bug with the start of the sentence that reports it, and the number of the hint that is offered. */
export const bugs = [
  {
    ...bug("safety", "votes below its promise", [
      `${refusal} this.accepted`,
      "this.promised = ballot; this.accepted",
    ]),
    says: /^The accept rule is broken in step \d+: server \d votes at ballot .*, although it promised the higher ballot .* in step \d+\.$/,
    hint: 7,
  },
  {
    ...bug("safety", "lowers its promise", [
      `${refusal} this.save();`,
      "this.promised = ballot; this.save();",
    ]),
    says: /^The promise rule .* promises ballot .*, although it promised the higher ballot/,
    hint: 7,
  },
  {
    ...bug("safety", "reports no vote", [
      "{ ballot, accepted: this.accepted }",
      "{ ballot, accepted: null }",
    ]),
    says: /^The promise rule .* and reports no vote, although it voted for "\w" at/,
    hint: 7,
  },
  {
    ...bug("safety", "reports its vote with the new ballot", [
      "accepted: this.accepted }",
      "accepted: this.accepted && { ballot, value: this.accepted.value } }",
    ]),
    says: /^The promise rule .* reports a vote for .*, which nobody has proposed\. Its last vote/,
    hint: 7,
  },
  {
    ...bug("safety", "does not write its vote", [
      "this.accepted = { ballot, value }; this.save();",
      "this.accepted = { ballot, value };",
    ]),
    says: /^The promise rule .* It restarted in between, in step \d+\. Nothing was written to disk in step \d+/,
    hint: 4,
  },
  {
    ...bug("safety", "proposes its own value", ["highest?.value ?? this.wanted!", "this.wanted!"]),
    says: /^The value-selection rule .* although the highest reported vote is for "\w" at .*, as it heard from server/,
    hint: 5,
  },
  {
    ...bug("safety", "counts promises for any ballot", [
      "!sameBallot(ballot, this.ballot) || this.reports.size >= this.quorum) return; this.reports.set(from, accepted);",
      "this.reports.size >= this.quorum) return; this.reports.set(from, accepted); ballot = this.ballot;",
    ]),
    says: /^The value-selection rule .* which is not a quorum\.$/,
    hint: 2,
  },
  {
    ...bug("safety", "leaves its id out of its ballots", ["node: this.id }", "node: 0 }"]),
    says: /^The unique-ballot rule .* starts ballot \d:0, which server \d started in step \d+\. That ballot ends up with two values/,
    hint: 8,
  },
  {
    ...bug("safety", "proposes again at a late promise", [" || this.reports.size >= this.quorum", ""]),
    says: /^The unique-ballot rule .* although it proposed "\w" at that ballot/,
    hint: 8,
  },
  {
    ...bug("safety", "proposes a placeholder", ["highest?.value ?? this.wanted!", 'highest?.value ?? ""']),
    says: /^The value-selection rule .* proposes "" at .*, a value that no client has asked for/,
    hint: 5,
  },
  {
    ...bug("safety", "replies after one vote", ["if (this.voters.size < this.quorum) return;", ""]),
    says: /^The learning rule .* which no quorum has accepted at one ballot\. The votes that it has received for "\w" at \S+ are from server \d\.$/,
    hint: 2,
  },
];
