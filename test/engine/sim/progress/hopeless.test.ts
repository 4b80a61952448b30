import { describe, expect, it } from "vitest";
import {
  explicit,
  flexible,
  majority,
  milliseconds,
  nodes,
  type NodeId,
  type Protocol,
  type QuorumSystem,
  type ProtocolTypes,
} from "../../../../src/protocols/core/index.ts";
import {
  fixedBackoff,
  randomisedBackoff,
  singleDecree,
  type SingleDecree,
} from "../../../../src/protocols/single-decree/index.ts";
import {
  at,
  reliableNetwork,
  simulate,
  describeTrace,
  type Run,
  type Scheduled,
  type Setup,
} from "../../../../src/engine/sim/index.ts";

type V = SingleDecree<string>;

const five = nodes(5);
const wards = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"];
const propose = (time: number, node: NodeId, value = "drains"): Scheduled<V> =>
  at(time, { kind: "request", node, request: { kind: "propose", value } });
const all = (kind: "crash" | "pause", time: number, ...who: readonly NodeId[]): readonly Scheduled<V>[] =>
  who.map((node) => at(time, { kind, node }));

/** Bandra proposes, and nothing but the simulator itself ends the run. */
function run(setup: Partial<Setup<V>>, quorums: QuorumSystem = majority(five)): Run<V> {
  return simulate<V>({ protocol: singleDecree({ quorums }), nodes: wards, seed: 4, ...setup });
}

