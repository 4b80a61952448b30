import { milliseconds, nodes, type NodeId, type Protocol } from "../../../protocols/core/index.ts";
import { logEventIn, raft, type Configuration, type Raft } from "../../../protocols/raft/index.ts";
import type { Run, Setup } from "../../../engine/sim/index.ts";
import { exactly } from "../effects.ts";
import { tillRequest, freshAnswers, startingFrom, sameLog, till } from "../scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import {
  simulateCommittee,
  crash,
  cutLinks,
  never,
  reconnect,
  restart,
  submit,
  tenMilliseconds,
  withSlowLinks,
} from "../schedule.ts";
import { ScriptWriter } from "../script-writer.ts";
import { andheri, bandra, kurla } from "../wards.ts";

/**
 * The paper's figure 8 on three servers. Bandra appended "pay 120" in term 1, Andheri appended "pay 80" in
 * term 2, and neither entry was replicated. Bandra has restarted and is about to lead term 3.
 */
export function oldEntryScene(): Scene<TillRaft> {
  const plain = { hasNoOp: false, tellsCommit: false };
  const protocol = protocolWith(plain);
  const writer = electLeader(protocol, bandra, [kurla, andheri]);
  writer.request(bandra, tillRequest(1, "pay 120"));
  writer.crash(bandra);
  writer.fireTimer(andheri, "election");
  writer.deliverBetween(andheri, kurla);
  writer.request(andheri, tillRequest(2, "pay 80"));
  writer.restart(bandra);
  writer.fireTimer(bandra, "election");
  const pendingTimers = { [bandra]: { election: milliseconds(5) } };
  const andheriRestarts = restart(andheri, milliseconds(75));
  const schedule = [
    crash(andheri, milliseconds(1)),
    crash(bandra, milliseconds(70)),
    andheriRestarts,
    submit(andheri, tillRequest(3, "pay 10"), milliseconds(240)),
  ];
  return {
    run: runScene(startingFrom(protocol, { ...writer.snapshot, pendingTimers }), [1, 0.2, 1], 290, {
      schedule,
    }),
    title: "Bandra leads again. Is its old entry committed?",
    goal: "You are Bandra, the leader once more. Acknowledge a payment only when it can no longer be lost.",
    success: "Andheri later overwrites “pay 120”, which does no harm, because you never acknowledged it.",
    keyMoment: {
      step: "Andheri crashes",
      label: "Andheri's log has “pay 80”",
      text: "Andheri went down with an entry from term 2 at index 1, which you had never seen, and with which it could still win an election.",
    },
    you: "Bandra",
    ask: [
      {
        on: { kind: "append-entries-reply", outcome: { kind: "matched", matchIndex: 1 } },
        question:
          "Kurla has stored “pay 120”, so two of the three servers now have it. You appended it in term 1, and you now " +
          "lead term 3. What do you do?",
        right: "Tell the client nothing yet",
        rule: "a leader commits an entry by counting replicas only if the entry is from its own term.",
        choices: { "Tell the client “paid”": protocolWith({ ...plain, rules: { mayCommit: () => true } }) },
      },
    ],
  };
}

const readRequest = (client: number) =>
  ({ kind: "read", client, sequence: 0, command: "how much is left?" }) as const;

/**
 * Kurla, the previous leader, has acknowledged a payment. Bandra succeeds it and has the entry, but does not
 * know that it is committed.
 */
export function newLeaderScene(): Scene<TillRaft> {
  const settings = { tellsCommit: false, timing: { ...quietTiming, heartbeat: milliseconds(40) } };
  const protocol = protocolWith(settings);
  const run = runScene(
    startingFrom(protocol, electLeader(protocol, kurla, [bandra, andheri]).snapshot),
    [1, 1, 0.2],
    200,
    {
      schedule: [
        submit(kurla, tillRequest(1, "pay 120"), milliseconds(1)),
        crash(kurla, milliseconds(25)),
        cutLinks("link failure", [bandra], [andheri], milliseconds(85)),
        reconnect("link failure", milliseconds(93)),
        submit(bandra, readRequest(2), milliseconds(95)),
      ],
      properties: [freshAnswers],
    },
  );
  const buggy = protocolWith({ ...settings, rules: { knowsCommitIndex: () => true } });
  return {
    run,
    title: "Bandra has just been elected. What does it know?",
    goal: "You are Bandra, a newly elected leader. Answer a client's read without returning a stale balance.",
    success:
      "Committing your own entry also commits Kurla's last payment, so you give the correct balance of 380 crore.",
    you: "Bandra",
    ask: [
      {
        on: { kind: "read" },
        question:
          "You lead term 2, which Andheri is ready to confirm, and your log contains every committed entry. A client asks " +
          "for the balance. What do you do?",
        right: "Wait until an entry of my own term is committed",
        rule: "a new leader does not know which entries are committed until it has committed one from its own term.",
        choices: { "Confirm my leadership with Andheri, then answer from my state machine": buggy },
      },
    ],
  };
}

