import { expect, test } from "vitest";
import { searchExhaustively } from "../../../src/tools/projects/exhaustive.ts";
import { paxosServer, replay, type Schedule, type ServerFactory } from "../../../src/tools/projects/index.ts";
import { inTurn } from "../../support/turns.ts";
import { finish, judge } from "./judge.ts";
import { plantedBugs } from "./planted/index.ts";
import { kvServerBugs } from "./planted/kv-server.ts";
import { correctSolutions } from "./solutions/index.ts";
import { variantsOfReferences } from "./variants.ts";

const bugNamed = (part: string) => plantedBugs.find(({ name }) => name.includes(part))!;

// The exhaustive search of the Paxos project has no small budget, so it has its own tests below.
const others = [...correctSolutions, ...variantsOfReferences].filter(
  ({ project }) => project !== "paxos-server",
);

test.each(inTurn(others))("the project judge passes the correct solution $name", ({ project, server }) => {
  expect(judge(project, server, { steps: 5_000 }).failed?.failure.sentence).toBeUndefined();
});

test.each([...kvServerBugs, ...["assigns to __proto__", "ignores the case of keys"].map(bugNamed)])(
  "the scenarios alone fail a server that $name",
  ({ project, server }) => {
    expect(judge(project, server, { steps: 0 }).failed).not.toBeNull();
  },
);

test.each(
  inTurn([
    ["without replication", "survives the loss of a minority"],
    ["does not persist what it accepts", "survives a power failure"],
    ["never compacts", "keeps its storage bounded"],
    ["lagging follower", "keeps its storage bounded"],
    ["a leader that is cut off", "keeps its storage bounded"],
    ["treats an empty value as a missing key", "keeps its storage bounded"],
  ]),
)("the scenarios alone fail the store with the bug “%s”", (name, stage) => {
  expect(judge("replicated-store", bugNamed(name).server, { steps: 0 }).failed?.stage).toBe(stage);
});

test.each(["figure 8", "may be deposed", "commits by index alone"])(
  "the adversary finds a short run for the bug “%s”",
  (name) => {
    const { failure } = judge("replicated-store", bugNamed(name).server).failed!;
    expect(failure.kind).toBe("safety");
    expect(failure.steps).toBeLessThanOrEqual(60);
  },
);

test.each([
  [
    "takes an empty value for a missing key",
    `Client 1's get of the key "01" returned null instead of "". Any string may be a key or a value.`,
  ],
  ["takes an accepted empty string for no value", 'was told ""'],
])("the scenarios explain the bug “%s”", (name, sentence) => {
  const { project, server } = bugNamed(name);
  expect(judge(project, server, { steps: 0 }).failed?.failure.sentence).toContain(sentence);
});

test.each(
  inTurn([
    "plain-paxos: counts an acceptance without checking its ballot",
    "plain-paxos: accepts without raising its promise",
    "counts an acknowledgement of an earlier ballot",
    "a restarted primary resumes its view",
    "pre-vote: an append clears the vote",
    "pre-vote: a batch of an earlier term is committed by counting",
    "pre-vote: a snapshot discards the entries after it",
    "a backup saves the view of a new log before the log itself",
  ]),
)("the branching search finds the bug “%s”, which random schedules miss", (name) => {
  const { project, server } = bugNamed(name);
  expect(judge(project, server).failed?.failure.kind).toBe("safety");
});

test("a counterexample of the exhaustive search becomes a schedule", () => {
  const { server } = bugNamed("takes a majority for a fast quorum");
  const schedule = finish(searchExhaustively(server)) as Schedule;
  expect(replay(paxosServer, server, schedule)?.sentence).toContain("Clients were told different values");
});

test("the exhaustive search ends for a server that queues its calls", () => {
  const { server } = variantsOfReferences.find(
    ({ project, name }) => project === "paxos-server" && name.includes("batches"),
  )!;
  expect(finish(searchExhaustively(server))).toContainEqual(expect.stringContaining("is safe"));
});

test("a correct design with infinitely many states passes the exhaustive search, which says that it did not finish", () => {
  const { server } = correctSolutions.find(({ project }) => project === "paxos-server")!;
  // The servers bounce a counter back and forth forever.
  const restless: ServerFactory = (options) => {
    const protocol = server(options);
    return {
      ...protocol,
      step(state, input, context) {
        if (input.kind === "message" && typeof input.message === "number")
          return { state, effects: [{ kind: "send", to: input.from, message: input.message + 1 }] };
        const { state: next, effects } = protocol.step(state, input, context);
        const serves = input.kind === "start" && context.self === 0;
        return { state: next, effects: serves ? [...effects, { kind: "send", to: 1, message: 0 }] : effects };
      },
    };
  };
  expect(finish(searchExhaustively(restless))).toEqual([expect.stringContaining("did not finish")]);
});
