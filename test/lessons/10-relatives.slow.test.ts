import { expect, test } from "vitest";
import { safe, safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { outputsAfterEdits } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("10-relatives", {
  "raft-vote-turn": safeAnd("Bandra", "answers client 2"),
  "old-entry-turn": safe,
  "own-entry-turn": safeAnd("Bandra", "answers client 1"),
});

test("Kurla is elected for term 1 by both followers, which apply its entry only after the next heartbeat", async () => {
  const { candidates, voters, applied } = await read(({ ordinary }, { whoSent }) => ({
    candidates: whoSent(ordinary.trace, { kind: "request-vote", term: 1 }),
    voters: whoSent(ordinary.trace, { voteGranted: true }),
    applied: ordinary.decisions
      .filter(({ decision }) => decision.kind === "applied")
      .map(({ node, at }) => [node, at / 1000]),
  }));
  expect(candidates).toEqual(["Kurla"]);
  expect(voters).toEqual(["Bandra", "Andheri"]);
  expect(applied).toEqual([
    [1, 280],
    [0, 300],
    [2, 300],
  ]);
});

test("a follower in a later term rejects a deposed leader's entry, and the leader steps down", async () => {
  const { stored, leader } = await read(({ smallRaft, onMessage }) => {
    const entries = [{ term: 1, command: "pay 80" }];
    const request = {
      kind: "AppendEntries" as const,
      term: 1,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries,
      leaderCommit: 0,
    };
    const { state, effects } = onMessage({ ...smallRaft.initial(2), currentTerm: 2 }, 1, request);
    const [reply] = effects.flatMap((effect) => (effect.kind === "send" ? [effect.message] : []));
    const deposed = { ...smallRaft.initial(1), role: "leader" as const, currentTerm: 1, log: entries };
    return { stored: state.log, leader: onMessage(deposed, 2, reply!).state };
  });
  expect(stored).toEqual([]);
  expect(leader).toMatchObject({ role: "follower", currentTerm: 2, commitIndex: 0 });
});

test("the shorter log with the later term wins the election, and replaces Kurla's last two entries", async () => {
  const { leaders, log } = await read(({ kurla }, { whoSent }) => ({
    leaders: whoSent(kurla.run.trace, "append-entries"),
    log: JSON.stringify(kurla.run.states[1]!.log).match(/pay \d+/g),
  }));
  expect(leaders).toEqual(["Bandra"]);
  expect(log).toEqual(["pay 120", "pay 60", "pay 10"]);
});

test("once a majority stores an entry from term 3, Andheri stands for election in vain", async () => {
  const [candidates, leaders] = await read(({ ownEntry }, { whoSent }) =>
    ["request-vote", "append-entries"].map((kind) => whoSent(ownEntry.trace, kind)),
  );
  expect(candidates).toEqual(["Bandra", "Andheri"]);
  expect(leaders).toEqual(["Bandra"]);
  expect(await read(({ ownEntry }) => ownEntry.states[1]!.currentTerm)).toBe(4);
});

test("in figure 8, three servers store the entry from term 2, and in the end none does", async () => {
  const { holders, logs } = await read(({ figure8 }) => ({
    holders: new Set(
      figure8.run.trace.events.flatMap((event) =>
        event.kind === "persist" && JSON.stringify(event.value.log).includes('"b2"') ? [event.node] : [],
      ),
    ).size,
    logs: JSON.stringify(figure8.run.states.map((state) => state!.log)),
  }));
  expect(textOf("figure-8-after")).toMention(holders);
  expect(logs).not.toContain('"b2"');
});

test("in figure 8, S5 gets three votes for term 5, unless S2 and S3 have the entry from term 4", async () => {
  const voters = await read(({ figure8, figure8e }, { whoSent }) => [
    whoSent(figure8.run.trace, { voteGranted: true, term: 5 }),
    whoSent(figure8e.run.trace, { voteGranted: true, term: 5 }),
  ]);
  expect(voters).toEqual([["S2", "S3", "S4"], ["S4"]]);
});

test("a duplicated reply does not advance matchIndex", async () => {
  const matchIndex = await read(({ smallRaft, onAppendReply }) => {
    const log = ["a", "b", "c", "d", "e", "f"].map((command) => ({ term: 1, command }));
    const progress = { matchIndex: [0, 0, 0], nextIndex: [7, 7, 7] };
    const leader = { ...smallRaft.initial(0), role: "leader" as const, currentTerm: 1, log, ...progress };
    const reply = { kind: "AppendReply" as const, term: 1, success: true, matchIndex: 3 };
    return onAppendReply(onAppendReply(leader, 1, reply).state, 1, reply).state.matchIndex[1];
  });
  expect(correctChoice("twice-question")).toBe(`${matchIndex}, since that is where the first message ended`);
});

test("a heartbeat deletes nothing, and commits only the entries that it has verified", async () => {
  const { log, commitIndex } = await read(({ smallRaft, onMessage }) => {
    const follower = {
      ...smallRaft.initial(1),
      currentTerm: 2,
      log: [1, 1, 2].map((term) => ({ term, command: "a" })),
    };
    return onMessage(follower, 0, {
      kind: "AppendEntries",
      term: 3,
      prevLogIndex: 2,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 3,
    }).state;
  });
  expect(correctChoice("heartbeat-question")).toBe(
    `[${log.map(({ term }) => term).join(", ")}] and ${commitIndex}`,
  );
});

test("in figure 7, servers (c) and (d) refuse their votes, and are overwritten all the same", async () => {
  expect(await read(({ figure7 }) => figure7.summary.voters)).toEqual(["(a)", "(b)", "(e)", "(f)"]);
  expect(textOf("figure-7-after")).toMention("(c)", "(d)");
});

test("an entry of an earlier term is overwritten although a majority had it", async () => {
  const log = await read(({ bandra }) => JSON.stringify(bandra.run.states[1]!.log));
  expect(log).toContain("pay 80");
  expect(log).not.toContain("pay 120");
  expect(textOf("old-entry-after")).toMention(
    await read(({ bandra }, { whoDecided }) => whoDecided(bandra.run.trace, { term: 2 })[0]),
  );
});

test("the Raft in the lesson's cells keeps every payment when its first leader, Bandra, crashes", async () => {
  const { states, first } = await read(({ failover }, { whoSent }) => ({
    states: failover.states,
    first: whoSent(failover.trace, "AppendEntries")[0],
  }));
  expect(first).toBe("Bandra");
  expect(states[0]!.role).toBe("follower");
  for (const state of states) {
    expect(state!.log.map(({ command }) => command)).toEqual(["no-op", "pay 120", "no-op", "pay 80"]);
    expect(state!.commitIndex).toBe(4);
  }
});

test("the lesson's Raft passes its check", async () => {
  expect(await read(({ checked }) => checked.verdict)).toBe("passed");
});

test("each suggested edit violates the invariant that the text names", async () => {
  const outputs = await outputsAfterEdits("10-relatives", {
    suggestedIn: "raft-edits",
    shownBy: "raft-check",
    edits: [
      {
        cell: "raft-replication",
        replace: "if (request.term < state.currentTerm) return { state, effects: [reply(false)] };",
        by: "",
        describedAs: "delete the line that rejects an old `request.term`",
      },
      { cell: "raft-replication", replace: "termAt(state.log, prevLogIndex) === prevLogTerm", by: "true" },
    ],
  });
  expect(outputs).toEqual([
    expect.stringContaining("Violated: a majority stores every committed entry"),
    expect.stringContaining("Violated: a majority stores every committed entry"),
  ]);
});

test("each suggested edit can also violate leader completeness", async () => {
  const verdicts = await read(async ({ unbounded, guarantees, smallRaft, termAt, verifyInStages }) => {
    const found: string[] = [];
    for (const skipped of ["the term check", "the consistency check"]) {
      // Rewriting a request so that it passes a check has the same effect as deleting that check.
      const step: typeof smallRaft.step = (state, input, context) => {
        if (input.kind !== "message" || input.message.kind !== "AppendEntries")
          return smallRaft.step(state, input, context);
        const message =
          skipped === "the term check"
            ? { ...input.message, term: Math.max(input.message.term, state.currentTerm) }
            : { ...input.message, prevLogTerm: termAt(state.log, input.message.prevLogIndex) };
        return smallRaft.step(state, { ...input, message }, context);
      };
      const invariants = guarantees.filter(({ name }) => name === "leader completeness");
      const model = { ...unbounded(3), protocol: { ...smallRaft, step }, properties: [], invariants };
      found.push((await verifyInStages([{ name: skipped, model, runs: 20_000 }])).verdict);
    }
    return found;
  });
  expect(verdicts).toEqual(["violated", "violated"]);
});

test("onAppendReply commits the last entry that a majority stores, even if the reply is for a later one", async () => {
  const commitIndex = await read(({ raftAmong, onAppendReply }) => {
    const log = ["a", "b", "c", "d"].map((command) => ({ term: 1, command }));
    const progress = { matchIndex: [0, 3, 0, 0, 0], nextIndex: [1, 4, 1, 1, 1] };
    const leader = {
      ...raftAmong([0, 1, 2, 3, 4]).initial(0),
      role: "leader" as const,
      currentTerm: 1,
      log,
      ...progress,
    };
    return onAppendReply(leader, 2, { kind: "AppendReply", term: 1, success: true, matchIndex: 4 }).state
      .commitIndex;
  });
  expect(commitIndex).toBe(3);
});

test("Multi-Paxos and Raft both commit in two message delays", async () => {
  const latencies = await read(({ latencies }) => latencies);
  expect(latencies).toEqual({ "Multi-Paxos": 20, Raft: 20 });
  expect(textOf("raft-vs-paxos-after")).toMention(latencies.Raft);
  expect(correctChoice("calm-question")).toBe("two in Multi-Paxos, two in Raft");
});

test("the listing commits a command in a cluster of one", async () => {
  const applied = await read(({ raftAmong, simulate }) => {
    const schedule = [{ at: 400_000, action: { kind: "request" as const, node: 0, request: "pay 120" } }];
    return simulate({
      protocol: raftAmong([0]),
      nodes: 1,
      seed: 1,
      schedule,
      untilTime: 500_000,
    }).decisions.map(({ decision }) => decision.command);
  });
  expect(applied).toEqual(["no-op", "pay 120"]);
});
