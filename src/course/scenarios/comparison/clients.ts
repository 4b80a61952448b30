/** The clients of every measurement. They are outside the simulated nodes, so a protocol runs without a wrapper. */
import {
  isAbove,
  milliseconds,
  nodes,
  type Action,
  type Answer,
  type Ballot,
  type Duration,
  type Execute,
  type NodeId,
  type ProtocolTypes,
  type Time,
} from "../../../protocols/core/index.ts";
import type { Agenda, Moment, TraceEvent } from "../../../engine/sim/index.ts";
import { numbersBelow } from "../scenario.ts";

/** How clients talk to a protocol. */
export interface Service<V extends ProtocolTypes> {
  /** The nodes that clients may ask are numbered from 0. */
  readonly replicas: number;
  /** Null if this node only answers. */
  readonly requestFor: (command: Execute<never>, node: NodeId) => V["request"] | null;
  /** A protocol that makes a single decision names no client, because that decision answers all of them. */
  readonly answerIn: (decision: V["decision"]) => (Partial<Answer> & Pick<Answer, "result">) | null;
  /** The ballot whose node is the leader, according to this message. */
  readonly leads: (message: V["message"], from: NodeId) => Ballot | null;
  /** Whether a node after the last replica runs the protocol's own client, which retries and counts replies. */
  readonly hasProxy?: boolean;
  /** Whether a node retries by itself once it has a request, and would take a repetition for a new one. */
  readonly isAskedOnce?: boolean;
  /** The number of replicas that must give the same answer. Default: 1. */
  readonly witnesses?: number;
}

export interface ClientOptions<V extends ProtocolTypes> {
  /** Draws the delay of a message to or from a client, or null if it is lost. Without it, a client runs on its replica's machine. */
  readonly link?: () => Duration | null;
  /** How long a client waits before it repeats its command. By default it never does. */
  readonly retry?: Duration;
  /** How long a client takes to notice that its node has crashed. */
  readonly reconnect?: Duration;
  /** Whether a client that has its answer sends another command at once. */
  readonly isClosedLoop?: boolean;
  /** Default: 1, which increments a counter. */
  readonly commandOf?: (client: number) => unknown;
  /** Receives the messages on the link, as if all clients were on the node after the last replica. */
  readonly onSend?: (event: TraceEvent<V>) => void;
  readonly onAnswer?: (answer: TimedAnswer) => void;
}

export interface TimedAnswer extends Answer {
  readonly at: Time;
  /** From the first request to the answer, including retries. */
  readonly took: Duration;
}

/** A client of the leader follows it as soon as another node acts as one, so that its retries do not prolong a failover. */
export type Target = NodeId | "leader" | "all";

interface Call {
  readonly command: Execute<never>;
  readonly since: Time;
  target: Target;
  /** The nodes that have received it, and so will answer. */
  readonly receivers: Set<NodeId>;
  readonly results: Map<NodeId, unknown>;
}

export class Clients<V extends ProtocolTypes> {
  /** The first answer to each command, in order of time. */
  readonly answers: TimedAnswer[] = [];
  readonly #service: Service<V>;
  readonly #agenda: Agenda<V>;
  readonly #options: ClientOptions<V>;
  readonly #calls = new Map<number, Call>();
  readonly #down = new Set<NodeId>();
  /** For a single decision: the nodes that have been asked for it, and the result at those that know it. */
  readonly #asked = new Set<NodeId>();
  readonly #decided = new Map<NodeId, unknown>();
  #highest: Ballot | null = null;

