import { expect, test } from "vitest";
import { paxosServer, readSchedule, replay } from "../../../src/tools/projects/index.ts";
import { judge } from "./judge.ts";
import { plantedBugs } from "./planted/index.ts";
import { kvServerBugs } from "./planted/kv-server.ts";
import { correctSolutions, referenceText, serverIn } from "./solutions/index.ts";
import { variantsOfReferences } from "./variants.ts";

const bugNamed = (part: string) => plantedBugs.find(({ name }) => name.includes(part))!;

const correct = [...correctSolutions, ...variantsOfReferences];

test.each(correct)("the project judge passes the correct solution $name", ({ project, server }) => {
  expect(judge(project, server, { steps: 5_000 }).failed?.failure.sentence).toBeUndefined();
});

test.each([...kvServerBugs, ...["assigns to __proto__", "ignores the case of keys"].map(bugNamed)])(
  "the scenarios alone fail a server that $name",
  ({ project, server }) => {
    expect(judge(project, server, { steps: 0 }).failed).not.toBeNull();
  },
);

test.each([
  ["without replication", "survives the loss of a minority"],
  ["does not persist what it accepts", "survives a power failure"],
  ["never compacts", "keeps its storage bounded"],
  ["lagging follower", "keeps its storage bounded"],
  ["a leader that is cut off", "keeps its storage bounded"],
  ["treats an empty value as a missing key", "keeps its storage bounded"],
])("the scenarios alone fail the store with the bug “%s”", (name, stage) => {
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

test.each([
  "plain-paxos: counts an acceptance without checking its ballot",
  "plain-paxos: accepts without raising its promise",
  "counts an acknowledgement of an earlier ballot",
  "a restarted primary resumes its view",
  "pre-vote: an append clears the vote",
  "pre-vote: a batch of an earlier term is committed by counting",
  "pre-vote: a snapshot discards the entries after it",
  "a backup saves the view of a new log before the log itself",
])("the branching search finds the bug “%s”, which random schedules miss", (name) => {
  const { project, server } = bugNamed(name);
  expect(judge(project, server).failed?.failure.kind).toBe("safety");
});

test.each([
  "local-paxos: counts its own vote of an earlier ballot",
  "numbered-paxos: lowers its promise to its own ballot",
  "local-paxos: keeps the other voters of an earlier ballot",
  "class-paxos: compares an accept with its promise as text",
  "local-paxos: compares a prepare with its promise as text",
  "numbered-paxos: compares reported ballots as two digits",
])("the grader's seed finds the Paxos bug “%s”", (name) => {
  expect(judge("paxos-server", bugNamed(name).server).failed?.failure.kind).toBe("safety");
});

test("a saved failure that consists of single steps fails until its bug is fixed", () => {
  const call = (node: number) => ({ kind: "step", action: "call", node, client: node, operation: "propose" });
  const deliver = (node: number, index: number) => ({ kind: "step", action: "deliver", node, index });
  const rounds = [
    ...[0, 1].map(call),
    ...[0, 2, 0, 1].map((node) => deliver(node, 0)),
    { kind: "step", action: "timer", node: 1, index: 0 },
    deliver(2, 1),
    deliver(1, 1),
    deliver(0, 2),
    deliver(1, 1),
  ];
  const saved = readSchedule(paxosServer, {
    version: 1,
    servers: 3,
    clients: 2,
    snapshotEvery: 4,
    seed: 1,
    rounds,
  });

  expect(replay(paxosServer, bugNamed("takes a majority for a fast quorum").server, saved)?.kind).toBe(
    "safety",
  );
  expect(replay(paxosServer, serverIn(referenceText("paxos-server")), saved)).toBeNull();
});
