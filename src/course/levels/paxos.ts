// Single-decree Paxos. Each level is the listing of lesson 02 or 03 with one line struck out.
import type { Model } from "../../engine/check/index.ts";
import { milliseconds, unchanged, type Effect, type Protocol } from "../../protocols/core/index.ts";
import { singleDecreeModel } from "../../protocols/single-decree/index.ts";
import { paxosProtocol, type ListedPaxos } from "../listings/paxos-protocol.ts";
import { DurablePaxos, Paxos, withoutLine } from "../listings/program.ts";
import { afterOpening, type OpeningMove, type Puzzle } from "./puzzle.ts";

interface Setting {
  readonly proposers?: number;
  readonly ballots?: number;
  readonly crashes?: number;
  readonly opening?: readonly OpeningMove[];
}

type V = Omit<ListedPaxos, "timer"> & { readonly timer: "retry" };

const learner = 3;

/**
 * Adds what the moves of saved games rely on: a proposer has a retry timer and counts only an acceptor's first promise, and the
 * votes go to a separate learner, so that they need no taps.
 */
function onBoard(protocol: Protocol<ListedPaxos>): Protocol<V> {
  const timer = {
    kind: "set-timer",
    timer: "retry",
    after: { min: milliseconds(100), max: milliseconds(100) },
  } as const;
  const redirected = (effect: Effect<ListedPaxos>): Effect<V> =>
    effect.kind === "send" && effect.message.kind === "accepted" ? { ...effect, to: learner } : effect;
  return {
    ...protocol,
    step(before, given, context) {
      const isRepeat =
        given.kind === "message" &&
        given.message.kind === "promise" &&
        before.reports.some(([node]) => node === given.from);
      if (isRepeat) return unchanged(before);
      const input =
        given.kind === "timer"
          ? ({ kind: "request", request: { kind: "propose", value: before.wanted } } as const)
          : given;
      const { state, effects } = protocol.step(before, input, context);
      return { state, effects: [...effects.map(redirected), ...(input.kind === "request" ? [timer] : [])] };
    },
  };
}

function modelOf(Program: typeof Paxos, setting: Setting): Puzzle["model"] {
  const { proposers = 2, ballots = 2, crashes = 0, opening } = setting;
  const model = singleDecreeModel({ nodes: 3, proposers, ballots, clerk: true }) as unknown as Model<V>;
  const values = ["drains", "pumps", "roads"].slice(0, proposers);
  return afterOpening<V>(
    {
      ...model,
      protocol: onBoard(paxosProtocol(Program, 3)),
      nodes: ["Bandra", "Kurla", "Andheri", "the learner"],
      requests: values.map((value, node) => ({ node, request: { kind: "propose", value } })),
      properties: model.properties!.filter(({ name }) => name === "at most one value is chosen"),
      crashes: { most: crashes, strikes: "between steps", nodes: [0, 1, 2] },
    },
    opening,
  );
}

/** @param where what the line is for. */
function struck(
  letter: string,
  where: string,
  line: string,
  setting: Setting,
): Pick<Puzzle, "model" | "bug"> {
  const Program = setting.crashes ? DurablePaxos : Paxos;
  return {
    model: modelOf(withoutLine(Program, letter), setting),
    bug: { where, correctLine: `${letter}: ${line}`, correctModel: modelOf(Program, setting) },
  };
}

const [bandra, kurla, andheri] = [0, 1, 2];
const ballotOf = (node: number, round = 1) => ({ round, node });
const oneEach = [ballotOf(bandra), ballotOf(kurla)];
const goal = "Get two different values chosen.";

export function ignoredReports(): Puzzle {
  const setting: Setting = {
    opening: [
      [bandra, "request"],
      [bandra, "prepare", [bandra, kurla]],
    ],
  };
  return {
    goal,
    briefing:
      "This is Paxos in its own terms. An attempt is a ballot, such as 1:0, a question is a prepare, and an answer is a promise. The voters also propose, and two votes in one ballot choose a value. Deliver Bandra’s proposal of “drains”, and then let Kurla try for “pumps”.",
    ballots: oneEach,
    nudge:
      "Get the drains accepted before Kurla prepares its higher ballot, because a node that has promised that ballot refuses Bandra’s.",
    explanation:
      "At least one promise told Kurla about the drains, but Kurla proposed its own value anyway. Intersecting quorums help only if the proposer adopts the value that they report.",
    ...struck(
      "G",
      "A proposer should adopt the highest earlier vote that it hears of",
      "if (highest) return highest.value;",
      setting,
    ),
  };
}

export function brokenPromise(): Puzzle {
  return {
    goal,
    briefing:
      "A ballot is a numbered attempt, and a prepare asks for a promise. Bandra has ballot 1:0 and Kurla has 1:1, and neither can retry. A message stays in flight for as long as you hold it back.",
    ballots: oneEach,
    nudge: "Kurla adopts any vote that it hears of, so it has to finish phase 1 before its quorum has voted.",
    explanation:
      "Kurla’s quorum reported no votes, which was true at the time. The purpose of a promise is to keep such a report true for all lower ballots.",
    ...struck("H", "An acceptor receives accept", "if (isAbove(this.promised, ballot)) return;", {}),
  };
}

export function forgottenPromise(): Puzzle {
  const setting: Setting = { crashes: 1 };
  return {
    goal,
    briefing:
      "Bandra has ballot 1:0 and Kurla has 1:1, and neither can retry. You may reboot one node, which then keeps only what is on its disk. A node still saves its promise along with any later vote or ballot of its own.",
    ballots: oneEach,
    nudge:
      "Let both proposers finish phase 1, with Kurla’s prepare reaching only two nodes. One forgotten promise then gives Bandra a majority.",
    explanation:
      "Kurla relied on a promise that the acceptor no longer remembered. A promise must reach stable storage before it is sent.",
    ...struck("Q", "An acceptor makes a promise", "this.save();", setting),
  };
}

export function oldPromises(): Puzzle {
  const setting: Setting = { ballots: 3 };
  return {
    goal,
    briefing:
      "Kurla has ballot 1:1. Bandra starts with 1:0, and moves on to 2:0 if it times out. Its earlier messages then stay in flight.",
    nudge: "Can Bandra finish phase 1 of ballot 2:0 although no acceptor has heard of that ballot?",
    explanation:
      "A promise for 1:0 neither reports nor prevents a vote at 1:1, so it tells the proposer of 2:0 nothing about that ballot. A reply counts only for the ballot that it names.",
    columns: 7,
    ballots: [...oneEach, ballotOf(bandra, 2)],
    ...struck("D", "A proposer receives a promise", "if (!sameBallot(ballot, this.ballot)) return;", setting),
  };
}

export function voteWithoutPromise(): Puzzle {
  const opening = [bandra, kurla].flatMap((node): OpeningMove[] => [
    [node, "request"],
    [node, "prepare", [node, andheri]],
  ]);
  const setting: Setting = { proposers: 3, ballots: 3, opening };
  return {
    goal,
    briefing:
      "Bandra and Kurla have both finished phase 1. Andheri can still start ballot 1:2, and nobody can retry.",
    ballots: [...oneEach, ballotOf(andheri)],
    nudge:
      "An acceptor remembers only its latest vote. Which one could still vote at 1:0 after voting at 1:1?",
    explanation:
      "A late request overwrote Bandra’s vote with one at a lower ballot, so Andheri’s quorum did not report the pumps. Raising the promise ensures that an acceptor’s latest vote is also its highest.",
    ...struck("I", "An acceptor records its vote", "this.promised = ballot;", setting),
  };
}