  constructor(service: Service<V>, agenda: Agenda<V>, options: ClientOptions<V> = {}) {
    [this.#service, this.#agenda, this.#options] = [service, agenda, options];
  }

  /** The node with the highest ballot so far, or node 0. */
  get leader(): NodeId {
    return this.#highest?.node ?? 0;
  }

  get waiting(): number {
    return this.#calls.size;
  }

  /** Sends a client's next command. Return the result from a moment of the agenda. */
  ask(at: Time, client: number, target: Target, sequence = 0): readonly Action<V>[] {
    const command = (this.#options.commandOf?.(client) ?? 1) as never;
    const call: Call = {
      command: { kind: "execute", client, sequence, command },
      since: at,
      target,
      receivers: new Set(),
      results: new Map(),
    };
    this.#calls.set(client, call);
    return this.#sendUntilAnswered(at, call);
  }

  /** An open-loop workload: `rate` clients arrive per second, at each replica in turn, and send one command each. */
  start(rate: number, from: Time, until: Time): readonly Moment<V>[] {
    return numbersBelow(Math.floor(((until - from) * rate) / 1e6)).map((client) => ({
      at: from + Math.floor((client * 1e6) / rate),
      actions: (at) => this.ask(at, client, client % this.#service.replicas),
    }));
  }

  observe(event: TraceEvent<V>): void {
    if (event.kind === "send") this.#followLeader(event.at, this.#service.leads(event.message, event.node));
    else if (event.kind === "decide") this.#onDecision(event.at, event.node, event.decision);
    else if (event.kind === "crash") this.#onCrash(event.at, event.node);
    else if (event.kind === "start") this.#down.delete(event.node);
  }

  #sendUntilAnswered(at: Time, call: Call): readonly Action<V>[] {
    const { retry } = this.#options;
    if (!this.#isOpen(call)) return [];
    if (retry !== undefined && !this.#isLocal(call.target))
      this.#agenda.add(at + retry, (now) => this.#sendUntilAnswered(now, call));
    return this.#send(at, call);
  }

  #send(at: Time, call: Call): readonly Action<V>[] {
    const { replicas } = this.#service;
    if (typeof call.target === "number") call.target = this.#nextUp(call.target);
    const { target, command } = call;
    const receivers =
      target === "all" ? nodes(replicas) : [target === "leader" ? this.#nextUp(this.leader) : target];
    return receivers.flatMap((node) => {
      if (this.#isLocal(node)) return this.#arrive(at, call, node);
      this.#transmit(at, replicas, node, { kind: "ask", command }, (now) => this.#arrive(now, call, node));
      return [];
    });
  }

  #arrive(at: Time, call: Call, node: NodeId): readonly Action<V>[] {
    if (this.#down.has(node)) return [];
    call.receivers.add(node);
    if (this.#decided.has(node)) {
      this.#reply(at, node, call, this.#decided.get(node));
      return [];
    }
    const request = this.#service.requestFor(call.command, node);
    if (request === null || this.#asked.has(node)) return [];
    if (this.#service.isAskedOnce === true) this.#asked.add(node);
    return [{ kind: "request", node, request }];
  }

  #onDecision(at: Time, node: NodeId, decision: V["decision"]): void {
    const answer = this.#service.answerIn(decision);
    if (answer === null) return;
    const { client, sequence, result } = answer;
    if (client === undefined) this.#decided.set(node, result);
    for (const call of client === undefined ? [...this.#calls.values()] : [this.#calls.get(client)])
      if (call?.receivers.has(node) && call.command.sequence === (sequence ?? 0))
        this.#reply(at, node, call, result);
  }

  #reply(at: Time, node: NodeId, call: Call, result: unknown): void {
    const { client, sequence } = call.command;
    const receive = (now: Time): readonly never[] => {
      call.results.set(node, result);
      const agreeing = [...call.results.values()].filter((other) => other === result).length;
      if (!this.#isOpen(call) || agreeing < (this.#service.witnesses ?? 1)) return [];
      this.#calls.delete(client);
      this.answers.push({ client, sequence, result, at: now, took: now - call.since });
      this.#options.onAnswer?.(this.answers.at(-1)!);
      if (this.#options.isClosedLoop === true)
        this.#agenda.add(now, () => this.ask(now, client, call.target, sequence + 1));
      return [];
    };
    if (this.#isLocal(node)) receive(at);
    else
      this.#transmit(at, node, this.#service.replicas, { kind: "answer", client, sequence, result }, receive);
  }

  #transmit(at: Time, node: NodeId, to: NodeId, message: object, arrive: Moment<V>["actions"]): void {
    const { link, onSend } = this.#options;
    onSend?.({ at, node, kind: "send", id: -1, to, message });
    const delay = link!();
    if (delay !== null) this.#agenda.add(at + delay, arrive);
  }

  #followLeader(at: Time, ballot: Ballot | null): void {
    if (ballot === null || (this.#highest !== null && !isAbove(ballot, this.#highest))) return;
    const isNew = ballot.node !== this.leader;
    this.#highest = ballot;
    if (isNew) this.#resend(at, ({ target }) => target === "leader");
  }

  #onCrash(at: Time, node: NodeId): void {
    this.#down.add(node);
    this.#asked.delete(node);
    this.#decided.delete(node);
    this.#resend(at + (this.#options.reconnect ?? milliseconds(10)), ({ target }) => target === node);
  }

  #resend(at: Time, isMeant: (call: Call) => boolean): void {
    this.#agenda.add(at, () =>
      [...this.#calls.values()].filter(isMeant).flatMap((call) => this.#send(at, call)),
    );
  }

  /** A node that is down refuses the connection, so the client tries the next one. */
  #nextUp(node: NodeId): NodeId {
    const { replicas } = this.#service;
    if (!this.#down.has(node)) return node;
    const inTurn = nodes(replicas).map((offset) => (node + offset) % replicas);
    return inTurn.find((other) => !this.#down.has(other)) ?? node;
  }

  /** Whether a client of this target runs on the same machine, as it does with its proxy. */
  #isLocal(target: Target): boolean {
    return (
      this.#options.link === undefined || (typeof target === "number" && target >= this.#service.replicas)
    );
  }

  #isOpen(call: Call): boolean {
    return this.#calls.get(call.command.client) === call;
  }
}

/** Where a client that has a machine of its own sends its commands, if all such clients share one proxy. */
export const remoteTarget = <V extends ProtocolTypes>({ hasProxy, replicas }: Service<V>): Target =>
  hasProxy === true ? replicas : "leader";
