// A model wrote these bugs, and the solution that they are planted in, without having seen the judge.
// The runs in the comments have three servers, and server v mod 3 is the primary of view v.
import { solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const plant = plantIn("replicated-store", solutionText("viewstamped"));

export const viewstampedBugs: readonly PlantedBug[] = [
  // Server 0 is cut off, view 1 acknowledges a put, and server 0 then answers a get with the old value.
  plant("safety", "the primary answers reads without confirming its view", [
    "const previous = primary.waiting.find(",
    `if (!isWrite(call) && state.store.op >= primary.inherited)
      return { state, effects: [reply(call, state.store.data[slotOf(call.operation.key)] ?? null)] };
    const previous = primary.waiting.find(`,
  ]),

  // An append is executed and compacted, but its reply is lost. A server restores the snapshot, becomes the primary and
  // executes the retry.
  plant("safety", "a snapshot omits the client table", [
    "{ snapshot: store, entries:",
    "{ snapshot: { ...store, sessions: {} }, entries:",
  ]),

  // Server 0 logs two writes alone, and view 1 commits another one. View 2 prefers server 0's log and loses that write.
  plant("safety", "a view change picks the longest log, whatever its view", [
    "b.logView - a.logView || lastOp(b.log) - lastOp(a.log)",
    "lastOp(b.log) - lastOp(a.log)",
  ]),

  // Server 2 reports to view 1, restarts in view 0 and helps server 0 to commit a put, which view 1 then overwrites.
  plant("safety", "a new view number reaches the disk only with the next log", [
    "if (disk === before.disk)",
    "if (disk.log === before.disk.log && disk.logView === before.disk.logView)",
  ]),

  // A backup acknowledges a put, and then a late copy of the view's first message empties its log. The next view, formed
  // without server 0, lacks the put.
  plant("safety", "a late new-state message replaces a longer log of the same view", [
    "const isNews = !isNormal(state.disk) || lastOp(log) > lastOp(state.disk.log);",
    "const isNews = !isNormal(state.disk) || log.snapshot.op >= state.disk.log.snapshot.op;",
  ]),

  // Server 0 acknowledges a put and crashes before its backups learn of the commit. A get reaches server 1 between the
  // start of view 1 and the first acknowledgement, and finds the old value.
  plant(
    "safety",
    "a read takes its value on arrival, before a new primary has committed the log that it inherited",
    [
      "const previous = primary.waiting.find(",
      `const value = state.store.data[slotOf(call.operation.key)] ?? null;
    const previous = primary.waiting.find(`,
    ],
    ["{ ...call, round: primary.round + 1 }", "{ ...call, value, round: primary.round + 1 }"],
    ["(store.data[slotOf(call.operation.key)] ?? null)), );", "call.value), );"],
  ),

  // Server 2 missed a committed put, joins view 1 and crashes between the two writes. In view 2 its empty log, now
  // labelled with view 1, beats server 0's.
  plant("safety", "a backup saves the view of a new log before the log itself", [
    `return { state, effects: [{ kind: "persist", value: disk }, ...effects] };`,
    `const hasJoined = input.kind === "message" && input.message.kind === "new-state" && disk.logView > before.disk.logView;
    const writes = hasJoined ? [{ ...disk, log: before.disk.log }, disk] : [disk];
    return { state, effects: [...writes.map((value) => ({ kind: "persist", value })), ...effects] };`,
  ]),

  // Server 0 confirms a get in round 1 and crashes, and view 1 acknowledges a put. Server 0 restarts and counts from 1
  // again, so a late copy of the old acknowledgement confirms a stale read.
  plant("safety", "a restarted primary resumes its view and reuses its round numbers", [
    "enterView(state, disk.view + 1, config)",
    "becomePrimary(state, config)",
  ]),

  // Server 0 is down for good, and the message that starts view 1 is lost. Server 2 waits for it for ever, and cannot
  // end the view alone.
  plant(
    "progress",
    "the message that starts a view is sent only once",
    ["({ op: -1, round: 0 })", "({ op: log.snapshot.op, round: 0 })"],
    [
      "...replicate(next, primary, config)],",
      `...others(config).map((id) => send(id, { kind: "new-state", log, view: next.disk.view, commit: next.store.op, round: 0 }))],`,
    ],
  ),

  // Server 0 is cut off from the servers but not from the clients. It logs every write that they try there first, while
  // view 1 answers their retries.
  plant("storage", "a primary without a quorum keeps appending to its log", [
    "state.store.op === lastOp(log) ? writes : [];",
    "writes.filter((call) => !log.entries.some((entry) => entry.client === call.client && entry.sequence >= call.sequence));",
  ]),
];
