import { describe, expect, test } from "vitest";
import { asStorms, counterexample, explorerView, verify, walk } from "../../../src/tools/verify/index.ts";
import { explore, StepFault, type Model } from "../../../src/engine/check/index.ts";
import { simulate, swarm, describeTrace } from "../../../src/engine/sim/index.ts";
import { choose, unchanged, type Context, type Protocol } from "../../../src/protocols/core/index.ts";

/** Two-phase commit: a participant may vote as it likes. Node 0 coordinates. */
interface Commit {
  readonly state: { readonly answers: number; readonly refused: boolean };
  readonly message: "prepare" | "yes" | "no";
  readonly request: "commit";
  readonly persisted: number;
  readonly timer: "never";
  readonly decision: "commit" | "abort";
}

const freely = (context: Context): "yes" | "no" => choose(context, ["yes", "no"]);

/** @param counts which votes the coordinator goes by. */
function commit(counts: "all" | "the last", vote = freely): Model<Commit> {
  const protocol: Protocol<Commit> = {
    name: "commit",
    initial: () => ({ answers: 0, refused: false }),
    step(state, input, context) {
      if (input.kind === "request")
        return { state, effects: [1, 2].map((to) => ({ kind: "send", to, message: "prepare" })) };
      if (input.kind !== "message") return unchanged(state);
      if (input.message === "prepare")
        return { state, effects: [{ kind: "send", to: 0, message: vote(context) }] };
      const refused = input.message === "no" || (counts === "all" && state.refused);
      const next = { answers: state.answers + 1, refused };
      const decision = refused ? "abort" : "commit";
      return { state: next, effects: next.answers === 2 ? [{ kind: "decide", decision }] : [] };
    },
  };
  return {
    protocol,
    nodes: ["the bank", "Bandra", "Kurla"],
    requests: [{ node: 0, request: "commit" }],
    properties: [
      {
        name: "no commit after a no",
        initial: "open",
        watches: ["send", "decide"],
        observe: (memory, _, event) => {
          if (event.kind === "send" && event.message === "no") return "refused";
          return event.kind === "decide" && event.decision === "commit" && memory === "refused"
            ? "wrong"
            : memory;
        },
        violation: (memory) => (memory === "wrong" ? "the bank commits" : null),
      },
    ],
    sometimes: (["commit", "abort"] as const).map((name) => ({
      name,
      event: (_, event) => event.kind === "decide" && event.decision === name,
    })),
  };
}

const wrong = commit("the last");

describe("`choose` inside a step", () => {
  test.each<[string, Partial<Model<Commit>>]>([
    ["as it is", {}],
    ["with time", { time: { tick: 10, delay: { min: 10, max: 20 } } }],
    ["with symmetry", { symmetry: { nodes: [1, 2], idsUnder: [] } }],
    ["with crashes", { crashes: { most: 1, nodes: [1, 2] } }],
  ])("is model-checked %s, and the counterexample reports the choice", async (_, more) => {
    expect(await verify({ ...commit("all"), ...more })).toMatchObject({
      outcome: { kind: "held" },
      vacuous: [],
    });
    const { counterexample: run } = await verify({ ...wrong, ...more });
    expect(run!.script).toHaveLength(5);
    expect(run!.script.filter((action) => "outcome" in action)).toMatchObject([{ outcome: 1 }]);
    expect(run!.story.map(({ text }) => text).join(" ")).toContain(
      "it chooses “no” and sends “no” → the bank",
    );
  });

  test("is explored by walk and swarm", async () => {
    expect((await walk(wrong, { walks: 50 })).outcome.kind).toBe("violated");
    const { protocol, properties = [] } = wrong;
    expect(swarm({ protocol, properties, storms: asStorms(wrong), runs: 50 }).failure).not.toBeNull();
  });

  test("has one event per outcome in the explorer", () => {
    const { script } = counterexample(wrong, explore(wrong).violation!);
    const { sentences } = explorerView(wrong, { script }).data;
    expect(sentences.filter((sentence) => sentence.startsWith("Bandra receives"))).toHaveLength(2);
  });

  test("is determined by the seed in the simulator", () => {
    const schedule = [{ at: 0, action: { kind: "request", node: 0, request: "commit" } }] as const;
    const choicesIn = (seed: number): string =>
      describeTrace(simulate({ protocol: wrong.protocol, nodes: 3, seed, schedule }).trace)
        .flatMap(({ text }) => text.match(/chooses \S+/) ?? [])
        .join(" ");
    const seeds = [...Array(20).keys()];
    expect(seeds.map(choicesIn)).toEqual(seeds.map(choicesIn));
    expect(new Set(seeds.map(choicesIn)).size).toBe(4);
  });

  test("is not assumed to be fair", () => {
    const eventually = [
      {
        name: "nobody refuses",
        holds: ({ nodes: [bank] }) => bank!.state?.answers === 2 && !bank!.state.refused,
      },
    ] satisfies Model<Commit>["eventually"];
    expect(explore({ ...commit("all", () => "yes"), eventually }).violation).toBeNull();
    const model = { ...commit("all"), eventually };
    expect(counterexample(model, explore(model).violation!).kind).toBe("eventually");
  });

  test("has its outcome recorded in the StepFault if the step throws", () => {
    const model = commit("all", (context) => (freely(context) === "no" ? (JSON.parse("{") as never) : "yes"));
    expect(() => explore(model)).toThrow(StepFault);
    expect(() => explore(model)).toThrow(
      expect.objectContaining({ script: [expect.anything(), expect.objectContaining({ outcome: 1 })] }),
    );
  });

  const atStart: Protocol<Commit> = {
    ...wrong.protocol,
    step: (state, _, context) => unchanged({ ...state, refused: freely(context) === "no" }),
  };
  const many = [...Array(2_000).keys()];

  test.each<[string, Model<Commit>]>([
    ["when it first starts", { ...wrong, protocol: atStart }],
    ["is listed in model.listeners", { ...wrong, listeners: [1] }],
    [
      "use another kind of network",
      { ...wrong, network: { kind: "set" }, eventually: [{ name: "it", holds: () => true }] },
    ],
    ["at least one option", commit("all", (context) => choose(context, []))],
    ["the unmodified context that `step` received", commit("all", ({ self, now }) => freely({ self, now }))],
    ["at most 1024 outcomes", commit("all", (context) => (choose(context, many) > 0 ? "yes" : "no"))],
  ])("is rejected where unsupported: %s", (sentence, model) => {
    expect(() => explore(model)).toThrow(sentence);
  });
});
