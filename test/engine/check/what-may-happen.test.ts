import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import type { Effect, Protocol } from "../../../src/protocols/core/index.ts";

/** Node 0 writes down what happens to it, one letter after the other. Node 1 sends it "a" and "b". */
interface Diary {
  readonly state: string;
  readonly message: string;
  readonly request: "r";
  readonly persisted: string;
  readonly timer: "t";
  readonly decision: never;
}

const toDiary = (message: string): Effect<Diary> => ({ kind: "send", to: 0, message });
const timer: Effect<Diary> = { kind: "set-timer", timer: "t", after: { min: 1, max: 1 } };

interface Habits {
  readonly sends?: readonly string[];
  /** What node 0 does not write down. */
  readonly ignores?: string;
  readonly startsWith?: readonly Effect<Diary>[];
  /** Setting its timer again at each letter. */
  readonly waitsAgain?: boolean;
  /** Node 1 sends all again whenever its own timer rings. */
  readonly repeats?: boolean;
}

function diary(habits: Habits, surroundings: Partial<Model<Diary>> = {}): Model<Diary> {
  const { sends = ["a", "b"], ignores = "", startsWith = [], waitsAgain = false, repeats = false } = habits;
  const all = [...sends.map(toDiary), ...(repeats ? [timer] : [])];
  const protocol: Protocol<Diary> = {
    name: "diary",
    initial: () => "",
    step(state, input, { self }) {
      if (self === 1) return { state, effects: input.kind === "message" ? [] : all };
      if (input.kind === "start") return { state: input.persisted ?? state, effects: startsWith };
      const letter = input.kind === "message" ? input.message : input.kind === "timer" ? "t" : "r";
      // Long diaries are cut, so that there are finitely many.
      const next = ignores.includes(letter) ? state : (state + letter).slice(0, 3);
      return { state: next, effects: waitsAgain && letter !== "t" ? [timer] : [] };
    },
  };
  return { protocol, nodes: 2, ...surroundings };
}

/** What node 0 may have written when nothing is under way, no timer runs and no request is left. */
function endingsOf(model: Model<Diary>): readonly string[] {
  const endings = new Set<string>();
  explore({
    ...model,
    invariants: [
      ({ nodes, inFlight, requestsLeft }) => {
        const isOver = inFlight.length + requestsLeft.length + nodes[0]!.timers.length === 0;
        if (isOver) endings.add(nodes[0]!.state ?? "down");
        return true;
      },
    ],
  });
  return [...endings].sort();
}

const happens = (model: Model<Diary>, letter: string): boolean =>
  explore({
    ...model,
    eventually: [{ name: letter, holds: ({ nodes }) => nodes[0]!.state?.includes(letter) ?? false }],
  }).violation === null;

const unordered = { kind: "unordered" } as const;
const oneCrash = { most: 1, strikes: "between steps", restart: "sooner or later" } as const;

