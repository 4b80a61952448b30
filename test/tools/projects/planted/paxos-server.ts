import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const bug = plantIn("paxos-server", referenceText("paxos-server"));

export const paxosServerBugs: readonly PlantedBug[] = [
  bug("safety", "always proposes its own value", [
    "safeValue(Object.values(promises)) ?? attempt.value",
    "attempt.value",
  ]),
  bug("safety", "adopts the first reported value, not the highest", [
    "safeValue(Object.values(promises))",
    "Object.values(promises).find((report) => report !== null)?.value",
  ]),
  bug("safety", "adopts any value of the fast ballot, not the most frequent", ["count(b) - count(a)", "0"]),
  bug("safety", "takes a majority for a fast quorum", [
    "Math.ceil((3 * this.servers) / 4)",
    "majoritySize(this.servers)",
  ]),
  bug("safety", "counts a promise for an earlier ballot", [
    "attempt?.phase !== 1 || !sameBallot(ballot, attempt.ballot)",
    "attempt?.phase !== 1",
  ]),
  // The reference never replaces a vote by a lower one, which would make this mistake harmless, so that rule goes too.
  bug(
    "safety",
    "accepts without raising its promise",
    ["this.save({ promised: ballot, accepted:", "this.save({ promised, accepted:"],
    [
      "accepted === null || isAbove(ballot, accepted.ballot)",
      "accepted === null || !sameBallot(ballot, accepted.ballot)",
    ],
  ),
  bug("safety", "does not persist its promise", [
    "this.save({ ...this.state.disk, promised: ballot });",
    "this.update({ disk: { ...this.state.disk, promised: ballot } });",
  ]),
  bug("safety", "never persists", ['this.effects.push({ kind: "persist", value: disk });', ""]),
  // A server that counts every vote and writes the decision to disk seldom has to adopt a chosen value.
  plantIn("paxos-server", solutionText("class-paxos"))(
    "safety",
    "class-paxos: takes a reported empty string for no vote",
    ["highest?.value ?? this.wanted!", "highest?.value || this.wanted!"],
    ['"promised", "accepted"]', '"promised", "accepted", "chosen"]'],
    ["this.chosen = value;", 'this.chosen = value; this.save(); this.broadcast("decided", { value });'],
    ["onAccepted(", "onDecided({ value }) { this.chosen = value; this.save(); } onAccepted("],
  ),
  bug("progress", "tries only one classic ballot", [
    'promises: {} } }); this.effects.push({ kind: "set-timer", timer: "retry", after: retryAfter });',
    "promises: {} } });",
  ]),
];
