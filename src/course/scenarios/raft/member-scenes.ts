import {
  milliseconds,
  nodes,
  type Name,
  type NodeId,
  type Property,
  type Protocol,
} from "../../../protocols/core/index.ts";
import { raftPhrases } from "../../../protocols/raft/index.ts";
import { simulate } from "../../../engine/sim/index.ts";
import { exactly } from "../effects.ts";
import { tillRequest, startingFrom, type Till } from "../scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { crash, never, separate, submit, tenMilliseconds } from "../schedule.ts";
import { andheri, bandra, colaba, committee, dadar, kurla, worli } from "../wards.ts";
import { electLeader, protocolWith, quietTiming, runScene, type TillRaft } from "./scenes.ts";
import { withSlowWard } from "./ward-raft.ts";

const changeRequest = (change: "add" | "remove", server: NodeId) =>
  ({ kind: "reconfigure", change, server }) as const;

/** A stand-in for liveness: it is violated if a client is still waiting when the next request arrives. */
const answersInTime: Property<Till, { readonly waiting: string | null; readonly problem: string | null }> = {
  name: "answers in time",
  initial: { waiting: null, problem: null },
  watches: ["request", "decide"],
  observe(memory, _, event) {
    if (event.kind === "request" && event.request.kind === "execute") {
      const { command = "" } = event.request;
      return memory.waiting === null
        ? { ...memory, waiting: command }
        : { ...memory, problem: `The cluster has stalled: “${memory.waiting}” is never committed` };
    }
    return event.kind === "decide" && event.decision.result !== undefined
      ? { ...memory, waiting: null }
      : memory;
  },
  violation: ({ problem }) => problem,
};

type RaftWithRepair = Omit<TillRaft, "request"> & {
  readonly request: TillRaft["request"] | { readonly kind: "repair" };
};

/**
 * Colaba has crashed and Dadar is slow. After the first membership change Worli is added, and later Andheri
 * crashes too.
 */
export function firstChangeScene(): Scene<RaftWithRepair> {
  const timing = { ...quietTiming, electionTimeout: exactly(never) };
  const protocol = protocolWith({ members: nodes(5), tellsCommit: false, timing });
  const cluster = startingFrom(
    protocol,
    electLeader(protocol, bandra, [kurla, andheri, dadar, colaba], 6).snapshot,
  );
  /** Wraps the protocol so that the administrator's "repair" request performs the given membership change. */
  const withRepair = (change: "add" | "remove", server: NodeId): Protocol<RaftWithRepair> => ({
    ...cluster,
    step(state, input, context) {
      if (input.kind !== "request") return cluster.step(state, input, context);
      const request = input.request.kind === "repair" ? changeRequest(change, server) : input.request;
      return cluster.step(state, { kind: "request", request }, context);
    },
  });
  const run = simulate<RaftWithRepair>({
    protocol: withRepair("remove", colaba),
    nodes: [...committee, "Worli"],
    seed: 1,
    network: withSlowWard(tenMilliseconds, dadar),
    schedule: [
      crash(worli), // Its address is mistyped.
      crash(colaba, milliseconds(1)),
      submit(bandra, { kind: "repair" }, milliseconds(10)),
      submit(bandra, changeRequest("add", worli), milliseconds(100)),
      submit(bandra, tillRequest(1, "pay 120"), milliseconds(200)),
      crash(andheri, milliseconds(300)),
      submit(bandra, tillRequest(2, "pay 80"), milliseconds(310)),
      submit(bandra, tillRequest(3, "pay 10"), milliseconds(450)),
    ],
    properties: [answersInTime],
    untilTime: milliseconds(550),
  });
  return {
    run,
    title: "One of five servers is dead and another is slow. What do you change first?",
    goal: "You are Bandra, the leader. Repair the cluster in such a way that it keeps committing even if more goes wrong.",
    success:
      "Worli never responds and Andheri crashes, but three of the five members are left, and every payment is committed.",
    nodes: committee,
    keyMoment: {
      step: "Colaba crashes",
      label: "Colaba crashes",
      text: "You knew that Colaba was down, but not that Worli would never respond or that Andheri would crash next.",
    },
    you: "Bandra",
    phrases: {
      ...raftPhrases,
      wish: (request: RaftWithRepair["request"], name: Name) =>
        request.kind === "repair" ? "to repair the cluster" : raftPhrases.wish(request, name),
    },
    ask: [
      {
        on: { kind: "repair" },
        question:
          "Colaba's machine has burned down, and Dadar is up but has a slow link. A new server, Worli, is about to join as a voter, " +
          "although nobody has checked that it is reachable. What do you do first?",
        right: "Remove Colaba",
        rule: "remove the dead member first, because a sixth member would raise the majority from three to four.",
        choices: {
          "Add Worli as a voter": withRepair("add", worli),
          "Remove Dadar": withRepair("remove", dadar),
        },
      },
    ],
  };
}

/**
 * The single-server membership bug that Ongaro reported in 2015. Bandra has added Colaba, but only Bandra and Colaba have that
 * entry, and Kurla is the next leader.
 */
export function twoChangesScene(): Scene<TillRaft> {
  const settings = { members: nodes(4), tellsCommit: false };
  const protocol = protocolWith(settings);
  const writer = electLeader(protocol, bandra, [kurla, andheri, dadar], 5);
  writer.request(bandra, changeRequest("add", colaba));
  writer.deliverBetween(bandra, colaba);
  writer.crash(bandra);
  writer.restart(bandra);
  writer.fireTimer(bandra, "election");
  writer.crash(bandra);
  writer.fireTimer(kurla, "election");
  writer.deliverBetween(kurla, dadar, 2);
  writer.deliverBetween(kurla, andheri);
  const groups = [
    [kurla, andheri],
    [bandra, dadar, colaba],
  ];
  const pendingTimers = { [bandra]: { election: milliseconds(70) } };
  const run = runScene(
    startingFrom(protocol, { ...writer.snapshot, pendingTimers }),
    [1, 1, 0.2, 0.2, 0.2],
    135,
    {
      schedule: [
        separate("partition", groups),
        submit(kurla, changeRequest("remove", bandra), milliseconds(5)),
        submit(kurla, tillRequest(1, "pay 80"), milliseconds(30)),
        submit(bandra, tillRequest(2, "pay 120"), milliseconds(60)),
      ],
    },
  );
  const buggy = protocolWith({ ...settings, rules: { mayReconfigure: () => true } });
  return {
    run,
    title: "Kurla has just been elected, and is asked to remove a member",
    goal: "You are Kurla, a newly elected leader. Keep the servers' logs in agreement while the membership changes.",
    success:
      "You cannot reach a majority of the four members, so you commit nothing, and Bandra's group is the only one that does.",
    keyMoment: {
      step: "The network is partitioned",
      label: "Bandra is out of reach",
      text: "Bandra's log held an uncommitted configuration from term 1 that added Colaba, and you had never seen it.",
    },
    you: "Kurla",
    ask: [
      {
        on: { kind: "reconfigure" },
        question:
          "You lead a cluster of four in term 2, and are asked to remove Bandra, which is not responding. Your log contains " +
          "no other membership change. What do you do?",
        right: "Wait until an entry of my own term is committed",
        rule: "a leader changes the configuration only after it has committed an entry from its own term.",
        choices: { "Remove Bandra now: it is only one change": buggy },
      },
    ],
  };
}
