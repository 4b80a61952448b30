import { quorumSizesTable } from "../support/fixtures/scenarios/quorums.ts";
import { expect, test } from "vitest";
import { safe, safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("10b-quorums-and-commit", {
  "takeover-run": safe,
  "two-phase": safe,
  "standby-second": safeAnd("Kurla", "commits"),
});

test("the silent coordinator had committed in one run and aborted in the other", async () => {
  const outcomes = await read(({ lostCoordinator }) =>
    (["yes", "nothing"] as const).map((heard) => lostCoordinator(heard).decisions[0]!.decision),
  );
  expect(outcomes).toMatchObject([{ outcome: "commit" }, { outcome: "abort" }]);
});

test("three-phase commit is unsafe under a partition", () => {
  expect(correctChoice("three-phase-question")).toBe("Andheri commits, and Kurla aborts.");
});

test("if two of five acceptors can choose a value, a new leader needs four promises", async () => {
  const events = await read(({ takeover }) =>
    takeover().trace.events.filter((event) => "node" in event && event.node === 2),
  );
  const accept = events.findIndex((event) => event.kind === "send" && event.message.kind === "accept");
  const promises = events
    .slice(0, accept)
    .filter((event) => event.kind === "deliver" && event.message.kind === "promise");
  expect(await read(({ takeover }) => takeover().violation)).toBeNull();
  expect(textOf("flexible-rule")).toMention(promises.length);
});

test("Paxos is safe exactly when the two quorum sizes add up to more than the acceptors", () => {
  const rows = quorumSizesTable();
  const isSafe = rows.map((row) =>
    Object.values(row)
      .slice(1)
      .map((verdict) => verdict === "safe"),
  );
  expect(isSafe).toEqual([1, 2, 3].map((promises) => [1, 2, 3].map((votes) => promises + votes > 3)));
});

test("in the diagrams, two-phase commit takes three message delays and Paxos Commit four", async () => {
  const times = await read(({ twoPhaseRun, paxosCommitRun }) =>
    [twoPhaseRun.decisions, paxosCommitRun.decisions].map((decisions) => decisions.at(-1)!.at / 10_000),
  );
  expect(times).toEqual([3, 4]);
});

test("a new leader commits if Andheri's vote is reported, and aborts if no acceptor has it", async () => {
  const [reported, missing] = await read(({ takeOverCommit }) =>
    [[2], [0, 2, 3]].map((missedBy) =>
      takeOverCommit(missedBy).decisions.flatMap(({ node, decision }) =>
        node === 3 ? [decision.outcome] : [],
      ),
    ),
  );
  expect({ reported, missing }).toEqual({ reported: ["commit"], missing: ["abort"] });
});

test("two-phase commit blocks after most crashes, and Paxos Commit never, for one more delay", async () => {
  const [twoPhase, , paxos] = await read(({ commits }) => commits);
  const blocked = "crashes that block wards for ever, of 40";
  expect(twoPhase![blocked]).toBeGreaterThan(20);
  expect(paxos![blocked]).toBe(0);
  expect(paxos!["message delays"]).toBe(twoPhase!["message delays"] + 1);
  expect(paxos!.messages / twoPhase!.messages).toBeGreaterThan(1.75);
  expect(paxos!.messages / twoPhase!.messages).toBeLessThan(2);
});

test("the handler passes its check", async () => {
  expect(await read(({ asWritten }) => asWritten.verdict)).toBe("passed");
});

test("a leader that proposes “prepared” for a missing vote commits without that vote", async () => {
  const [output] = await outputsAfterEdits("10b-quorums-and-commit", {
    suggestedIn: "commit-edits",
    shownBy: "commit-check",
    edits: [{ cell: "commit-handler", replace: '?? "aborted"', by: '?? "prepared"' }],
  });
  expect(output).toContain("commits although not every resource manager was prepared");
});