/**
 * Andheri confirms that Bandra is the leader. While that reply is in flight, Kurla is elected and commits a
 * payment, and a second read reaches Bandra.
 */
export function lateYesScene(): Scene<TillRaft> {
  const protocol = protocolWith({ tellsCommit: false });

  const run = runScene(
    startingFrom(protocol, electLeader(protocol, bandra, [kurla, andheri]).snapshot),
    [1, 1, 0.2],
    155,
    {
      network: withSlowLinks(
        tenMilliseconds,
        milliseconds(140),
        (from, to) => from === andheri && to === bandra,
      ),
      schedule: [
        submit(bandra, readRequest(1), milliseconds(1)),
        cutLinks("link failure", [kurla], [bandra], milliseconds(2)),
        submit(kurla, tillRequest(2, "pay 120"), milliseconds(95)),
        submit(bandra, readRequest(3), milliseconds(135)),
      ],
      properties: [freshAnswers],
    },
  );
  return {
    run,
    title: "Two clients wait for Bandra's answer",
    goal: "You are Bandra, the leader. Answer every read that you safely can, but never with a stale balance.",
    success:
      "Client 1 gets an answer that was correct when it asked. Client 3 keeps waiting, and is spared a stale balance.",
    you: "Bandra",
    ask: [
      {
        on: { kind: "confirm-reply" },
        question:
          "Andheri acknowledges your first leadership check, and the two of you are a majority. Clients 1 and 3 are both " +
          "waiting. Which do you answer?",
        right: "Only client 1",
        rule: "a leadership check covers only the reads that arrived before it was sent.",
        choices: {
          "Both clients": ({ step }) => {
            const first = step();
            const message = {
              kind: "confirm-reply",
              term: 1,
              server: bandra,
              client: 3,
              sequence: 0,
            } as const;
            const { state, effects } = step(first.state, { kind: "message", from: andheri, message });
            return { state, effects: [...first.effects, ...effects] };
          },
        },
      },
    ],
  };
}

export type TillRaft = Raft<number, string, string>;

/** Timing without heartbeats or retries, which keeps a scene down to a few steps. */
export const quietTiming = { heartbeat: never, retry: never, electionTimeout: exactly(milliseconds(60)) };

export const protocolWith = (changes: Partial<Configuration<number, string, string>>) =>
  raft({ members: nodes(3), service: till, timing: quietTiming, isSticky: false, ...changes });

/** Scripts the election of `leader` in term 1, after which its voters' logs match its own. */
export function electLeader(
  protocol: Protocol<TillRaft>,
  leader: NodeId,
  voters: readonly NodeId[],
  count = 3,
) {
  const writer = new ScriptWriter<TillRaft>(protocol, count);
  writer.fireTimer(leader, "election");
  // The first exchange collects the votes, and the second replicates the leader's first entry.
  writer.exchange(leader, [...voters, ...voters]);
  return writer;
}

/**
 * Runs the protocol for `ms` milliseconds, with one server per clock rate. A server with a slow clock times
 * out last, so it does not become a candidate.
 */
export const runScene = <V extends TillRaft = TillRaft>(
  protocol: Protocol<V>,
  clockRates: readonly number[],
  ms: number,
  setup: Partial<Setup<V>>,
): Run<V> =>
  simulateCommittee<V>(clockRates.length, {
    protocol,
    network: tenMilliseconds,
    clockRates,
    properties: [sameLog<V>(logEventIn, { name: "Index", first: 1 })],
    untilTime: milliseconds(ms),
    ...setup,
  });