describe("simulate stops a run that cannot decide, and explains why", () => {
  it.each<[string, Partial<Setup<V>>, string]>([
    [
      "crashed",
      { schedule: [...all("crash", 0, 2, 3, 4), propose(0, 0)] },
      "2 of 5 nodes are alive, but 3 are needed",
    ],
    [
      "crashed in the middle of it",
      { schedule: [propose(0, 0), ...all("crash", milliseconds(3), 2, 3, 4)] },
      "2 of 5 nodes are alive, but 3 are needed",
    ],
    [
      "paused",
      { schedule: [...all("pause", 0, 2, 3, 4), propose(0, 0)] },
      "2 of 5 nodes are running, but 3 are needed",
    ],
    [
      "cut off",
      {
        schedule: [
          at(0, { kind: "partition", label: "flood", groups: [[0, 1], [2], [3, 4]] }),
          propose(0, 0),
        ],
      },
      "at most 2 of 5 nodes can reach each other, but 3 are needed (“flood” never heals)",
    ],
    [
      "deaf in one direction",
      {
        schedule: [
          at(0, { kind: "cut", label: "cable", from: [2, 3, 4], to: [0, 1, 2, 3, 4] }),
          propose(0, 0),
        ],
      },
      "at most 2 of 5 nodes can reach each other, but 3 are needed (“cable” never heals)",
    ],
    [
      "losing every message",
      { network: { ...reliableNetwork, loss: 1 }, schedule: [propose(0, 0)] },
      "none of the 5 nodes can reach another, but 3 are needed (the network loses every message)",
    ],
    [
      "slower than anybody waits",
      {
        network: { ...reliableNetwork, latency: { kind: "constant", latency: 1e15 } },
        schedule: [propose(0, 0)],
      },
      "messages take longer than the nodes' timeouts",
    ],
  ])("%s", (_, setup, why) => {
    const stuck = run(setup);
    expect(stuck).toMatchObject({ ended: "no progress", decisions: [] });
    expect(stuck.explanation!.text).toBe(`Nothing can be decided: ${why}.`);
    expect(stuck.trace.events.length).toBeLessThan(1_000);
    expect(describeTrace(stuck.trace).at(-1)!.text).toBe(stuck.explanation!.text);
    expect(stuck.trace.explanation?.text).toContain(why);
  });

  it("with the phase that lacks a quorum", () => {
    const proposal = propose(0, 0);
    const few = flexible(five, { phase1: 4, phase2: 2 });
    expect(run({ schedule: [...all("crash", 0, 3, 4), proposal] }, few).explanation).toMatchObject({
      text: "Nothing can be decided: 3 of 5 nodes are alive, but 4 are needed in phase 1.",
      cause: "nodes",
      left: [0, 1, 2],
      needed: 4,
    });
    const listed = explicit({
      acceptors: five,
      phase1: [
        [0, 1, 2],
        [2, 3, 4],
      ],
      phase2: [
        [2, 0],
        [2, 3],
      ],
    });
    expect(
      run({ schedule: [...all("crash", 0, 2), proposal] }, listed).explanation!.text,
    ).toMatchInlineSnapshot(
      `"Nothing can be decided: 4 of 5 nodes are alive, which is not a quorum in phase 1 (Bandra, Kurla, Dadar, Colaba)."`,
    );
  });

  it("even if clients keep sending requests", () => {
    function* forEver(): Generator<Scheduled<V>> {
      yield* all("crash", 0, 2, 3, 4);
      for (let nth = 0; ; nth++) yield propose(milliseconds(10 * nth), nth % 2, `plan ${nth}`);
    }
    expect(run({ schedule: forEver() }).explanation!.text).toContain(
      "2 of 5 nodes are alive, but 3 are needed",
    );
  });

  it("long before a distant untilTime", () => {
    const schedule = [...all("crash", 0, 2, 3, 4), propose(0, 0)];
    const stuck = run({ schedule, untilTime: milliseconds(1e12) });
    expect(stuck.ended).toBe("no progress");
    expect(stuck.trace.events.length).toBeLessThan(1_000);
  });

  it("even if untilTime ends the run first", () => {
    const schedule = [...all("crash", 0, 2, 3, 4), propose(0, 0)];
    const short = run({ schedule, untilTime: milliseconds(60_000) });
    expect(short).toMatchObject({ ended: "time limit", endedAt: milliseconds(60_000) });
    expect(short.explanation!.text).toContain("2 of 5 nodes are alive, but 3 are needed");
  });

  it("when proposers livelock with a fixed backoff", () => {
    const retry = fixedBackoff({ roundTrip: milliseconds(20), first: 0 });
    const near = { latency: { kind: "constant" as const, latency: milliseconds(1) } };
    const duel = run({
      protocol: singleDecree({ quorums: majority(five), retry }),
      network: {
        ...reliableNetwork,
        latency: { kind: "constant", latency: milliseconds(10) },
        link: (from, to) => (from < 2 && to < 2 ? near : undefined),
      },
      schedule: [propose(0, 0), propose(milliseconds(10.5), 1, "pumps")],
    });
    expect(duel.explanation).toMatchObject({ cause: "repetition", needed: null });
    expect(duel.explanation!.text).toMatchInlineSnapshot(
      `"Nothing can be decided: all nodes are alive, but they repeat the same steps forever. Add a randomised backoff before they retry."`,
    );
  });
});

/** Node 0 asks all others, again and again, until all have answered. It declares nothing. */
interface Roll extends ProtocolTypes {
  readonly state: readonly NodeId[];
  readonly message: "here?" | "here";
  readonly request: "call";
  readonly persisted: never;
  readonly timer: "again";
  readonly decision: "complete";
}

const roll: Protocol<Roll> = {
  name: "roll call",
  initial: () => [],
  step(state, input) {
    if (input.kind === "request" || input.kind === "timer") {
      const ask = [1, 2, 3, 4].map((to) => ({ kind: "send" as const, to, message: "here?" as const }));
      const span = { min: milliseconds(50), max: milliseconds(80) };
      return { state, effects: [...ask, { kind: "set-timer", timer: "again", after: span }] };
    }
    if (input.kind === "start") return { state, effects: [] };
    if (input.message === "here?")
      return { state, effects: [{ kind: "send", to: input.from, message: "here" }] };
    const present = [...new Set([...state, input.from])];
    if (present.length < 4 || state.length === 4) return { state: present, effects: [] };
    return {
      state: present,
      effects: [
        { kind: "cancel-timer", timer: "again" },
        { kind: "decide", decision: "complete" },
      ],
    };
  },
};

