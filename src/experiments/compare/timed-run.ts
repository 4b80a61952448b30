/** One run. A log first serves a client, so that it has a leader. Then the fault strikes, and each client sends one command. */
import {
  Clients,
  isSecondFace,
  lie,
  logSafety,
  withLiars,
  type Target,
} from "../../course/scenarios/index.ts";
import { Agenda, costs, type Run, type Setup, type TraceEvent } from "../../engine/sim/index.ts";
import { kindOf } from "../../figures/index.ts";
import {
  createRandom,
  formatData,
  milliseconds,
  nodes,
  type Action,
  type Duration,
  type NodeId,
  type Property,
  type ProtocolTypes,
  type Random,
  type Time,
} from "../../protocols/core/index.ts";
import type { LogLens } from "../../protocols/properties/index.ts";
import { timesOf, type Entrant } from "./entrant.ts";
import type { Conditions } from "./options.ts";
import { Traffic } from "./traffic.ts";

type V = ProtocolTypes;

/** What only the challenges set. */
export interface Trial extends Conditions {
  /** How many proposers crash in turn, where any replica may propose. Default: 1. */
  readonly crashes?: number;
  /** How long a log runs before the fault, in ms. Meanwhile one command goes to a random replica. */
  readonly calm?: number;
}

export class TimedRun {
  /** Can be simulated once. */
  readonly setup: Setup<V>;
  /** The nodes that the fault has hit. */
  readonly victims: NodeId[] = [];
  /** When the fault strikes. It is known once the protocol has warmed up. */
  struckAt: Time | null = null;
  readonly #entrant: Entrant;
  readonly #conditions: Trial;
  readonly #times: ReturnType<typeof timesOf>;
  readonly #random: Random;
  readonly #agenda = new Agenda<V>();
  readonly #clients: Clients<V>;
  readonly #traffic: Traffic;
  /** The first client's replica, if clients have their own. */
  readonly #nearest: NodeId;
  readonly #waits: Duration[] = [];

