import { milliseconds, nodes, seconds } from "../../../../protocols/core/index.ts";
import { singleDecreePhrases, type SingleDecree } from "../../../../protocols/single-decree/index.ts";
import { simulate, type Run } from "../../../../engine/sim/index.ts";
import { send } from "../../../../course/scenarios/effects.ts";
import { committee, committeeRun, hasty, propose } from "../../../../course/scenarios/index.ts";
import type { Scene } from "../../../../figures/scene/index.ts";
import {
  crash,
  cutLinks,
  reconnect,
  restart,
  steadyNetwork as network,
  submit,
} from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, kurla } from "../../../../course/scenarios/wards.ts";
import { rolesBy } from "../../../../course/systems/notes-on-trial/paxos.ts";
import { protocolWith, runScene } from "../../../../course/systems/notes-on-trial/scenes.ts";
import { broadcasting, type Broadcast, type MayCommit } from "./sequence.ts";

type V = SingleDecree<string>;

/**
 * Bandra's prepare request never reaches Andheri. Kurla promises and then crashes, so Andheri's vote is
 * needed.
 */
export function unpromisedVoteScene(): Scene<V> {
  const ballot = { round: 1, node: bandra };
  return {
    run: runScene([propose(bandra, "the drains"), crash(kurla, milliseconds(15))], {
      messageFaults: [{ from: bandra, to: andheri, message: { kind: "prepare", ballot } }],
    }),
    title: "An accept request for a ballot that Andheri has never promised",
    goal: "You are Andheri, an acceptor. Help to get a value chosen, as long as that is safe.",
    success: "Your vote and Bandra's make a majority, and the drains are chosen.",
    you: "Andheri",
    phrases: singleDecreePhrases,
    ask: [
      {
        on: { kind: "accept" },
        question:
          "Bandra asks you to accept the drains at ballot 1:0, whose prepare you never received. What do you do?",
        right: "Accept the drains",
        rule: "an acceptor accepts a proposal unless it has promised a higher ballot.",
        outcomes: {
          "Refuse the drains":
            "Refusing is safe, but Kurla has crashed, so the ballot fails without your vote and Bandra has to start again.",
        },
        choices: {
          "Refuse the drains": ({ state }) => ({
            state,
            effects: [send(bandra, { kind: "nack", ballot, promised: ballot })],
          }),
        },
      },
    ],
  };
}

/** Bandra gets ₹300 crore chosen, and crashes. Then Kurla, which heard nothing of it, proposes ₹500 crore. */
export function minutesScene(): Scene<V> {
  return {
    run: runScene([
      cutLinks("link failure", [bandra, andheri], [kurla]),
      propose(bandra, "₹300 crore"),
      crash(bandra, milliseconds(45)),
      reconnect("link failure", milliseconds(48)),
      propose(kurla, "₹500 crore", milliseconds(50)),
    ]),
    title: "You want ₹500 crore. Andheri has accepted ₹300 crore.",
    goal: "You are Kurla, a proposer. You would like ₹500 crore, but above all only one value may be chosen.",
    success: "You decide on ₹300 crore, which had been chosen before Bandra crashed.",
    you: "Kurla",
    phrases: singleDecreePhrases,
    ask: [
      {
        on: { kind: "promise", accepted: { value: "₹300 crore" } },
        question:
          "Andheri promises, and reports the proposal that it has accepted. Which value do you propose?",
        right: "The ₹300 crore that Andheri reports",
        rule: "a proposer adopts the value of the highest-numbered proposal that the promises report.",
        choices: { "Your ₹500 crore, as in the minutes": protocolWith(rolesBy({ keep: () => null })) },
      },
    ],
  };
}

/**
 * Bandra and Andheri vote for "the drains". Andheri loses power in the middle of that step, and then Bandra
 * crashes.
 */
export function powerFailureScene(): Scene<V> {
  return {
    run: runScene(
      [
        crash(kurla),
        propose(bandra, "the drains", milliseconds(1)),
        restart(andheri, milliseconds(60)),
        crash(bandra, milliseconds(70)),
        restart(kurla, milliseconds(75)),
        propose(kurla, "the pumps", milliseconds(80)),
      ],
      {
        crashBefore: [
          {
            node: andheri,
            effect: (effect) => effect.kind === "persist" && effect.value.acceptor.accepted !== null,
          },
        ],
      },
    ),
    title: "The power will fail at Andheri, in the middle of this step",
    goal: "You are Andheri, an acceptor that may lose power at any moment. Never let two values be chosen.",
    success:
      "The power fails before you have replied, so nobody counts the vote that you forget, and only the pumps are chosen.",
    you: "Andheri",
    phrases: singleDecreePhrases,
    ask: [
      {
        on: { kind: "accept" },
        question:
          "Bandra asks you to accept the drains. Your disk is slow. In which order do you write the proposal to disk and send your reply?",
        right: "Write first, then send",
        rule: "an acceptor writes its state to stable storage before it replies.",
        choices: { "Send first, then write": protocolWith({ acceptor: hasty(rolesBy({}).acceptor) }) },
      },
    ],
  };
}

/**
 * Bandra gets one command chosen using both phases. `delays` is the number of message delays until Bandra learns the decision.
 */
export function bothPhases(): { readonly run: Run<SingleDecree<string>>; readonly delays: number } {
  const run = committeeRun([propose(bandra, "drains")], { wards: 3, network });
  const learned = run.decisions.find(({ node }) => node === bandra);
  return { run, delays: (learned?.at ?? Infinity) / milliseconds(10) };
}

/** Simulates a leader that proposes a write while `down` of its followers are down. `servers` includes the leader. */
export function writeWithout(down: number, servers: number, mayCommit: MayCommit): Run<Broadcast> {
  return simulate<Broadcast>({
    protocol: broadcasting(servers, mayCommit),
    nodes: committee.slice(0, servers),
    seed: 1,
    network,
    schedule: [
      ...nodes(servers)
        .slice(servers - down)
        .map((node) => crash(node)),
      submit(0, { kind: "write" }, milliseconds(5)),
    ],
    untilTime: seconds(1),
  });
}
