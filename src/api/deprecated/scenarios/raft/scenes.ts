import { milliseconds, unchanged, type Protocol } from "../../../../protocols/core/index.ts";
import { tillRequest, startingFrom } from "../../../../course/scenarios/scene.ts";
import type { Scene } from "../../../../figures/scene/index.ts";
import { crash, submit, cutLinks } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, dadar, kurla } from "../../../../course/scenarios/wards.ts";
import {
  electLeader,
  protocolWith,
  runScene,
  type TillRaft,
} from "../../../../course/scenarios/raft/scenes.ts";
import { changeRequest, answersInTime } from "../../../../course/scenarios/raft/member-scenes.ts";

/** Adds a flag for a server that has decided to ignore Dadar from now on. */
type RaftWithIgnoreFlag = TillRaft & { readonly state: { readonly isWary?: boolean } };

/**
 * Bandra has added Dadar and crashed. Kurla has not heard of the change, and Dadar has the longest log
 * (Ongaro's thesis, section 4.1).
 */
export function strangerScene(): Scene<RaftWithIgnoreFlag> {
  const protocol = protocolWith({ tellsCommit: false });
  const writer = electLeader(protocol, bandra, [kurla, andheri], 4);
  writer.request(bandra, changeRequest("add", dadar));
  writer.deliverBetween(bandra, andheri);
  writer.request(bandra, tillRequest(0, "pay 120"));
  writer.deliverBetween(bandra, dadar);
  const cluster = startingFrom(protocol, {
    ...writer.snapshot,
    pendingTimers: { [dadar]: { election: milliseconds(10) } },
  });
  const ignoringDadar: Protocol<RaftWithIgnoreFlag> = {
    ...cluster,
    step: (state, input, context) =>
      state.isWary && input.kind === "message" && input.from === dadar
        ? unchanged(state)
        : cluster.step(state, input, context),
  };
  const schedule = [
    crash(bandra, milliseconds(1)),
    submit(dadar, tillRequest(1, "pay 80"), milliseconds(2)),
    submit(dadar, tillRequest(2, "pay 10"), milliseconds(150)),
  ];
  return {
    run: runScene(ignoringDadar, [1, 0.2, 0.2, 1], 175, { schedule, properties: [answersInTime] }),
    title: "An unknown server asks Kurla for its vote",
    goal: "You are Kurla, a follower whose leader has fallen silent. Help the cluster to get a new leader safely.",
    success: "Dadar is elected with your vote, and the cluster commits payments again.",
    keyMoment: {
      step: "Dadar’s election timer fires",
      label: "Dadar stands for election",
      text: "Dadar's log held the configuration that made it a member, but that entry had never reached you.",
    },
    you: "Kurla",
    ask: [
      {
        on: { kind: "request-vote" },
        question:
          "According to your log, the members are Bandra, Kurla and Andheri. Dadar, whose log is longer than yours, asks " +
          "for your vote. What do you do?",
        right: "Vote for Dadar",
        rule: "a voter checks the candidate's term and log, but not whether the candidate is in its own configuration.",
        choices: {
          "Ignore Dadar from now on: it is not a member": ({ state }) =>
            unchanged({ ...state, isWary: true }),
        },
      },
    ],
  };
}

/** Andheri, whose log lacks a committed payment, requests Kurla's vote. */
export function voteScene(): Scene<TillRaft> {
  const protocol = protocolWith({ hasNoOp: false });
  const { snapshot } = electLeader(protocol, bandra, [kurla, andheri]);
  const pendingTimers = { [andheri]: { election: milliseconds(10) } };
  const schedule = [
    cutLinks("link failure", [bandra], [andheri], milliseconds(1)),
    submit(bandra, tillRequest(1, "pay 120"), milliseconds(2)),
    crash(bandra, milliseconds(25)),
    submit(andheri, tillRequest(2, "pay 80"), milliseconds(30)),
  ];
  return {
    run: runScene(startingFrom(protocol, { ...snapshot, pendingTimers }), [1, 1, 0.2], 150, { schedule }),
    title: "The leader, Bandra, crashes. Who may succeed it?",
    goal: "You are Kurla, a follower. Make sure that no committed entry is lost when the leader changes.",
    success: "Andheri is not elected, so the committed entry “pay 120” survives.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "request-vote" },
        question:
          "Andheri is a candidate for term 2, in which you have not voted yet. Its log is empty, while yours has one " +
          "entry, “pay 120”. What do you do?",
        right: "Refuse",
        rule: "you vote only for a candidate whose log is at least as up to date as yours.",
        choices: { "Vote for Andheri": protocolWith({ hasNoOp: false, rules: { isUpToDate: () => true } }) },
      },
    ],
  };
}