/** A test for each rule, keyed by its sentence in docs/checker.md. */
const rules: Readonly<Record<string, () => void>> = {
  "Delivering it consumes it, whether or not it has any effect.": () => {
    expect(endingsOf(diary({}))).toEqual(["ab", "ba"]);
    expect(endingsOf(diary({ ignores: "a" }))).toEqual(["b"]);
  },
  "It may overtake others, unless the network is `fifo`.": () => {
    expect(endingsOf(diary({}, { network: { kind: "fifo" } }))).toEqual(["ab"]);
  },
  "It is lost or duplicated only if `network` allows that.": () => {
    expect(endingsOf(diary({ sends: ["a"] }, { network: { ...unordered, loss: 1 } }))).toEqual(["", "a"]);
    expect(endingsOf(diary({ sends: ["a"] }, { network: { ...unordered, duplication: 1 } }))).toEqual([
      "a",
      "aa",
    ]);
  },
  "If its receiver is down when it arrives, it is lost.": () => {
    const constraint = {
      name: "node 1 stays up",
      holds: ({ nodes }) => nodes[1]!.isUp,
    } satisfies Model<Diary>["constraint"];
    expect(endingsOf(diary({ sends: ["a"] }, { crashes: oneCrash, constraint }))).toEqual(["", "a", "down"]);
    expect(happens(diary({ sends: ["a"] }, { crashes: oneCrash }), "a")).toBe(false);
  },
  "It stays in the network and may arrive again, but infinitely often only if a node keeps sending it.":
    () => {
      const network = { kind: "set" } as const;
      const waits = { sends: ["a"], ignores: "a", startsWith: [timer], waitsAgain: true };
      expect(happens(diary(waits, { network }), "t")).toBe(true);
      expect(happens(diary({ ...waits, repeats: true }, { network }), "t")).toBe(false);
    },
  "Once set, it may fire at any moment, and it fires eventually.": () => {
    expect(endingsOf(diary({ startsWith: [timer], sends: ["a"] }))).toEqual(["at", "ta"]);
    expect(happens(diary({ startsWith: [timer] }), "t")).toBe(true);
  },
  "Setting it again restarts it, so a timer that keeps being reset need never fire.": () => {
    const waits = { startsWith: [timer], ignores: "a", waitsAgain: true, sends: ["a"] };
    expect(happens(diary(waits), "t")).toBe(true);
    expect(happens(diary({ ...waits, repeats: true }, { network: { kind: "set" } }), "t")).toBe(false);
  },
  "It is submitted once, while its node is up.": () => {
    const requests = [{ node: 0, request: "r" }] as const;
    expect(endingsOf(diary({ sends: [] }, { requests }))).toEqual(["r"]);
    expect(happens(diary({ sends: [] }, { requests }), "r")).toBe(true);
  },
  "It may interrupt any step, even a node's first start, unless `strikes` is `between steps`.": () => {
    const crashes = { most: 1, nodes: [1] };
    expect(endingsOf(diary({}, { crashes }))).toEqual(expect.arrayContaining(["", "a"]));
    const whole = endingsOf(diary({}, { crashes: { ...crashes, strikes: "between steps" } }));
    expect(whole.filter(({ length }) => length < 2)).toEqual([]);
  },
  "The node may restart at any later time, unless the crashes are `permanent`. Only its disk survives.":
    () => {
      // Node 1 sends its message whenever it starts.
      const crashes = { most: 1, nodes: [1], strikes: "between steps" } as const;
      expect(endingsOf(diary({ sends: ["a"] }, { crashes }))).toContain("aa");
      expect(endingsOf(diary({ sends: ["a"] }, { crashes: { ...crashes, permanent: true } }))).toEqual(["a"]);
      // A request is never lost, so an ending without "r" has forgotten it.
      const asked = { requests: [{ node: 0, request: "r" }], crashes: { ...crashes, nodes: [0] } } as const;
      expect(endingsOf(diary({ sends: [] }, asked))).toContain("");
      const writing = diary({ sends: [], startsWith: [{ kind: "persist", value: "d" }] }, asked);
      expect(endingsOf(writing)).toEqual(["d", "down", "dr", "r"]);
    },
  "A run ends at the first state outside it. If an `eventually` is still pending there, that property is undecided.":
    () => {
      const constraint = {
        name: "node 0 stays up",
        holds: ({ nodes }) => nodes[0]!.isUp,
      } satisfies Model<Diary>["constraint"];
      const crashing = diary({ sends: ["a"] }, { crashes: oneCrash });
      expect(happens(crashing, "a")).toBe(false);
      const eventually: Model<Diary>["eventually"] = [
        { name: "a", holds: ({ nodes }) => nodes[0]!.state?.includes("a") ?? false },
      ];
      expect(explore({ ...crashing, constraint, eventually })).toMatchObject({
        violation: null,
        undecided: ["a"],
      });
    },
};

describe("the checker's semantics in docs/checker.md", async () => {
  const page = await readFile(new URL("../../../docs/checker.md", import.meta.url), "utf8");
  const [, table = ""] = /\| what \| rule \|\n\|---\|---\|\n(.*?)\n\n/s.exec(page) ?? [];
  const sentences = table.split("\n").map((row) => row.split("|")[2]!.trim());

  it("every documented rule has a test", () => {
    expect(sentences).toEqual(Object.keys(rules));
  });

  it.each(Object.entries(rules))("%s", (_, holds) => holds());
});
