import {
  unchanged,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import { decide, setTimer } from "../../scenarios/effects.ts";
import { answered, call, callAgain, callerAt, isAwaited, type Caller } from "../client-server/index.ts";
import { withCall } from "../shared.ts";
import {
  ask,
  keepAlive,
  members,
  watchEvery,
  withEntry,
  type Message,
  type Programs,
  type Store,
  type StoreCommand,
} from "./node.ts";

/**
 * A controller that schedules "pumps" (the story's pods) onto machines, and a kubelet on each machine that
 * runs them.
 */
export interface Kubernetes extends Programs {
  readonly state: Program;
  /** Sent to the controller: the desired number of pumps. */
  readonly request: { readonly pumps: number };
  readonly decision: Running;
}

export interface Program {
  readonly view: View;
  readonly caller: Caller<StoreCommand>;
  /** The pumps that run on this machine. */
  readonly running: readonly string[];
}

/** Announced by a kubelet whenever its set of running pumps changes. */
export interface Running {
  readonly running: readonly string[];
}

/** The controller's node, which comes right after the etcd members. */
export const controller = members;

/**
 * The controller and the kubelets never talk to each other. Each watches the store and acts until the actual state matches the
 * desired state (Kubernetes documentation, *Controllers*).
 */
export const kubernetes: Protocol<Kubernetes> = {
  name: "Kubernetes on etcd",
  initial: (self) => ({ view: emptyView(self % members), caller: callerAt(self % members), running: [] }),
  step(state, input, { self, now }) {
    const { caller } = state;
    if (input.kind === "request")
      return withCall(state, call(caller, put("wanted", String(input.request.pumps), null), now));
    if (input.kind === "timer" && input.timer === "call") return withCall(state, callAgain(caller, members));
    if (input.kind !== "message") return watchAgain(state);
    const { message } = input;
    if (message.kind === "changes")
      return reconcile({ ...state, view: applyChanges(state.view, message) }, self, now);
    const isReply = message.kind === "reply" && isAwaited(caller, message);
    return isReply ? withCall(state, answered(caller)) : unchanged(state);
  },
};

/** Compares the observed state with the desired state, and takes one step towards the latter. */
function reconcile(before: Program, self: NodeId, now: Time): Transition<Kubernetes> {
  const { view, caller } = before;
  const running = self === controller ? [] : pumpsOf(view, self);
  const announcements = running.join() === before.running.join() ? [] : [decide({ running })];
  const command = caller.waiting === null ? nextCommand(view, self) : null;
  const called = command === null ? { caller, effects: [] } : call(caller, command, now);
  return { state: { view, caller: called.caller, running }, effects: [...announcements, ...called.effects] };
}

/**
 * The pumps assigned to a machine. A kubelet keeps running what it last saw, even while etcd is unavailable.
 */
function pumpsOf({ entries }: View, self: number): readonly string[] {
  return Object.keys(entries).filter(
    (key) => key.startsWith("pump ") && entries[key]!.value === String(self),
  );
}

/**
 * The next change to make to the store, given this program's view of it, or null if none is needed.
 *
 * The controller assigns pumps to machines. A kubelet only makes sure that its machine is registered, with a
 * lease.
 */
function nextCommand({ entries }: View, self: NodeId): StoreCommand | null {
  if (self !== members) {
    const key = `machine ${self}`;
    if (entries[key] !== undefined) return null;
    return { kind: "put", key, value: "ready", ifRevision: 0, lease: self };
  }
  const machines = Object.keys(entries).flatMap((key) => (key.startsWith("machine ") ? [key.slice(8)] : []));
  const wanted = Number(entries["wanted"]?.value ?? 0);
  for (let index = 0; index < wanted; index++) {
    const key = `pump ${index}`;
    const pump = entries[key];
    if (machines.length === 0 || (pump !== undefined && machines.includes(pump.value))) continue;
    return put(key, leastBusy(machines, entries), pump?.revision ?? 0);
  }
  const surplus = Object.keys(entries).find(
    (key) => key.startsWith("pump ") && Number(key.slice(5)) >= wanted,
  );
  return surplus === undefined ? null : put(surplus, null, entries[surplus]!.revision);
}

const put = (key: string, value: string | null, ifRevision: number | null): StoreCommand => ({
  kind: "put",
  key,
  value,
  ifRevision,
  lease: null,
});

function leastBusy(machines: readonly string[], entries: View["entries"]): string {
  const load = (machine: string): number =>
    Object.values(entries).filter(({ value }) => value === machine).length;
  return machines.reduce((best, machine) => (load(machine) < load(best) ? machine : best));
}

/** A program's cached copy of the store, kept current by a watch that resumes from the last revision seen. */
interface View {
  readonly revision: number;
  readonly entries: Store["entries"];
  /** The etcd member being watched; `isAnswered` says whether it replied to the latest watch request. */
  readonly member: NodeId;
  readonly isAnswered: boolean;
}

const emptyView = (member: NodeId): View => ({ revision: 0, entries: {}, member, isAnswered: true });

/** Applies changes in revision order, ignoring duplicates and any that follow a gap. */
function applyChanges(view: View, { changes }: Extract<Message, { readonly kind: "changes" }>): View {
  let { revision, entries } = view;
  for (const change of changes) {
    if (change.revision !== revision + 1) continue;
    entries = withEntry(entries, change.key, change.entry);
    revision = change.revision;
  }
  return { ...view, revision, entries, isAnswered: true };
}

/** Renews the watch from the last revision seen, moving to the next member if this one did not reply. */
function watchAgain(state: Program): Transition<Kubernetes> {
  const { view } = state;
  const member = view.isAnswered ? view.member : (view.member + 1) % members;
  const watch = ask(member, { kind: "watch", after: view.revision });
  return {
    state: { ...state, view: { ...view, member, isAnswered: false } },
    effects: [watch, ...keepAlive, setTimer("watch", watchEvery)],
  };
}
