import { expect, test } from "vitest";
import { attack } from "../../../src/tools/projects/adversary.ts";
import { keyValueProfile } from "../../../src/tools/projects/kv-server.ts";
import { replicatedStore, systemsOf, type ServerFactory } from "../../../src/tools/projects/index.ts";
import { tracer } from "../../../src/engine/rounds/branching/fingerprints.ts";
import { unchanged } from "../../../src/protocols/core/index.ts";
import { finish } from "./judge.ts";
import { correctSolutions } from "./solutions/index.ts";

const { deadline: _, ...withoutProgress } = keyValueProfile;
const adversary = {
  profile: { ...withoutProgress, servers: [3], snapshotEvery: [4], terms: [3], hasCrashes: true },
  steps: 1_000,
  clusters: [{ servers: 3, clients: 9, snapshotEvery: 4, steps: 50_000 }],
};

const coverageOf = (server: ServerFactory, budget: number) =>
  finish(attack(systemsOf(replicatedStore.service, server), adversary, 7, budget));

test("attack reports its runs and its seed", () => {
  const { server } = correctSolutions.find(({ name }) => name === "raft")!;

  expect(coverageOf(server, 5_000)).toEqual([
    expect.stringMatching(/^No failure in \d+ adversarial runs with seed 7\.$/),
  ]);
});

test("attack says so if the branching search gets no call answered", () => {
  const silent: ServerFactory = () => ({ name: "silent", initial: () => null, step: unchanged });

  expect(coverageOf(silent, 32_000)).toEqual([
    expect.stringMatching(/adversarial runs with seed 7\.$/),
    expect.stringContaining("could not get your servers to answer a call"),
  ]);
});

test("attack says so if a branch fails but its replay passes", () => {
  const { server } = correctSolutions.find(({ name }) => name === "raft")!;
  // Only the branching search writes this value.
  const fickle: ServerFactory = (options) => {
    const protocol = server(options);
    return {
      ...protocol,
      step(state, input, context) {
        if (JSON.stringify(input).includes(tracer(2))) throw new Error("only in a branch");
        return protocol.step(state, input, context);
      },
    };
  };

  expect(coverageOf(fickle, 5_000)).toContainEqual(expect.stringContaining("passed when they were replayed"));
});
