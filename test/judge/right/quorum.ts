import { majoritySize } from "../../../src/protocols/core/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/quorum/mutants.ts";
import type { QuorumModule } from "../../../src/judge/exercises/quorum/port.ts";
import { intersect } from "../../../src/judge/core/quorums.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "finds the last pair, and turns its quorums round": {
    findDisjoint(phase1, phase2) {
      const found = reference.findDisjoint(phase1.toReversed(), phase2.toReversed());
      return found && { phase1: found.phase1.toReversed(), phase2: found.phase2.toReversed() };
    },
  },
  "rounds up from one more": {
    majoritySize: (count) => Math.ceil((count + 1) / 2),
    crashesTolerated: (count) => Math.ceil(count / 2) - 1,
  },
  "seats the groups and looks whether there is room": {
    mustMeet(first, second, count) {
      const seated = new Set(Array.from({ length: first }, (_, seat) => seat));
      return Array.from({ length: second }, (_, seat) => count - 1 - seat).some((seat) => seated.has(seat));
    },
  },
  "halves by shifting bits": {
    majoritySize: (count) => (count >> 1) + 1,
    crashesTolerated: (count) => (count - 1) >> 1,
  },
  "counts up until it is more than half": {
    majoritySize(count) {
      let size = 1;
      while (size <= count - size) size++;
      return size;
    },
  },
  "halves what is odd and what is even in two ways": {
    majoritySize: (count) => (count % 2 === 0 ? count / 2 + 1 : (count + 1) / 2),
    crashesTolerated: (count) => (count % 2 === 0 ? count / 2 - 1 : (count - 1) / 2),
  },
  "lets so many crash that a majority is missing, and takes one back": {
    // With one acceptor, no crash is tolerated; this returns -0.
    crashesTolerated: (count) => -(majoritySize(count) - count),
  },
  "looks whether the second group fits among those whom the first leaves out": {
    mustMeet: (first, second, count) => !(second <= count - first),
  },
  "adds up shares of the whole": {
    mustMeet: (first, second, count) => first / count + second / count > 1,
  },
  "counts how many two groups share at least": {
    mustMeet: (first, second, count) => Math.max(0, first + second - count) > 0,
  },
  "goes through phase 2 first": {
    findDisjoint(phase1, phase2) {
      for (const second of phase2) {
        const first = phase1.find((quorum) => !intersect(quorum, second));
        if (first !== undefined) return { phase2: second, phase1: first };
      }
      return null;
    },
  },
  "makes a list of all pairs, and says how many it has looked at": {
    findDisjoint(phase1, phase2) {
      const pairs = phase1.flatMap((first) => phase2.map((second) => ({ phase1: first, phase2: second })));
      const found = pairs.find((pair) => new Set([...pair.phase1, ...pair.phase2]).size === sizeOf(pair));
      return found === undefined ? null : { ...found, looked: pairs.length };
    },
  },
  "walks along both quorums at once, for they are sorted": {
    findDisjoint(phase1, phase2) {
      for (const first of phase1) {
        for (const second of phase2) if (!crossing(first, second)) return { phase1: first, phase2: second };
      }
      return null;
    },
  },
  "takes a set of bits as long as it needs": {
    findDisjoint(phase1, phase2) {
      const bits = (members: readonly number[]): bigint =>
        members.reduce((all, node) => all | (1n << BigInt(node)), 0n);
      for (const first of phase1) {
        const second = phase2.find((other) => (bits(first) & bits(other)) === 0n);
        if (second !== undefined) return { phase1: [...first], phase2: [...second] };
      }
      return null;
    },
  },
  "strikes whom it knows, quorum by quorum, from the last to the first": {
    findDisjoint: (phase1, phase2) =>
      phase1.reduceRight<ReturnType<QuorumModule["findDisjoint"]>>(
        (found, first) => found ?? reference.findDisjoint([first], phase2),
        null,
      ),
  },
});

type Pair = NonNullable<ReturnType<QuorumModule["findDisjoint"]>>;

const sizeOf = ({ phase1, phase2 }: Pair): number => phase1.length + phase2.length;

function crossing(first: readonly number[], second: readonly number[]): boolean {
  let [nth, other] = [0, 0];
  while (nth < first.length && other < second.length) {
    if (first[nth] === second[other]) return true;
    if (first[nth]! < second[other]!) nth++;
    else other++;
  }
  return false;
}
