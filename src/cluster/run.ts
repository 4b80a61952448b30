import { setTimeout as sleep } from "node:timers/promises";
import type { AnySpecification, ObjectName } from "../engine/history/index.ts";
import { createRandom, type NodeId, type Random } from "../protocols/core/index.ts";
import {
  checkLinearizability,
  type Call,
  type LinearizabilityVerdict,
} from "../protocols/properties/index.ts";
import type { FaultKind } from "./names.ts";
import { generateFaults, injectFaults, type Fault, type NemesisOptions } from "./nemesis.ts";
import type { Target } from "./target.ts";
import type { Workload } from "./workload.ts";

export interface ClusterRunOptions {
  /** How long faults are injected, in milliseconds. */
  readonly duration: number;
  readonly nemesis: readonly FaultKind[];
  /** The nodes that do not crash. */
  readonly spared?: readonly NodeId[] | undefined;
  /** How long a client waits for a node before it tries another, in milliseconds. Defaults to one second. */
  readonly timeout?: number | undefined;
  readonly seed: number;
  readonly clients: number;
  /** The maximum number of commands per second, across all clients. */
  readonly rate: number;
  /** Called a few times per second. */
  readonly onProgress?: (progress: Progress) => void;
  readonly signal?: AbortSignal;
}

export interface Progress {
  /** In milliseconds. */
  readonly now: number;
  readonly answered: number;
  readonly fault: string | null;
}

/** The result of a cluster run, as its clients observed it. */
export interface ClusterRun {
  readonly description: string;
  readonly nodes: number;
  readonly seed: number;
  /** In milliseconds. */
  readonly duration: number;
  readonly faults: readonly Fault[];
  /** The type of object that the clients used, if the history file format has a name for it. */
  readonly object: ObjectName | null;
  readonly specification: AnySpecification;
  readonly calls: readonly Call<unknown, unknown>[];
  readonly verdict: LinearizabilityVerdict<unknown>;
  /** The number of final reads that got no response, although all faults had been healed. */
  readonly unanswered: number;
}

/** After a kill, clients read from this many of the most recently created objects. */
const objectsReadAfterKill = 6;

/** How long a healthy cluster may take to answer again after the last fault, in milliseconds. */
const recoveryTimeout = 20_000;

/** Runs a workload against a cluster while the nemesis injects faults, and checks the history for linearizability. */
export async function runWithFaults(
  target: Target,
  workload: Workload,
  options: ClusterRunOptions,
): Promise<ClusterRun> {
  const { duration, seed, onProgress } = options;
  const recorder = new Recorder(options.timeout ?? 1_000);
  const clients = new Clients(target, workload, recorder, options);
  const interval = onProgress && setInterval(() => onProgress(recorder.progress()), 250);
  try {
    const unanswered = await Promise.race([
      workUnderFaults(target, clients, recorder, options),
      target.failure,
    ]);
    // Interrupted clients give up, so their missing responses say nothing about the cluster.
    options.signal?.throwIfAborted();
    const calls = recorder.calls.map((call) => workload.seen?.(call) ?? call);
    const specification = workload.specification(calls);
    const verdict = checkLinearizability(calls, specification);
    const [{ description, nodes }, { faults }, { object }] = [target, recorder, workload];
    return { description, nodes, seed, duration, faults, object, specification, calls, verdict, unanswered };
  } finally {
    clients.stop();
    clearInterval(interval);
  }
}

/** Resolves with the number of final reads that got no response. */
async function workUnderFaults(
  target: Target,
  clients: Clients,
  recorder: Recorder,
  { duration, nemesis, seed, spared }: ClusterRunOptions,
): Promise<number> {
  const { signal } = clients;
  const working = clients.work();
  await injectFaults(target, {
    faults: generateFaults(nemesis, target.nodes, seed, spared),
    duration,
    now: () => recorder.now(),
    inFlight: () => recorder.inFlight,
    answered: (within) => recorder.isAnsweredWithin(within, signal),
    signal,
    onFault: recorder.recordFault,
  });
  await sleep(Math.max(0, duration - recorder.now()), undefined, { signal });
  const overdue = setTimeout(() => clients.stop(), recoveryTimeout).unref();
  await working;
  const unanswered = await clients.readAll();
  clearTimeout(overdue);
  await target.finishSteps?.();
  return unanswered;
}

/** All clients of a run. */
class Clients {
  /** Aborted when the clients should give up. */
  readonly signal: AbortSignal;
  readonly #stop = new AbortController();
  readonly #all: readonly Client[];
  readonly #random: Random;
  readonly #workload: Workload;
  readonly #recorder: Recorder;
  readonly #options: ClusterRunOptions;

