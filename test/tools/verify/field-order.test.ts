import { describe, expect, it } from "vitest";
import {
  counterexample,
  exampleRuns,
  exampleText,
  explorerView,
  parseRecording,
  playIn,
} from "../../../src/tools/verify/index.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { describeTrace } from "../../../src/engine/sim/index.ts";

interface Config {
  readonly epoch: number;
  readonly chain: readonly number[];
}

interface Chain {
  readonly state: null;
  readonly message: Config;
  readonly request: Config;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: Config;
}

/** A master passes on what it is asked, and its server decides it. */
const model: Model<Chain> = {
  protocol: {
    name: "a chain",
    initial: () => null,
    step(state, input) {
      if (input.kind === "request") {
        return { state, effects: [{ kind: "send", to: 1, message: input.request }] };
      }
      if (input.kind !== "message") return { state, effects: [] };
      return { state, effects: [{ kind: "decide", decision: input.message }] };
    },
  },
  nodes: ["the master", "the server"],
  requests: [{ node: 0, request: { epoch: 1, chain: [1] } }],
  properties: [
    {
      name: "nothing is decided",
      initial: false,
      observe: (before, _, { kind }) => before === true || kind === "decide",
      violation: (isDecided) => (isDecided === true ? "something is" : null),
    },
  ],
};

describe("a message's fields are printed in the order in which the protocol writes them", () => {
  const found = explore(model).violation!;
  const story = [
    "A client asks the master for (epoch 1, chain [1]); the master sends (epoch 1, chain [1]) → the server.",
    "The server receives (epoch 1, chain [1]) from the master; it decides (epoch 1, chain [1]).",
  ];

  it("in a counterexample", () => {
    expect(counterexample(model, found).story.map(({ text }) => text)).toEqual(story);
  });

  it("in a replayed recording", () => {
    const stored = parseRecording(
      JSON.stringify({
        format: "paxoslab-counterexample",
        version: 1,
        subject: { kind: "file", path: "chain.ts" },
        script: found.script,
      }),
    );
    expect(
      describeTrace(playIn(model, stored.script as typeof found.script).trace).map(({ text }) => text),
    ).toEqual(story);
  });

  it("in exampleRuns", () => {
    expect(exampleText(exampleRuns(model, { runs: 1 }))).toContain(`1. ${story[0]}\n2. ${story[1]}`);
  });

  it("in explorerView", () => {
    const { sentences, letters } = explorerView(model, { script: found.script }).data;
    expect(sentences).toEqual(story);
    expect(letters).toMatchObject([{ text: "(epoch 1, chain [1])" }]);
  });
});
