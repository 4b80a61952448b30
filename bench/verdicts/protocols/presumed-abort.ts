// Two-phase commit with presumed abort. BUG=1: a participant acknowledges the commit before it is on disk.
import type { Model } from "../../../src/api/check.ts";
import { broadcast, milliseconds, unchanged, withNode } from "../../../src/api/core.ts";
import type { Effect, NodeId, Property, Protocol, Transition } from "../../../src/api/core.ts";

const BUG = process.env["BUG"] === "1",
  N = Number(process.env["N"] ?? 3);
type Phase = "none" | "voting" | "prepared" | "committed" | "aborted" | "forgotten";
interface Commit {
  readonly state: { readonly phase: Phase; readonly heard: readonly NodeId[] };
  readonly message: "prepare" | "yes" | "no" | "commit" | "abort" | "ack" | "inquire";
  readonly request: "begin" | "give up";
  readonly persisted: Phase;
  readonly timer: "timeout";
  readonly decision: "committed" | "aborted";
}
type State = Commit["state"];
const participants = Array.from({ length: N }, (_, i) => i + 1);
const timer: Effect<Commit> = {
  kind: "set-timer",
  timer: "timeout",
  after: { min: milliseconds(50), max: milliseconds(100) },
};
const stop: Effect<Commit> = { kind: "cancel-timer", timer: "timeout" };
const send = (to: NodeId, message: Commit["message"]): Effect<Commit> => ({ kind: "send", to, message });
const to = (phase: Phase, ...effects: Effect<Commit>[]): Transition<Commit> => ({
  state: { phase, heard: [] },
  effects,
});
const commits = [...broadcast(participants, "commit" as const), timer];
const abort = () =>
  to(
    "forgotten",
    stop,
    { kind: "decide", decision: "aborted" },
    ...broadcast(participants, "abort" as const),
  );

const coordinator: Protocol<Commit>["step"] = (state, input) => {
  if (input.kind === "start")
    return input.persisted === "committed" ? to("committed", ...commits) : unchanged(state);
  if (input.kind === "request") return to("voting", ...broadcast(participants, "prepare" as const), timer);
  if (input.kind === "timer") return state.phase === "voting" ? abort() : { state, effects: commits };
  const heard = withNode(state.heard, input.from);
  if (state.phase === "voting" && input.message === "no") return abort();
  if (state.phase === "voting" && input.message === "yes")
    return heard.length < N
      ? { state: { ...state, heard }, effects: [] }
      : to(
          "committed",
          { kind: "persist", value: "committed" },
          { kind: "decide", decision: "committed" },
          ...commits,
        );
  if (state.phase === "committed" && input.message === "ack")
    return heard.length < N
      ? { state: { ...state, heard }, effects: [] }
      : to("forgotten", stop, { kind: "persist", value: "forgotten" });
  if (input.message === "inquire" && state.phase !== "voting")
    return { state, effects: [send(input.from, state.phase === "committed" ? "commit" : "abort")] };
  return unchanged(state);
};
const participant: Protocol<Commit>["step"] = (state: State, input) => {
  if (input.kind === "start")
    return input.persisted === "prepared"
      ? to("prepared", send(0, "inquire"), timer)
      : to(input.persisted ?? "none");
  if (input.kind === "timer") return { state, effects: [send(0, "inquire"), timer] };
  const aborted = to(
    "aborted",
    stop,
    { kind: "persist", value: "aborted" },
    { kind: "decide", decision: "aborted" },
  );
  if (input.kind === "request") return state.phase === "none" ? aborted : unchanged(state);
  if (input.message === "prepare")
    return state.phase === "none"
      ? to("prepared", { kind: "persist", value: "prepared" }, send(0, "yes"), timer)
      : { state, effects: [send(0, state.phase === "aborted" ? "no" : "yes")] };
  if (input.message === "abort")
    return state.phase === "prepared" || state.phase === "none" ? aborted : unchanged(state);
  if (state.phase === "committed") return { state, effects: [send(0, "ack")] };
  const log: Effect<Commit>[] = [
    { kind: "persist", value: "committed" },
    { kind: "decide", decision: "committed" },
  ];
  return BUG ? to("committed", stop, send(0, "ack"), ...log) : to("committed", stop, ...log, send(0, "ack"));
};
const protocol: Protocol<Commit> = {
  name: "presumed abort",
  initial: () => ({ phase: "none", heard: [] }),
  step: (state, input, context) => (context.self === 0 ? coordinator : participant)(state, input, context),
};
const atomicity: Property<Commit, readonly string[]> = {
  name: "atomicity",
  initial: [],
  observe: (seen, _, event) =>
    event.kind === "decide" && !seen.includes(event.decision) ? [...seen, event.decision] : seen,
  violation: (seen) => (seen.length > 1 ? "the transaction both committed and aborted" : null),
};
export default {
  protocol,
  nodes: N + 1,
  requests: [
    { node: 0, request: "begin" },
    ...participants.map((node) => ({ node, request: "give up" as const })),
  ],
  properties: [atomicity],
  sometimes: [
    { name: "it commits", event: (_, event) => event.kind === "decide" && event.decision === "committed" },
  ],
  network: { kind: "set" },
  crashes: { most: 2, restart: "sooner or later" },
  ...(process.env["LIVE"] && {
    eventually: [
      { name: "nobody stays in doubt", holds: ({ nodes }) => nodes.every(({ disk }) => disk !== "prepared") },
    ],
  }),
} satisfies Model<Commit>;