describe("a protocol that does not declare its quorums", () => {
  const call = at<Roll>(0, { kind: "request", node: 0, request: "call" });

  it("is stopped when it repeats the same steps forever", () => {
    const stuck = simulate<Roll>({
      protocol: roll,
      nodes: 5,
      seed: 1,
      schedule: [at(0, { kind: "crash", node: 3 }), call],
    });
    expect(stuck.ended).toBe("no progress");
    expect(stuck.explanation!.text).toMatchInlineSnapshot(
      `"Nothing can be decided: 4 of 5 nodes are alive, and they repeat the same steps forever."`,
    );
  });

  it("keeps running under heavy message loss until it decides", () => {
    const network = { ...reliableNetwork, loss: 0.97 };
    const slow = simulate<Roll>({ protocol: roll, nodes: 5, seed: 1, network, schedule: [call] });
    expect(slow).toMatchObject({ ended: "quiet", explanation: null });
    expect(slow.decisions).toHaveLength(1);
  });
});

describe("simulate does not stop a run that decides late", () => {
  const hour = milliseconds(3_600_000);
  const decides = (setup: Partial<Setup<V>>): void => {
    const late = run(setup);
    expect(late).toMatchObject({ ended: "quiet", explanation: null });
    expect(new Set(late.decisions.map(({ decision }) => decision.value)).size).toBe(1);
  };

  it("after crashed nodes restart", () => {
    const back = [2, 3, 4].map((node) => at<V>(hour, { kind: "restart", node }));
    decides({ schedule: [...all("crash", 0, 2, 3, 4), propose(0, 0), ...back] });
  });

  it("after the network heals", () => {
    const flood = at<V>(0, { kind: "partition", label: "flood", groups: [[0, 1], [2], [3, 4]] });
    decides({ schedule: [flood, propose(0, 0), at(hour, { kind: "heal", label: "flood" })] });
  });

  it("after a period of total message loss", () => {
    const spells = [{ from: 0, to: hour, link: { loss: 1 } }];
    decides({ network: { ...reliableNetwork, spells }, schedule: [propose(0, 0)] });
  });

  it("when a lazy schedule restarts the crashed nodes", () => {
    function* untilBack(): Generator<Scheduled<V>> {
      yield* all("crash", 0, 2, 3, 4);
      for (let nth = 0; nth < 5_000; nth++) yield propose(milliseconds(10 * nth), 0);
      for (const node of [2, 3, 4]) yield at(milliseconds(60_000), { kind: "restart", node });
    }
    decides({ schedule: untilBack() });
  });

  it("in a slow network, when nodes wait long enough", () => {
    const retry = randomisedBackoff({ roundTrip: 3 * hour });
    decides({
      protocol: singleDecree({ quorums: majority(five), retry }),
      network: { ...reliableNetwork, latency: { kind: "constant", latency: hour } },
      schedule: [propose(0, 0), propose(0, 1)],
    });
  });

  it("with back-offs that grow for ever", () => {
    const wait = (attempt: number): { min: number; max: number } => ({
      min: milliseconds(attempt),
      max: milliseconds(attempt),
    });
    decides({
      protocol: singleDecree({ quorums: majority(five), retry: { patience: wait, backoff: wait } }),
      network: { ...reliableNetwork, latency: { kind: "constant", latency: milliseconds(400) } },
      schedule: [propose(0, 0)],
    });
  });
});

it.each([[["Primary", "Backup", "Witness"]], [["Bandra", "Kurla", "Andheri"]], [["a", "b", "c"]]])(
  "the no-progress explanation says “nodes” for the names %j",
  (names) => {
    const schedule = [...all("crash", 0, 1, 2), propose(1, 0)];
    const { trace } = run({ nodes: names, schedule }, majority(nodes(3)));
    expect(trace.explanation?.text).toContain(
      "Nothing can be decided: 1 of 3 nodes is alive, but 2 are needed.",
    );
  },
);
