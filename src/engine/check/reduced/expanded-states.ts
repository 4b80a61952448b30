import type { CloudState } from "./cloud-space.ts";
import { crashesOf } from "./clouds.ts";

/** A set of state numbers, as a bitmap. */
interface Bitmap {
  words: Int32Array;
  /** The indices of the words that are not 0, in ascending order. */
  readonly used: number[];
}

/** The states with one monitor state: for each member of a cloud and each message, those that contain it. */
interface Index {
  size: number;
  readonly members: Map<number, Bitmap>;
  readonly messages: Map<number, Bitmap>;
}

/**
 * The visited set of the reduced search. One state *subsumes* another if it has the same monitor state and includes the other's
 * clouds and messages. It can then take every step that the other can, so the other need not be expanded.
 *
 * The states are kept in an inverted index, as in a search engine, and a query intersects the bitmaps of everything in a state.
 */
export class ExpandedStates {
  readonly #indices = new Map<number, Index>();
  readonly #maxCrashes: number;
  readonly all: CloudState[] = [];
  bytes = 0;

  constructor(maxCrashes: number) {
    this.#maxCrashes = maxCrashes;
  }

  add(added: CloudState): void {
    const { clouds, inboxes, monitor } = added;
    const index = this.#indices.get(monitor) ?? { size: 0, members: new Map(), messages: new Map() };
    this.#indices.set(monitor, index);
    const state = index.size++;
    this.all.push(added);
    this.bytes += 400;
    for (const { items } of inboxes) for (const message of items) this.#mark(index.messages, message, state);
    for (const { members } of clouds) {
      // A member also stands in for the same vertex with more crashes.
      for (const member of members)
        for (let more = this.#maxCrashes - crashesOf(member); more >= 0; more--)
          this.#mark(index.members, member + more, state);
    }
  }

  hasMonitor(monitor: number): boolean {
    return this.#indices.has(monitor);
  }

  subsumes({ clouds, inboxes, monitor }: Pick<CloudState, "clouds" | "inboxes" | "monitor">): boolean {
    const index = this.#indices.get(monitor);
    if (index === undefined) return false;
    const bitmaps: Bitmap[] = [];
    for (let node = 0; node < clouds.length; node++) {
      if (!collect(index.members, clouds[node]!.members, bitmaps)) return false;
      if (!collect(index.messages, inboxes[node]!.items, bitmaps)) return false;
    }
    return this.#intersect(bitmaps);
  }

  #intersect(bitmaps: Bitmap[]): boolean {
    let { used } = bitmaps[0]!;
    for (let at = 1; at < bitmaps.length; at++)
      if (bitmaps[at]!.used.length < used.length) ({ used } = bitmaps[at]!);
    // Recent states come first, because they are the most similar.
    for (let nth = used.length - 1; nth >= 0; nth--) {
      const word = used[nth]!;
      let at = 0;
      for (let common = -1; at < bitmaps.length; at++) {
        const { words } = bitmaps[at]!;
        common &= word < words.length ? words[word]! : 0;
        if (common === 0) break;
      }
      if (at === bitmaps.length) return true;
      // The bitmap that has ruled out these states is likely to rule out the next ones too, so it moves forward.
      const decisive = bitmaps[at]!;
      bitmaps[at] = bitmaps[at >> 2]!;
      bitmaps[at >> 2] = decisive;
    }
    return false;
  }

  #mark(bitmaps: Map<number, Bitmap>, key: number, state: number): void {
    const word = state >> 5;
    let bitmap = bitmaps.get(key);
    if (bitmap === undefined) {
      bitmaps.set(key, (bitmap = { words: noWords, used: [] }));
      this.bytes += 400;
    }
    if (word >= bitmap.words.length) {
      const longer = new Int32Array(word + (word >> 1) + 8);
      longer.set(bitmap.words);
      this.bytes += longer.byteLength - bitmap.words.byteLength;
      bitmap.words = longer;
    }
    if (bitmap.words[word] === 0) bitmap.used.push(word);
    bitmap.words[word]! |= 1 << (state & 31);
  }
}

const noWords = new Int32Array(0);

/** Appends the bitmap of each key. Returns false if some key has none. */
function collect(bitmaps: ReadonlyMap<number, Bitmap>, keys: readonly number[], into: Bitmap[]): boolean {
  for (let at = 0; at < keys.length; at++) {
    const bitmap = bitmaps.get(keys[at]!);
    if (bitmap === undefined) return false;
    into.push(bitmap);
  }
  return true;
}
