import {
  normalised,
  formatData,
  isStartCrash,
  milliseconds,
  sameData,
  type Duration,
  type NodeId,
  type Property,
  type Protocol,
  type Script,
  type ScriptAction,
  type TimerSpan,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Host } from "./host.ts";
import type { Sent } from "./event-queue.ts";
import { report, withOrigin, type Run } from "./run.ts";
import { namesOf } from "./setup.ts";
import { SimulatedCluster, type Environment, type StepTaken } from "./cluster.ts";

/** The input of {@link play}: a protocol, and the exact sequence of actions to execute. */
export interface Play<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  /** The number of nodes, or their names. */
  readonly nodes: number | readonly string[];
  readonly script: Script<V>;
  /** Checked after every event; the run ends at the first violation. */
  readonly properties?: readonly Property<V>[];
  /** With `set`, a message stays in flight after delivery, as in the model checker's network of that name. */
  readonly network?: "set";
  /**
   * The virtual time between actions, for diagrams; 10 ms by default. The protocol's clocks stay at 0, except in
   * actions that specify their own time.
   */
  readonly pace?: Duration;
  /** Receives each step of a node before its effects happen. */
  readonly onStep?: (step: StepTaken<V>) => void;
}

/** An action of a script is not enabled at its position. */
export class ScriptError extends Error {
  override readonly name = "ScriptError";
  /** The 1-based position of the action. */
  readonly position: number;

  constructor(sentence: string, position: number) {
    super(sentence);
    this.position = position;
  }
}

/**
 * Executes a script step by step, such as a counterexample from the model checker.
 *
 * @throws ScriptError if an action is impossible because its message is not in flight, its timer is not running or
 * its node is down.
 */
export function play<V extends ProtocolTypes>(play: Play<V>): Run<V> {
  const { onStep: _, ...base } = play;
  return withOrigin(new ScriptPlayer(play).run(), {
    protocol: play.protocol,
    properties: play.properties ?? [],
    setup: null,
    repeat: (change) => new ScriptPlayer({ ...base, ...change }).run(change.protocol !== undefined),
  });
}

/** An environment that follows a script: a message stays in flight until the script delivers or drops it. */
class ScriptPlayer<V extends ProtocolTypes> implements Environment<V> {
  readonly #play: Play<V>;
  readonly #names: readonly string[];
  readonly #cluster: SimulatedCluster<V>;
  readonly #inFlight: Sent<V>[] = [];
  /** The number of effects that the current step may still perform before its node crashes. */
  #effectsLeft = Infinity;

