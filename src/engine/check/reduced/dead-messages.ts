import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { PairMap } from "../engine/collections.ts";
import { checkpoint } from "../interruption.ts";
import type { Cloud, Clouds } from "./clouds.ts";
import type { IdSet } from "./id-sets.ts";
import { isIdle, type NodeGraph, type Vertex } from "./node-graph.ts";
import { pausable, type Work } from "./work.ts";

/** A checkpoint costs more than validating a typical guess. */
const guessesPerCheckpoint = 64;

interface Guess {
  readonly cloud: Cloud;
  readonly message: number;
}

/**
 * Guesses which messages are dead, and validates the guesses later.
 *
 * A message counts as dead at a cloud if it is ignored at every vertex that can be reached from there along the edges that the
 * search has taken *so far*. An edge that is taken later may refute this, and the search must then repeat the steps that relied on it.
 *
 * If all guesses still hold when the search ends, it has missed nothing. Suppose otherwise, and consider the first step of a run
 * that it has missed. That step delivers a dropped message, and has an effect. But all earlier steps of the receiver are edges
 * that the search has taken, so the validation would have reached the vertex and seen the effect.
 */
export class DeadMessages<V extends ProtocolTypes> {
  readonly #graph: NodeGraph<V>;
  readonly #clouds: Clouds<V>;
  readonly #isObserved: (label: number) => boolean;
  /** For each message, the vertices at which it is live. This is final, because edges are never removed. */
  readonly #live: Set<Vertex>[] = [];
  /** For each message, the vertices at which it has been found dead since the last validation began. */
  #dead: Set<Vertex>[] = [];
  /** Maps (cloud, message) to 1 if the message is live, and to 0 if it is guessed to be dead. */
  readonly #verdicts = new PairMap();
  /** The guesses that have not been refuted. */
  readonly #guesses = new Set<Guess>();
  #liveSubsets = new PairMap();

  /** @param isObserved whether a label changes any of the monitor states that have been reached. */
  constructor(graph: NodeGraph<V>, clouds: Clouds<V>, isObserved: (label: number) => boolean) {
    this.#graph = graph;
    this.#clouds = clouds;
    this.#isObserved = isObserved;
  }

  get bytes(): number {
    return 3 * this.#verdicts.bytes + this.#liveSubsets.bytes;
  }

  isLive(cloud: Cloud, message: number): boolean {
    const known = this.#verdicts.get(cloud.id, message);
    if (known >= 0) return known === 1;
    const isLive = this.#canAffect(cloud, message);
    this.#verdicts.add(cloud.id, message, Number(isLive));
    if (!isLive) this.#guesses.add({ cloud, message });
    return isLive;
  }

  liveSubset(cloud: Cloud, inbox: IdSet): IdSet {
    const { messageSets } = this.#graph;
    const known = this.#liveSubsets.get(cloud.id, inbox.id);
    if (known >= 0) return messageSets.value(known);
    const subset = messageSets.of(inbox.items.filter((message) => this.isLive(cloud, message)));
    this.#liveSubsets.add(cloud.id, inbox.id, subset.id);
    return subset;
  }

  /** Corrects the guesses that no longer hold, and returns their clouds. */
  *validate(): Work<ReadonlySet<Cloud>> {
    const refuted = new Set<Cloud>();
    this.#dead = [];
    const guesses = [...this.#guesses];
    let next = 0;
    yield* pausable(() => {
      for (; next < guesses.length; next++) {
        if (next % guessesPerCheckpoint === 0) checkpoint();
        const guess = guesses[next]!;
        if (!this.#canAffect(guess.cloud, guess.message)) continue;
        this.#verdicts.replace(guess.cloud.id, guess.message, 1);
        this.#guesses.delete(guess);
        refuted.add(guess.cloud);
      }
    });
    if (refuted.size > 0) this.#liveSubsets = new PairMap();
    return refuted;
  }

  #canAffect({ members }: Cloud, message: number): boolean {
    return members.some((member) => this.#reachesEffect(this.#clouds.vertexOf(member), message));
  }

  #reachesEffect(start: Vertex, message: number): boolean {
    const dead = (this.#dead[message] ??= new Set());
    if (dead.has(start)) return false;
    const live = (this.#live[message] ??= new Set());
    if (live.has(start)) return true;
    const reached = new Set([start]);
    for (const vertex of reached) {
      if (live.has(vertex) || this.#hasEffect(vertex, message)) {
        live.add(start);
        return true;
      }
      for (const next of vertex.successors) if (!dead.has(next)) reached.add(next);
    }
    for (const vertex of reached) dead.add(vertex);
    return false;
  }

  #hasEffect(vertex: Vertex, message: number): boolean {
    return this.#graph
      .deliveries(vertex, message)
      .some((edge) => !isIdle(edge) || this.#isObserved(edge.label));
  }
}
