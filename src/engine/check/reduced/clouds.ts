import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { PairMap, VectorTable } from "../engine/collections.ts";
import type { IdSet } from "./id-sets.ts";
import type { Edge, NodeGraph, Vertex } from "./node-graph.ts";

/** The reduced search cannot decide this model. The message is a clause that follows "because". */
export class Inconclusive extends Error {
  override readonly name = "Inconclusive";
}

/** The reduced search has reached its state or memory limit. */
export class LimitReached extends Inconclusive {}

/** A *member* of a cloud is a vertex and the number of crashes that it takes to get there, packed into one integer. */
export const memberOf = ({ id }: Vertex, crashes: number): number => (id << 3) | crashes;
export const crashesOf = (member: number): number => member & 7;
const vertexIdOf = (member: number): number => member >> 3;

/** A cloud is probably infinite if it exceeds this size, or is still growing after this many silent steps in a row. */
const maxMembers = 5_000;
const maxSilentSteps = 200;

/** The vertices that one node may be in, as far as the other nodes and the properties can tell. Clouds are interned. */
export interface Cloud {
  readonly id: number;
  /** In ascending order. Each vertex occurs once, with its fewest crashes. */
  readonly members: readonly number[];
  readonly fewestCrashes: number;
}

/** All steps from a cloud that send the same messages and have the same label. */
export interface Move {
  readonly sent: IdSet;
  readonly label: number;
  readonly to: Cloud;
  /** Whether the cloud already includes `to`. */
  readonly isInside: boolean;
}

/** A cloud that is closed under the steps without messages and labels, and the other steps that it can take. */
export interface Closure {
  readonly cloud: Cloud;
  readonly moves: readonly Move[];
  /** The `sometimes` properties that any step from the cloud satisfies. */
  readonly sometimesBits: number;
}

/** Interns clouds, and caches the operations on them. */
export class Clouds<V extends ProtocolTypes> {
  /** The crashes that all nodes together may have. It is 0 if the model allows too many to count, and crashes are then free. */
  readonly maxCrashes: number;
  readonly #graph: NodeGraph<V>;
  readonly #ids = new VectorTable();
  readonly #clouds: Cloud[] = [];
  readonly #unions = new PairMap();
  readonly #closureIds = new PairMap();
  readonly #closures: Closure[] = [];
  #moves = 0;
  /** The number of edges followed so far. */
  followed = 0;
  /** The members of the largest cloud. */
  largest: readonly number[] = [];

  constructor(graph: NodeGraph<V>, maxCrashes: number) {
    this.#graph = graph;
    this.maxCrashes = maxCrashes === crashesOf(maxCrashes) ? maxCrashes : 0;
  }

  get bytes(): number {
    return 3 * this.#ids.bytes + this.#unions.bytes + 4 * this.#closureIds.bytes + 60 * this.#moves;
  }

  vertexOf(member: number): Vertex {
    return this.#graph.vertices[vertexIdOf(member)]!;
  }

  /** How much of {@link maxCrashes} a step uses. */
  cost({ isCrash }: Pick<Edge, "isCrash">): number {
    return isCrash && this.maxCrashes > 0 ? 1 : 0;
  }

  /** @throws Inconclusive if the cloud is too large. */
  of(candidates: readonly number[]): Cloud {
    const members: number[] = [];
    let last = -1;
    let fewestCrashes = this.maxCrashes;
    for (const member of sorted(candidates)) {
      if (vertexIdOf(member) === last) continue;
      last = vertexIdOf(member);
      fewestCrashes = Math.min(fewestCrashes, crashesOf(member));
      members.push(member);
    }
    if (members.length > this.largest.length) this.largest = members;
    requireSmall(members.length);
    const id = this.#ids.id(members);
    return (this.#clouds[id] ??= { id, members, fewestCrashes });
  }

  union(one: Cloud, other: Cloud): Cloud {
    if (one === other) return one;
    const known = this.#unions.get(one.id, other.id);
    if (known >= 0) return this.#clouds[known]!;
    const union = this.of(one.members.concat(other.members));
    this.#unions.add(one.id, other.id, union.id);
    return union;
  }

  /** @param allowance the number of crashes that the other nodes leave to this one. */
  closure(cloud: Cloud, inbox: IdSet, allowance: number): Closure {
    const key = inbox.id * (this.maxCrashes + 1) + allowance;
    const known = this.#closureIds.get(cloud.id, key);
    if (known >= 0) return this.#closures[known]!;
    const closure = this.#close(cloud, inbox, allowance);
    const id = this.#closures.push(closure) - 1;
    this.#closureIds.add(cloud.id, key, id);
    if (this.#closureIds.get(closure.cloud.id, key) < 0) this.#closureIds.add(closure.cloud.id, key, id);
    return closure;
  }

  #close(cloud: Cloud, inbox: IdSet, allowance: number): Closure {
    const members = new Set(cloud.members.filter((member) => crashesOf(member) <= allowance));
    const groups = new Map<number, { readonly edge: Edge; readonly targets: number[] }>();
    let [sometimesBits, followed] = [0, 0];
    let [visited, depth, levelEnd] = [0, 0, members.size];
    for (const member of members) {
      if (visited++ === levelEnd) [depth, levelEnd] = [depth + 1, members.size];
      requireSmall(members.size, depth);
      for (const edge of this.#graph.edges(this.vertexOf(member), inbox)) {
        const crashes = crashesOf(member) + this.cost(edge);
        if (crashes > allowance) continue;
        this.#graph.take(edge);
        followed++;
        sometimesBits |= edge.sometimesBits;
        const target = memberOf(edge.to, crashes);
        const output = edge.label * 2 ** 24 + edge.sent.id;
        if (output === 0) members.add(target);
        else if (groups.has(output)) groups.get(output)!.targets.push(target);
        else groups.set(output, { edge, targets: [target] });
      }
    }
    const moves = [...groups.values()].map(({ edge: { sent, label }, targets }) => ({
      sent,
      label,
      to: this.of(targets),
      isInside: targets.every((target) => members.has(target)),
    }));
    this.followed += followed;
    this.#moves += moves.length;
    return { cloud: this.of([...members]), moves, sometimesBits };
  }
}

/** Most lists are short and almost in order, and an insertion sort is then several times faster than the built-in one. */
function sorted(numbers: readonly number[]): readonly number[] {
  if (numbers.length > 64) return Array.from(new Int32Array(numbers).sort());
  const result = numbers.slice();
  for (let next = 1; next < numbers.length; next++) {
    let at = next;
    for (; at > 0 && result[at - 1]! > numbers[next]!; at--) result[at] = result[at - 1]!;
    result[at] = numbers[next]!;
  }
  return result;
}

export function requireSmall(members: number, silentSteps = 0): void {
  if (members > maxMembers || silentSteps > maxSilentSteps)
    throw new Inconclusive(
      "one node keeps reaching new states without sending anything new, as it does if it counts repeated messages or timeouts",
    );
}
