import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const bug = plantIn("replicated-store", referenceText("replicated-store"));
const raftBug = plantIn("replicated-store", solutionText("raft"));

const raisePromise = "if (isAbove(ballot, this.state.disk.promised)) this.save({ promised: ballot });";

export const storeBugs: readonly PlantedBug[] = [
  bug("safety", "adopts the first reported proposal, not the highest", [
    "this.propose(slot, highest?.command ?? null);",
    "this.propose(slot, reported[0]?.command ?? null);",
  ]),
  bug("safety", "counts a promise for an earlier ballot", [
    'role.kind !== "candidate" || !sameBallot(ballot, disk.promised)',
    'role.kind !== "candidate"',
  ]),
  bug("safety", "counts an acknowledgement of an earlier ballot", [
    'role.kind !== "leader" || !sameBallot(ballot, disk.promised)',
    'role.kind !== "leader"',
  ]),
  bug("safety", "commits by index alone", [
    "slot <= chosen && sameBallot(proposal.ballot, ballot)",
    "slot <= chosen",
  ]),
  bug(
    "safety",
    "accepts without raising its promise",
    ["this.becomeFollower(ballot);", 'this.becomeFollower(ballot, request.kind === "prepare");'],
    [
      "becomeFollower(ballot: Ballot): void { if (",
      "becomeFollower(ballot: Ballot, promises = true): void { if (promises && ",
    ],
  ),
  bug("safety", "counts an acknowledgement twice", [
    "known === undefined || known.includes(from)",
    "known === undefined",
  ]),
  bug("safety", "does not persist its promise", [
    raisePromise,
    "if (isAbove(ballot, this.state.disk.promised)) this.update({ disk: { ...this.state.disk, promised: ballot } });",
  ]),
  bug("safety", "does not persist what it accepts", [
    "this.save({ log: { ...log, [slot]: proposal } });",
    "this.update({ disk: { ...this.state.disk, log: { ...log, [slot]: proposal } } });",
  ]),
  bug("safety", "sends, then persists", [
    "effects: node.effects }",
    'effects: node.effects.toSorted((a, b) => Number(a.kind === "persist") - Number(b.kind === "persist")) }',
  ]),
  bug("safety", "leaves the sessions out of its snapshots", [
    "this.save({ snapshot: machine,",
    "this.save({ snapshot: { ...machine, sessions: {} },",
  ]),
  bug("safety", "ignores the snapshots in promises", [
    "for (const { snapshot } of promises) this.install(snapshot);",
    "",
  ]),
  bug("safety", "installs an older snapshot", [
    'request.kind === "snapshot") this.install(request.machine);',
    'request.kind === "snapshot") { this.update({ machine: request.machine }); this.compact(); }',
  ]),
  bug("safety", "executes a retried command twice", [
    "command === null || isExecuted(machine, command)",
    "command === null",
  ]),
  bug("safety", "reads at a leader that may be deposed", [
    "const open = Object.keys(role.acks).map(Number);",
    `const open = Object.keys(role.acks).map(Number);
    if (command.operation.kind === "get" && open.length === 0) {
      const { result } = execute(machine.data, command.operation);
      return this.send(command.client, { kind: "reply", sequence: command.sequence, result });
    }`,
  ]),
  // The leader confirms its leadership before it answers, but takes the value before it has applied the recovered slots.
  bug(
    "safety",
    "reads too early as a new leader",
    [
      "this.propose(Math.max(machine.applied, ...open) + 1, command);",
      "this.propose(Math.max(machine.applied, ...open) + 1, { ...command, early: execute(machine.data, command.operation).result });",
    ],
    ["{ sequence: command.sequence, result } };", "{ sequence: command.sequence, result: command.early } };"],
  ),
  bug("progress", "never resends a proposal", [
    'this.broadcast({ kind: "accept", ballot, slot: Number(slot), command, chosen }, known);',
    "",
  ]),
  bug("progress", "leaves gaps in the log", [
    "this.propose(slot, highest?.command ?? null);",
    "if (highest !== undefined) this.propose(slot, highest.command);",
  ]),
  bug("progress", "sets no timer after a restart", [
    'this.state = recover(input.persisted ?? blank); this.setTimer("election");',
    'this.state = recover(input.persisted ?? blank); if (input.persisted === null) this.setTimer("election");',
  ]),
  bug(
    "progress",
    "lets one server do everything, without replication",
    ["members.length >= majoritySize(this.options.servers)", "members.length >= 1"],
    [
      'if (input.timer === "election") this.becomeCandidate();',
      'if (input.timer === "election") { if (this.self === 0) this.becomeCandidate(); }',
    ],
    ["for (const to of nodes(this.options.servers))", "for (const to of [])"],
    ['role: { kind: "follower", leader: null },', 'role: { kind: "follower", leader: 0 },'],
  ),
  bug("storage", "never compacts its log", [
    "if (machine.applied - disk.snapshot.applied >= this.options.snapshotEvery) this.compact();",
    "",
  ]),
  bug("storage", "lets the log of a lagging follower grow", [
    'if (this.state.machine.applied < request.chosen) this.send(from, { kind: "behind" });',
    "",
  ]),
  bug("storage", "lets the log of a leader that is cut off grow", [
    "disk.log[slot]!.command?.client === command.client",
    "disk.log[slot]!.command?.client === command.client && disk.log[slot].command.sequence === command.sequence",
  ]),
  raftBug("safety", "commits an entry of an earlier term by counting replicas (Raft's figure 8)", [
    "if (this.termAt(onMajority) === disk.currentTerm) this.commit(onMajority);",
    "this.commit(onMajority);",
  ]),
];
