// The ABD register, once as a class and once as a `step` with the same states and messages.
import { withClients, type Model } from "../../src/engine/check/index.ts";
import {
  broadcast,
  nodes,
  Process,
  protocolOf,
  unchanged,
  type NodeId,
  type ProcessTypes,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../src/protocols/core/index.ts";
import { linearizability, register } from "../../src/protocols/properties/index.ts";

type Operation = { kind: "read" } | { kind: "write"; value: number };
type Tag = { time: number; writer: number };

interface Pending {
  client: NodeId;
  sequence: number;
  operation: Operation;
  tag: Tag;
  value: number;
  phase: 1 | 2;
  heard: NodeId[];
}

const [n, quorum] = [3, 2];
const isAfter = (a: Tag, b: Tag): boolean => a.time > b.time || (a.time === b.time && a.writer > b.writer);
const including = (heard: readonly NodeId[], from: NodeId): NodeId[] =>
  [...new Set([...heard, from])].sort((a, b) => a - b);
const begun = (client: NodeId, sequence: number, operation: Operation): Pending => ({
  client,
  sequence,
  operation,
  tag: { time: 0, writer: 0 },
  value: 0,
  phase: 1,
  heard: [],
});
const replyTo = ({ sequence, operation, value }: Pending) => ({
  sequence,
  result: operation.kind === "write" ? "ok" : value,
});

class Abd extends Process<Abd> {
  static durable = ["tag", "value"] as const;
  tag = { time: 0, writer: 0 };
  value = 0;
  pending = new Map<string, Pending>();

  onCall({ sequence, operation }: { sequence: number; operation: Operation }, client: NodeId): void {
    const op = `${client}.${sequence}`;
    this.pending.set(op, begun(client, sequence, operation));
    this.broadcast("query", { op });
  }

  onQuery({ op }: { op: string }, from: NodeId): void {
    this.send(from, "state", { op, tag: this.tag, value: this.value });
  }

  onState({ op, tag, value }: { op: string; tag: Tag; value: number }, from: NodeId): void {
    const call = this.pending.get(op);
    if (call?.phase !== 1) return;
    call.heard = including(call.heard, from);
    if (isAfter(tag, call.tag)) Object.assign(call, { tag, value });
    if (call.heard.length < quorum) return;
    if (call.operation.kind === "write")
      Object.assign(call, {
        tag: { time: call.tag.time + 1, writer: call.client },
        value: call.operation.value,
      });
    Object.assign(call, { phase: 2, heard: [] });
    this.broadcast("store", { op, tag: call.tag, value: call.value });
  }

  onStore({ op, tag, value }: { op: string; tag: Tag; value: number }, from: NodeId): void {
    if (isAfter(tag, this.tag)) {
      [this.tag, this.value] = [tag, value];
      this.save();
    }
    this.send(from, "stored", { op });
  }

  onStored({ op }: { op: string }, from: NodeId): void {
    const call = this.pending.get(op);
    if (call?.phase !== 2) return;
    call.heard = including(call.heard, from);
    if (call.heard.length < quorum) return;
    this.pending.delete(op);
    this.send(call.client, "reply", replyTo(call));
  }
}

type V = Omit<ProcessTypes<Abd>, "state"> & {
  readonly state: { tag: Tag; value: number; pending: Readonly<Record<string, Pending | undefined>> };
};

function receive(state: V["state"], message: V["message"], from: NodeId): Transition<V> {
  const send = (to: NodeId, sent: V["message"]) => ({ kind: "send", to, message: sent }) as const;
  const withCall = (op: string, call: Pending): V["state"] => ({
    ...state,
    pending: { ...state.pending, [op]: call },
  });
  switch (message.kind) {
    case "call": {
      const op = `${from}.${message.sequence}`;
      const next = withCall(op, begun(from, message.sequence, message.operation));
      return { state: next, effects: broadcast(nodes(n), { kind: "query", op }) };
    }
    case "query":
      return {
        state,
        effects: [send(from, { kind: "state", op: message.op, tag: state.tag, value: state.value })],
      };
    case "state": {
      const { op, tag, value } = message;
      const before = state.pending[op];
      if (before?.phase !== 1) return unchanged(state);
      const call = {
        ...before,
        heard: including(before.heard, from),
        ...(isAfter(tag, before.tag) && { tag, value }),
      };
      if (call.heard.length < quorum) return unchanged(withCall(op, call));
      const stored =
        call.operation.kind === "write"
          ? { tag: { time: call.tag.time + 1, writer: call.client }, value: call.operation.value }
          : { tag: call.tag, value: call.value };
      const next = withCall(op, { ...call, ...stored, phase: 2, heard: [] });
      return { state: next, effects: broadcast(nodes(n), { kind: "store", op, ...stored }) };
    }
    case "store": {
      const { op, tag, value } = message;
      const answer = send(from, { kind: "stored", op });
      if (!isAfter(tag, state.tag)) return { state, effects: [answer] };
      return {
        state: { ...state, tag, value },
        effects: [{ kind: "persist", value: { tag, value } }, answer],
      };
    }
    case "stored": {
      const { [message.op]: call, ...pending } = state.pending;
      if (call?.phase !== 2) return unchanged(state);
      const heard = including(call.heard, from);
      if (heard.length < quorum) return unchanged(withCall(message.op, { ...call, heard }));
      return {
        state: { ...state, pending },
        effects: [send(call.client, { kind: "reply", ...replyTo(call) })],
      };
    }
    case "reply":
      return unchanged(state);
  }
}

const withStep: Protocol<V> = {
  name: "Abd",
  initial: () => ({ tag: { time: 0, writer: 0 }, value: 0, pending: {} }),
  step: (state, input) =>
    input.kind === "message" ? receive(state, input.message, input.from) : unchanged(state),
};

export const abdModel = (form: "class" | "step"): Model<ProtocolTypes> =>
  ({
    ...withClients(form === "class" ? (protocolOf(Abd, n) as unknown as Protocol<V>) : withStep, {
      servers: n,
      clients: { A: [{ kind: "write", value: 1 }], B: [{ kind: "read" }, { kind: "read" }] },
    }),
    properties: [linearizability(register(0))],
  }) as unknown as Model<ProtocolTypes>;