  constructor(target: Target, workload: Workload, recorder: Recorder, options: ClusterRunOptions) {
    this.#workload = workload;
    this.#recorder = recorder;
    this.#options = options;
    this.#random = createRandom(options.seed);
    this.signal = AbortSignal.any([this.#stop.signal, ...(options.signal ? [options.signal] : [])]);
    // A premature response, sent before its write is durable, may come directly from the leader or through another node. To test
    // both paths, client 0 contacts the leader, client 1 a follower, and the others switch after every two kills.
    const prefersLeader = (number: number): boolean =>
      number === 0 || (number > 1 && recorder.faults.filter(({ kind }) => kind === "kill").length % 4 < 2);
    this.#all = Array.from(
      { length: options.clients },
      (_, number) => new Client(target, number, this.#random.fork(), prefersLeader),
    );
  }

  stop(): void {
    this.#stop.abort();
  }

  /** Sends commands until the run's duration has elapsed. */
  async work(): Promise<void> {
    await Promise.all(this.#all.map((client) => this.#work(client, this.#random.fork())));
  }

  async #work(client: Client, random: Random): Promise<void> {
    const { clients, duration, rate } = this.#options;
    const recorder = this.#recorder;
    for (let index = 0; recorder.now() < duration && !this.signal.aborted; index++) {
      const early = ((index * clients + client.number) * 1_000) / rate - recorder.now();
      if (early > 0) await sleep(early);
      const isAfterKill = recorder.awaitsReadAfterKill;
      const reads = isAfterKill ? this.#workload.lastReads().slice(-objectsReadAfterKill) : [];
      const command = reads.length > 0 ? random.pick(reads) : this.#workload.next(random);
      const isAnswered = await recorder.record(client, command, this.signal);
      if (isAnswered && isAfterKill) recorder.awaitsReadAfterKill = false;
    }
  }

  /** Reads every object, using whichever client is free, and returns the number of reads that got no response. */
  async readAll(): Promise<number> {
    const reads = this.#workload.lastReads().values();
    let unanswered = 0;
    const ask = async (client: Client): Promise<void> => {
      for (const read of reads) if (!(await this.#recorder.record(client, read, this.signal))) unanswered++;
    };
    await Promise.all(this.#all.map(ask));
    return unanswered;
  }
}

/** Records the history of a run: the clients' calls and the faults. */
class Recorder {
  /** Times are in microseconds since the clients started. */
  readonly calls: Call<unknown, unknown>[] = [];
  readonly faults: Fault[] = [];
  readonly #start = performance.now();
  /** How many calls have returned. */
  #answered = 0;
  /** The description of the current fault. */
  #fault: string | null = null;
  /** The number of commands in flight. */
  inFlight = 0;
  /**
   * True from a kill until the next response. Clients read meanwhile, to observe a lost write before it is overwritten.
   */
  awaitsReadAfterKill = false;
  readonly #timeout: number;

  constructor(timeout: number) {
    this.#timeout = timeout;
  }

  /** In milliseconds. */
  now(): number {
    return performance.now() - this.#start;
  }

  progress(): Progress {
    return { now: this.now(), answered: this.#answered, fault: this.#fault };
  }

  /** Executes a command through the client and records the call. Resolves with whether it got a response. */
  async record(client: Client, operation: unknown, signal: AbortSignal): Promise<boolean> {
    const call = { client: client.number, operation, invokedAt: Math.round(this.now() * 1_000) };
    const index = this.calls.length;
    this.calls.push({ ...call, returnedAt: null });
    this.inFlight++;
    const answer = await client.execute(operation, this.#timeout, signal).finally(() => this.inFlight--);
    if (answer === null) return false;
    this.#answered++;
    this.calls[index] = { ...call, returnedAt: Math.round(this.now() * 1_000), result: answer.result };
    return true;
  }

  /** Waits at most `within` milliseconds for any client to get a response. */
  async isAnsweredWithin(within: number, signal: AbortSignal): Promise<boolean> {
    const [before, until] = [this.#answered, this.now() + within];
    while (this.#answered === before && this.now() < until) await sleep(10, undefined, { signal });
    return this.#answered > before;
  }

  readonly recordFault: NemesisOptions["onFault"] = (fault) => {
    let strike = { from: this.now(), inFlight: 0, hitsUnsynced: false };
    let stalled: Pick<Fault, "stall"> = {};
    this.#fault = fault.description;
    return {
      stall: (nodes) => {
        stalled = { stall: { nodes, from: this.now() } };
      },
      strike: (hitsUnsynced) => {
        strike = { from: this.now(), inFlight: this.inFlight, hitsUnsynced };
        this.awaitsReadAfterKill = fault.kind === "kill";
      },
      end: () => {
        this.#fault = null;
        this.faults.push({ ...fault, ...stalled, ...strike, to: this.now() });
      },
    };
  };
}

/**
 * A client with at most one command in flight. It retries the command at other nodes until one responds, provided that
 * the target deduplicates retries.
 */
class Client {
  readonly #target: Target;
  readonly number: number;
  readonly #random: Random;
  readonly #prefersLeader: (client: number) => boolean;
  #node: number;
  #sequence = 1;

  constructor(target: Target, number: number, random: Random, prefersLeader: (client: number) => boolean) {
    this.#prefersLeader = prefersLeader;
    this.#target = target;
    this.number = number;
    this.#random = random;
    this.#node = number % target.nodes;
  }

  /** Returns null if no node responded, in which case the command may have been executed or may still be. */
  async execute(
    command: unknown,
    timeout: number,
    signal: AbortSignal,
  ): Promise<{ readonly result: unknown } | null> {
    const request = { client: this.number, sequence: this.#sequence++, command };
    const leader = this.#target.presumedLeader();
    const { nodes } = this.#target;
    if (this.#prefersLeader(this.number)) this.#node = leader;
    else if (this.#node === leader)
      this.#node = (leader + 1 + (this.number % Math.max(1, nodes - 1))) % nodes;
    for (let attempt = 1; !signal.aborted; attempt++) {
      this.#node = this.#target.serverFor?.(this.number, attempt) ?? this.#node;
      const reply = await this.#target.ask(this.#node, request, timeout);
      if (typeof reply === "object") return reply;
      this.#node = this.#random.integer(0, this.#target.nodes - 1);
      if (reply === "no answer" && !this.#target.canRepeat(command)) return null;
      await sleep(10);
    }
    return null;
  }
}