  /** @param jitter the share by which a delay may differ from its mean. */
  constructor(entrant: Entrant, conditions: Trial, seed: number, jitter = 0.25) {
    const { nodes: n, clients, delay, loss, disk, fault } = conditions;
    const [min, max] = [milliseconds(delay * (1 - jitter)), milliseconds(delay * (1 + jitter))];
    const [random, link] = [createRandom(seed, "faults"), createRandom(seed, "clients")];
    [this.#entrant, this.#conditions, this.#times, this.#random] = [
      entrant,
      conditions,
      timesOf(conditions),
      random,
    ];
    this.#nearest = random.integer(0, n - 1);
    this.#traffic = new Traffic(entrant.isHeartbeat);
    const answerIn: Entrant["answerIn"] = (decision) =>
      isSecondFace(decision) ? null : entrant.answerIn(decision);
    this.#clients = new Clients({ ...entrant, answerIn }, this.#agenda, {
      link: () => (link.unit() < loss ? null : link.integer(min, max)),
      retry: this.#times.retry,
      reconnect: milliseconds(delay),
      commandOf: entrant.commandOf,
      onSend: () => this.#traffic.countMessage(),
      onAnswer: ({ at, took }) => (this.struckAt === null ? this.#onWarm(at) : this.#onAnswer(at, took)),
    });
    this.setup = {
      protocol: fault === "leader lies" ? withLiars(entrant.protocol) : entrant.protocol,
      nodes: [
        ...nodes(entrant.replicas).map((node) => (node < n ? `node ${node}` : "coordinator")),
        ...(entrant.hasProxy === true ? nodes(clients) : []).map((client) => `client ${client}`),
      ],
      seed,
      network: {
        latency: { kind: "uniform", min, max },
        loss,
        duplication: 0,
        ordering: "any",
        link: (from, to) => (from === to ? loopback : undefined),
      },
      ...(disk > 0 && { work: costs({ handle: 0, send: 0, persist: milliseconds(disk) }) }),
      agenda: this.#agenda,
      properties: this.#properties(),
      observer: (event) => this.#observe(event),
      trace: "off",
      decisions: "off",
      untilSteps: Infinity,
    };
    this.#begin();
  }

  /** Call this after the simulation. The wait is null if a client has had no answer. */
  measured({ violation }: Run<V>) {
    const { clients } = this.#conditions;
    const { messages, writes } = this.#traffic;
    const wait = this.#waits.length === clients ? Math.max(...this.#waits) : null;
    const commands = this.#entrant.isLog ? clients : 1;
    return { wait, messages: messages / commands, writes: writes / commands, violation };
  }

  #begin(): void {
    const { isLog, election } = this.#entrant;
    const { limit, retry } = this.#times;
    this.#agenda.until = limit;
    if (!isLog) return this.#onWarm(0);
    const elect = (at: Time): readonly Action<V>[] => {
      if (this.struckAt !== null) return [];
      this.#agenda.add(at + 3 * retry, elect);
      return [{ kind: "request", node: 0, request: election }];
    };
    if (election !== undefined) this.#agenda.add(0, elect);
    this.#agenda.add(0, (at) => this.#clients.ask(at, this.#conditions.clients, this.#targetOf(0)));
  }

  /** Waits until the messages so far have arrived, and then for a random part of the heartbeat interval. */
  #onWarm(now: Time): void {
    const { hop, heartbeat, limit } = this.#times;
    const calm = milliseconds(this.#conditions.calm ?? 0);
    const at = now + 4 * hop + this.#random.integer(0, heartbeat) + calm;
    if (calm > 0) this.#agenda.add(at - calm / 2, () => this.#askAnyReplica());
    this.struckAt = at;
    this.#agenda.until = at + limit;
    this.#agenda.add(at, () => this.#strike());
    for (const client of nodes(this.#conditions.clients))
      this.#agenda.add(at, () => this.#clients.ask(at, client, this.#targetOf(client)));
  }

  /** A client may try a follower while the leader is well, so its request is no evidence of a crash. */
  #askAnyReplica(): readonly Action<V>[] {
    const { commandOf, requestFor } = this.#entrant;
    const [client, node] = [this.#conditions.clients + 1, this.#nearest];
    const request = requestFor(
      { kind: "execute", client, sequence: 0, command: commandOf(client) as never },
      node,
    );
    return [{ kind: "request", node, request }];
  }

  #strike(): readonly Action<V>[] {
    const { asks, coordinator, commandOf, requestFor, secondRequest } = this.#entrant;
    const { nodes: n, clients, fault } = this.#conditions;
    const leader = asks === "own replica" ? this.#nearest : (coordinator ?? this.#clients.leader);
    const others = this.#random.shuffle(nodes(n).filter((node) => node !== leader));
    this.#traffic.start();
    if (fault === "none" || (fault === "leader crashes" && asks === "own replica")) return [];
    const victim = fault === "follower crashes" ? others[0]! : leader;
    this.victims.push(victim);
    if (fault !== "leader lies") return [{ kind: "crash", node: victim }];
    const client = clients + Number(this.#entrant.isLog);
    const command = commandOf(client) as never;
    const request =
      secondRequest?.(command) ?? requestFor({ kind: "execute", client, sequence: 0, command }, leader);
    return [lie(leader, others.slice(0, Math.floor(others.length / 2)), request)];
  }

  /** The run goes on until the other nodes have heard of the result, so that their decisions are checked too. */
  #onAnswer(at: Time, took: Duration): void {
    const { hop, heartbeat, retry } = this.#times;
    if (this.#waits.push(took) < this.#conditions.clients) return;
    this.#agenda.until =
      at + 3 * hop + heartbeat + (this.#conditions.fault === "leader lies" ? 2 * retry : 0);
  }

  #observe(event: TraceEvent): void {
    this.#traffic.observe(event);
    this.#clients.observe(event);
    // Where any replica may propose, the leader is the first to reach phase 2.
    const isDue =
      this.victims.length < (this.#conditions.crashes ?? 1) &&
      this.#conditions.fault === "leader crashes" &&
      this.#entrant.asks === "own replica";
    if (!isDue || event.kind !== "send" || kindOf(event.message) !== "accept") return;
    if (this.victims.includes(event.node)) return;
    this.victims.push(event.node);
    this.#agenda.add(event.at, () => [{ kind: "crash", node: event.node }]);
  }

  #targetOf(client: number): Target {
    const { hasProxy, replicas, asks } = this.#entrant;
    if (hasProxy === true) return replicas + client;
    return asks === "own replica" ? (this.#nearest + client) % replicas : asks;
  }

  /** What a liar applies to its own log proves nothing. A single decision, however, is what it tells a client. */
  #properties(): readonly Property<V>[] {
    const { isLog, logEventIn, commandOf } = this.#entrant;
    const { clients, fault } = this.#conditions;
    if (!isLog) {
      const asked = nodes(clients + Number(fault === "leader lies")).map(commandOf);
      return [consensus(logEventIn, asked)];
    }
    if (fault !== "leader lies") return logSafety(logEventIn);
    return logSafety(logEventIn).map((property) => ({
      ...property,
      observe: (memory, node, event) =>
        this.victims.includes(node) ? memory : property.observe(memory, node, event),
    }));
  }
}

const loopback = { latency: { kind: "constant", latency: 0 }, loss: 0 } as const;

interface Decisions {
  readonly first: unknown;
  readonly problem: string | null;
}

const consensus = (lens: LogLens<V>, asked: readonly unknown[]): Property<V, Decisions> => ({
  name: "agreement and validity",
  initial: { first: null, problem: null },
  watches: ["decide"],
  observe(memory, node, event) {
    const applied = event.kind === "decide" ? lens(event.decision) : null;
    if (applied?.kind !== "applied" || (memory.first !== null && applied.entry === memory.first))
      return memory;
    const [{ first }, { entry }] = [memory, applied];
    const decided = `node ${node} decided ${formatData(entry)}`;
    if (!asked.includes(entry)) return { first, problem: `${decided}, which no client had asked for` };
    return {
      first: entry,
      problem: first === null ? null : `${decided} after ${formatData(first)} had been decided`,
    };
  },
  violation: ({ problem }) => problem,
});
