// Kafka's in-sync replicas. Node 0 is the controller. BUG=1: a broker truncates to its high watermark when it
// restarts or becomes a follower, as before KIP-101. Otherwise it asks the leader where its last epoch ends.
import type { Model } from "../../../src/api/check.ts";
import { broadcast, milliseconds, unchanged } from "../../../src/api/core.ts";
import type { Effect, NodeId, Property, Protocol, Transition } from "../../../src/api/core.ts";

const BUG = process.env["BUG"] === "1",
  B = Number(process.env["BROKERS"] ?? 3),
  ELECTIONS = Number(process.env["ELECTIONS"] ?? 2);
interface Entry {
  readonly epoch: number;
  readonly value: string;
}
interface View {
  readonly epoch: number;
  readonly leader: NodeId;
  readonly isr: readonly NodeId[];
}
interface Disk {
  readonly view: View;
  readonly log: readonly Entry[];
  readonly hw: number;
}
interface Kafka {
  readonly state: Disk & { readonly fetching: boolean; readonly offsets: Record<NodeId, number> };
  readonly message:
    | { readonly kind: "leaderAndIsr"; readonly view: View }
    | { readonly kind: "epochEnd?"; readonly epoch: number; readonly last: number }
    | {
        readonly kind: "epochEnd";
        readonly epoch: number;
        readonly last: number;
        readonly found: number;
        readonly end: number;
      }
    | { readonly kind: "fetch"; readonly epoch: number; readonly offset: number }
    | {
        readonly kind: "records";
        readonly epoch: number;
        readonly offset: number;
        readonly entries: readonly Entry[];
        readonly hw: number;
      };
  readonly request: { readonly kind: "produce"; readonly value: string } | { readonly kind: "fail over" };
  readonly persisted: Disk;
  readonly timer: "poll";
  readonly decision: readonly string[];
}
type State = Kafka["state"];
const brokers = Array.from({ length: B }, (_, i) => i + 1);
const save = (state: State, ...effects: Effect<Kafka>[]): Transition<Kafka> => ({
  state,
  effects: [{ kind: "persist", value: { view: state.view, log: state.log, hw: state.hw } }, ...effects],
});
const lastEpoch = (state: State) => state.log.at(-1)?.epoch ?? 0;
const poll = (state: State): Effect<Kafka>[] => [
  {
    kind: "send",
    to: state.view.leader,
    message: state.fetching
      ? { kind: "fetch", epoch: state.view.epoch, offset: state.log.length }
      : { kind: "epochEnd?", epoch: state.view.epoch, last: lastEpoch(state) },
  },
  { kind: "set-timer", timer: "poll", after: { min: milliseconds(50), max: milliseconds(100) } },
];
function takeRole(state: State, self: NodeId): Transition<Kafka> {
  if (state.view.leader === self)
    return save({ ...state, fetching: false, offsets: {} }, { kind: "cancel-timer", timer: "poll" });
  const log = BUG ? state.log.slice(0, state.hw) : state.log;
  const next = { ...state, log, offsets: {}, fetching: BUG || log.length === 0 };
  return save(next, ...poll(next));
}
const protocol: Protocol<Kafka> = {
  name: "Kafka",
  initial: () => ({
    view: { epoch: 0, leader: 1, isr: brokers },
    log: [],
    hw: 0,
    fetching: false,
    offsets: {},
  }),
  step(state, input, { self }) {
    const { view } = state,
      isLeader = view.leader === self;
    if (input.kind === "start")
      return self === 0
        ? unchanged({ ...state, ...input.persisted })
        : takeRole({ ...state, ...input.persisted }, self);
    if (input.kind === "timer") return { state, effects: poll(state) };
    if (input.kind === "request") {
      if (input.request.kind === "produce")
        return isLeader
          ? save({ ...state, log: [...state.log, { epoch: view.epoch, value: input.request.value }] })
          : unchanged(state);
      const next = { ...view, epoch: view.epoch + 1, leader: (view.leader % B) + 1 };
      return save(
        { ...state, view: next },
        ...broadcast(brokers, { kind: "leaderAndIsr", view: next } as const),
      );
    }
    const { message: m, from } = input;
    if (m.kind === "leaderAndIsr")
      return m.view.epoch > view.epoch ? takeRole({ ...state, view: m.view }, self) : unchanged(state);
    if (m.epoch !== view.epoch) return unchanged(state);
    switch (m.kind) {
      case "epochEnd?": {
        const kept = state.log.filter((entry) => entry.epoch <= m.last);
        return {
          state,
          effects: [
            {
              kind: "send",
              to: from,
              message: {
                kind: "epochEnd",
                epoch: m.epoch,
                last: m.last,
                found: kept.at(-1)?.epoch ?? 0,
                end: kept.length,
              },
            },
          ],
        };
      }
      case "epochEnd": {
        if (state.fetching || m.last !== lastEpoch(state)) return unchanged(state);
        // A reply may be old, so nothing that the current leader wrote is removed.
        const log =
          m.last === view.epoch
            ? state.log
            : state.log.filter((entry) => entry.epoch <= m.found).slice(0, m.end);
        const next = {
          ...state,
          log,
          fetching: log.length === 0 || log.at(-1)!.epoch === m.found || m.last === view.epoch,
        };
        return save(next, ...poll(next));
      }
      case "fetch": {
        const offsets = { ...state.offsets, [from]: Math.max(m.offset, state.offsets[from] ?? 0) };
        const hw = Math.max(
          state.hw,
          Math.min(state.log.length, ...view.isr.filter((b) => b !== self).map((b) => offsets[b] ?? 0)),
        );
        const reply: Effect<Kafka> = {
          kind: "send",
          to: from,
          message: {
            kind: "records",
            epoch: m.epoch,
            offset: m.offset,
            entries: state.log.slice(m.offset),
            hw,
          },
        };
        if (hw === state.hw) return { state: { ...state, offsets }, effects: [reply] };
        return save(
          { ...state, offsets, hw },
          { kind: "decide", decision: state.log.slice(0, hw).map((entry) => entry.value) },
          reply,
        );
      }
      case "records": {
        if (!state.fetching || m.offset !== state.log.length) return unchanged(state);
        const log = [...state.log, ...m.entries];
        const next = { ...state, log, hw: Math.max(state.hw, Math.min(m.hw, log.length)) };
        return save(next, ...poll(next));
      }
    }
  },
};
const noLoss: Property<Kafka, { readonly committed: readonly string[]; readonly problem: string | null }> = {
  name: "committed records are never replaced",
  initial: { committed: [], problem: null },
  observe(memory, node, event) {
    if (event.kind !== "decide") return memory;
    const at = event.decision.findIndex(
      (value, i) => i < memory.committed.length && memory.committed[i] !== value,
    );
    if (at >= 0)
      return {
        ...memory,
        problem: `broker ${node} commits ${event.decision[at]} at offset ${at}, where ${memory.committed[at]} was committed`,
      };
    return event.decision.length > memory.committed.length
      ? { ...memory, committed: event.decision }
      : memory;
  },
  violation: (memory) => memory.problem,
};
export default {
  protocol,
  nodes: B + 1,
  requests: [
    ...brokers.map((node) => ({ node, request: { kind: "produce", value: `m${node}` } as const })),
    ...Array.from({ length: ELECTIONS }, () => ({ node: 0, request: { kind: "fail over" } as const })),
  ],
  properties: [noLoss],
  sometimes: [
    {
      name: "two records are committed",
      event: (_, event) => event.kind === "decide" && event.decision.length > 1,
    },
  ],
  network: { kind: "set" },
  crashes: { most: 1 },
} satisfies Model<Kafka>;
