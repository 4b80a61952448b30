import type {
  Answered,
  Context,
  Effect,
  Input,
  NodeId,
  Protocol,
  Time,
  ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { PersistentState, Message, MultiPaxos, NodeState } from "../../protocols/multi-paxos/index.ts";
import type { Run, TraceEvent } from "../../engine/sim/index.ts";

/**
 * Wraps a message between the members of a Paxos group, to distinguish it from the system's other messages.
 */
export interface GroupMessage<S, C, R> {
  readonly kind: "paxos";
  readonly message: Message<S, C, R>;
}

/** The types of a Paxos group that is embedded in a larger node and shares its timers and disk. */
interface GroupTypes<S, C, R> extends ProtocolTypes {
  readonly message: GroupMessage<S, C, R>;
  readonly persisted: PersistentState<S, C, R>;
  readonly timer: MultiPaxos<S, C, R>["timer"];
  readonly decision: never;
}

interface GroupStep<S, C, R> {
  readonly state: NodeState<S, C, R>;
  readonly effects: readonly Effect<GroupTypes<S, C, R>>[];
  /** The results of commands that this member was asked to execute. */
  readonly answers: readonly Answered<R>[];
}

const timers: readonly string[] = ["election", "heartbeat", "batch", "retry"] satisfies MultiPaxos["timer"][];

export const isGroupTimer = (timer: string): timer is MultiPaxos["timer"] => timers.includes(timer);

/** Takes one step of an embedded Multi-Paxos group, wrapping its messages and separating out its answers. */
export function stepOfGroup<S, C, R>(
  protocol: Protocol<MultiPaxos<S, C, R>>,
  state: NodeState<S, C, R>,
  input: Input<MultiPaxos<S, C, R>>,
  context: Context,
): GroupStep<S, C, R> {
  const result = protocol.step(state, input, context);
  const effects: Effect<GroupTypes<S, C, R>>[] = [];
  const answers: Answered<R>[] = [];
  for (const effect of result.effects) {
    if (effect.kind === "send") {
      effects.push({ ...effect, message: { kind: "paxos", message: effect.message } });
    } else if (effect.kind !== "decide") {
      effects.push(effect);
    } else if (effect.decision.kind === "answered") {
      answers.push(effect.decision);
    }
  }
  return { state: result.state, effects, answers };
}

/** Merges the result of starting, retrying or completing an RPC into a client's state. The effects in `more` are appended. */
export const withCall = <State extends { readonly caller: unknown }, Called, const More = never>(
  state: State,
  { caller, effects }: { readonly caller: State["caller"]; readonly effects: readonly Called[] },
  ...more: readonly More[]
) => ({ state: { ...state, caller }, effects: [...effects, ...more] });

/**
 * Lists the periods during which a node held each item, such as a task. A crash ends all of the node's periods.
 * @param after - Returns the items that the node holds after an event, or null if the event does not affect them.
 */
export function spansOf<V extends ProtocolTypes, Item>(
  node: NodeId,
  { trace, endedAt }: Run<V>,
  after: (event: TraceEvent<V>) => readonly Item[] | null,
) {
  const spans: { readonly item: Item; readonly from: Time; readonly until: Time }[] = [];
  let open = new Map<Item, Time>();
  function change(at: Time, items: readonly Item[]): void {
    for (const [item, from] of open) if (!items.includes(item)) spans.push({ item, from, until: at });
    open = new Map(items.map((item) => [item, open.get(item) ?? at]));
  }
  for (const event of trace.events) {
    if (!("node" in event) || event.node !== node) continue;
    const items = event.kind === "crash" ? [] : after(event);
    if (items !== null) change(event.at, items);
  }
  change(endedAt, []);
  return spans;
}