  constructor(play: Play<V>) {
    this.#play = play;
    this.#names = namesOf(play.nodes);
    this.#cluster = new SimulatedCluster({
      protocol: play.protocol,
      names: this.#names,
      // The model checker keeps protocol time at 0, so its counterexamples must be played at time 0.
      clockRates: this.#names.map(() => 0),
      properties: play.properties ?? [],
      keepsTrace: true,
      keepsDecisions: true,
      onStep: play.onStep,
      environment: this,
    });
  }

  /**
   * @param isLenient skips impossible actions and delivers all remaining messages at the end, for replaying with
   *   different code.
   */
  run(isLenient = false): Run<V> {
    const cluster = this.#cluster;
    const { script, pace = milliseconds(10) } = this.#play;
    const startCrashes = this.#startAll();
    for (const [index, action] of script.entries()) {
      if (cluster.broken !== null) break;
      if (index < startCrashes) continue;
      cluster.now = action.at ?? (index + 1) * pace;
      try {
        this.#take(action, index + 1);
      } catch (error) {
        if (!isLenient || !(error instanceof ScriptError)) throw error;
      }
    }
    if (isLenient) this.#deliverRest(script.length, pace);
    const ended = cluster.broken === null ? "quiet" : "violation";
    return report(cluster, {
      protocol: this.#play.protocol.name,
      seed: null,
      names: this.#names,
      ended,
      explanation: null,
    });
  }

  /** Returns the number of actions with which the script has interrupted these starts. */
  #startAll(): number {
    const cluster = this.#cluster;
    let taken = 0;
    for (const host of cluster.hosts) {
      if (cluster.broken !== null) break;
      const action = this.#play.script[taken];
      const crashes = action !== undefined && isStartCrash(action) && action.node === host.node;
      this.#step(host, crashes ? action.startEffects : undefined, () => cluster.start(host));
      if (crashes) taken++;
    }
    return taken;
  }

  /** Delivers the remaining messages in sending order, dropping those to crashed nodes. */
  #deliverRest(position: number, pace: Duration): void {
    const max = 200;
    for (let next = 1; next <= max && this.#cluster.broken === null; next++) {
      const sent = this.#inFlight.shift();
      if (sent === undefined) return;
      this.#cluster.now = (position + next) * pace;
      const host = this.#cluster.host(sent.to);
      if (host.isUp) this.#cluster.handle(host, { kind: "arrival", sent });
      else this.#cluster.drop(sent, "crashed");
    }
  }

  #take(action: ScriptAction<V>, position: number): void {
    const host = this.#cluster.host(actor(action).node);
    if (host !== undefined && action.at !== undefined) host.clock = action.clock ?? action.at;
    if (host !== undefined) host.outcome = ("outcome" in action ? action.outcome : undefined) ?? 0;
    const crashAfter = "crashAfter" in action ? action.crashAfter : undefined;
    this.#step(host, crashAfter, () => this.#perform(action, position));
  }

  /** Takes a step in which the node may crash after some of the effects. */
  #step(host: Host<V>, crashAfter: number | undefined, take: () => void): void {
    this.#effectsLeft = crashAfter ?? Infinity;
    take();
    if (crashAfter !== undefined && host.isUp && this.#cluster.broken === null) this.#cluster.crash(host);
  }

  #perform(action: ScriptAction<V>, position: number): void {
    const cluster = this.#cluster;
    const { node, mustBe } = actor(action);
    const host = cluster.host(node);
    const refuse = (why: string): never => {
      const sentence = `Action ${position} of the script (${action.kind}) is not possible: ${why}.`;
      throw new ScriptError(sentence, position);
    };
    if (host === undefined) refuse(`there is no node ${node}`);
    if (isStartCrash(action))
      refuse("crashes during first starts must come first in a script, in the order of their nodes");
    if (mustBe !== undefined && host.isUp !== (mustBe === "up")) {
      refuse(`${this.#names[node]} is ${host.isUp ? "up" : "down"}`);
    }
    switch (action.kind) {
      case "deliver":
      case "duplicate": {
        const stays = action.kind === "duplicate" || this.#play.network === "set";
        const sent = this.#find(action, stays) ?? refuse(missing(action, this.#names));
        return cluster.handle(host, { kind: "arrival", sent });
      }
      case "drop": {
        const sent = this.#find(action, false) ?? refuse(missing(action, this.#names));
        return cluster.drop(sent, cluster.host(sent.to).isUp ? "loss" : "crashed");
      }
      case "timer":
        if (!host.expireTimerNow(action.timer))
          refuse(`the timer ${JSON.stringify(action.timer)} is not running at that node`);
        return cluster.handle(host, action);
      case "request":
        return cluster.handle(host, action);
      case "crash":
        return cluster.crash(host);
      case "restart":
        if (action.disk === "lost") host.disk = null;
        return cluster.start(host);
    }
  }

  /** Finds the oldest matching message in flight, and removes it unless it `stays`. */
  #find({ from, to, message }: InFlight<V>, stays: boolean): Sent<V> | undefined {
    const index = this.#inFlight.findIndex(
      (sent) => sent.node === from && sent.to === to && sameData(sent.message, normalised(message)),
    );
    const sent = this.#inFlight[index];
    if (sent !== undefined && !stays) this.#inFlight.splice(index, 1);
    return sent;
  }

  transmit(sent: Sent<V>): void {
    this.#inFlight.push(sent);
  }

  setTimer(host: Host<V>, timer: V["timer"], { min }: TimerSpan): Duration {
    host.setTimer(timer, 0);
    return min;
  }

  /** Requests come from the script, not from decisions. */
  onDecision(): void {}

  crashesBefore(): boolean {
    return this.#effectsLeft-- <= 0;
  }
}

type InFlight<V extends ProtocolTypes> = Extract<ScriptAction<V>, { kind: "deliver" | "duplicate" | "drop" }>;

/** The node that an action concerns, and whether that node must be up or down. */
function actor<V extends ProtocolTypes>(
  action: ScriptAction<V>,
): { readonly node: NodeId; readonly mustBe?: "up" | "down" } {
  switch (action.kind) {
    case "deliver":
    case "duplicate":
      return { node: action.to, mustBe: "up" };
    case "drop":
      return { node: action.to };
    case "timer":
    case "request":
    case "crash":
      return { node: action.node, mustBe: "up" };
    case "restart":
      return { node: action.node, mustBe: "down" };
  }
}

function missing<V extends ProtocolTypes>(
  { from, to, message }: InFlight<V>,
  names: readonly string[],
): string {
  return `no message "${formatData(message)}" is in flight from ${names[from]} to ${names[to]}`;
}
