import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { PairMap } from "../engine/collections.ts";
import { checkpoint } from "../interruption.ts";
import { crashesOf, type Cloud, type Clouds } from "./clouds.ts";

/**
 * Enumerates the ways to pick one member from each cloud, for the predicates that read several nodes at once. Different states
 * have most of their combinations in common, so it remembers which members have been combined with which remaining clouds.
 */
export class Combinations<V extends ProtocolTypes> {
  readonly #clouds: Clouds<V>;
  /** Interns lists of numbers: it maps (list, number) to the longer list, and 0 is the empty list. */
  readonly #lists = new PairMap();
  #listCount = 0;
  /** Pairs of a list of members for the first nodes and a list of clouds for the others. */
  readonly #done = new PairMap();
  /** The number of combinations that have been visited. */
  visited = 0;

  constructor(clouds: Clouds<V>) {
    this.#clouds = clouds;
  }

  get bytes(): number {
    return this.#lists.bytes + this.#done.bytes;
  }

  /** Visits the combinations that no earlier call has visited. The array of hosts is reused. */
  forEachNew(clouds: readonly Cloud[], visit: (hosts: Int32Array) => void): void {
    const rests = [0];
    for (let node = clouds.length - 1; node >= 0; node--)
      rests.push(this.#append(rests.at(-1)!, clouds[node]!.id));
    if (this.#done.get(0, rests.at(-1)!) >= 0) return;
    const hosts = new Int32Array(clouds.length);
    const extend = (node: number, picked: number, crashesLeft: number): void => {
      const rest = rests[clouds.length - node]!;
      if (this.#done.get(picked, rest) >= 0) return;
      if (node === clouds.length) {
        checkpoint();
        visit(hosts);
        this.visited++;
      }
      for (const member of clouds[node]?.members ?? []) {
        if (crashesOf(member) > crashesLeft) continue;
        hosts[node] = this.#clouds.vertexOf(member).host;
        extend(node + 1, this.#append(picked, member), crashesLeft - crashesOf(member));
      }
      this.#done.add(picked, rest, 0);
    };
    extend(0, 0, this.#clouds.maxCrashes);
  }

  #append(list: number, item: number): number {
    const known = this.#lists.get(list, item);
    if (known >= 0) return known;
    this.#lists.add(list, item, ++this.#listCount);
    return this.#listCount;
  }
}
