import {
  briefly,
  type Arrival,
  type Face,
  type Glyph,
  type Glyphs,
  type Name,
  type NodeId,
  type Obstacle,
  type Picture,
} from "../core/index.ts";
import { voteMeters } from "../properties/index.ts";
import {
  isFast,
  noRound,
  type LastVote,
  type Message,
  type Phase1b,
  type Phase2b,
  type Round,
} from "./messages.ts";
import { votesOf } from "./observers.ts";
import { reportersIn } from "./rules.ts";
import type { AcceptorState, FastPaxos, NodeState, Report, Settings } from "./vocabulary.ts";

export function fastPaxosPicture(settings: Settings): Picture<FastPaxos> {
  const { quorums, rounds } = settings;
  return {
    disk: (disk, self) => ({
      ...(quorums.acceptors.includes(self) && {
        round: badge(disk?.rnd ?? noRound),
        vote: disk ? voteToken(disk) : { token: null },
      }),
      ...(disk && disk.crnd > noRound && { began: badge(disk.crnd) }),
    }),
    memory: (state, _, name) => memory(state, settings, name),
    role: (state, self) => role(state, self, settings),
    isLeader: ({ coordinator }) => coordinator.phase.kind !== "idle",
    face,
    kinds: ["proposal", "1a", "1b", "2a", "2b", "nack", "chosen"],
    obstacles,
    meters(run, name) {
      const { voteIn, isChosenBy, ballotInWords: format } = votesOf(quorums, rounds);
      return voteMeters(run, name, {
        voteIn,
        isChosenBy,
        format,
        needed: (ballot) => quorums.sizes?.[isFast(rounds, ballot?.round ?? 1) ? "fast" : "classic"],
      });
    },
  };
}

const badge = (round: Round): Glyph => ({ badge: round === noRound ? null : `${round}` });
const token = (value: unknown): Glyph => ({ token: briefly(value) });
const voteToken = ({ vrnd, vval }: LastVote): Glyph =>
  vrnd === noRound ? { token: null } : { token: briefly(vval), at: `in ${vrnd}` };

function role(
  { coordinator: { phase, crnd } }: NodeState,
  self: NodeId,
  { quorums, rounds }: Settings,
): string {
  if (phase.kind !== "idle") return `${phase.kind === "asking" ? "begins" : "leads"} round\u00a0${crnd}`;
  if (quorums.acceptors.includes(self)) return "acceptor";
  return rounds.coordinators.includes(self) ? "coordinator" : "";
}

function memory(
  { acceptor, coordinator: { phase }, learner }: NodeState,
  { quorums }: Settings,
  name: Name,
): Glyphs {
  if (learner.learned) return { learned: token(learner.learned.value) };
  const { rnd, vrnd, anyIn, proposal, others } = acceptor;
  // These votes serve as phase 1 of the next round, so each fills a seat whatever its value.
  const tally = (reports: readonly Report[]): Glyph => ({
    tally: reports.flatMap((report) =>
      report.nodes.map((node) => ({
        name: name(node),
        ...(report.vrnd > noRound && { value: briefly(report.vval) }),
      })),
    ),
    ...(quorums.sizes && { needed: quorums.sizes.phase1 }),
  });
  return {
    ...(anyIn === rnd && vrnd < rnd && { "may vote": `any in ${rnd}` }),
    ...(proposal && { "set aside": token(proposal.value) }),
    ...(phase.kind === "asking" && { reports: tally(phase.reports) }),
    ...(phase.kind === "open" && { "votes seen": tally(phase.reports) }),
    ...(others.length > 0 && { "votes seen": tally(others) }),
  };
}

function face(message: Message): Face {
  switch (message.kind) {
    case "proposal":
      return { word: "propose", glyphs: [token(message.value)] };
    case "1a":
      return { word: "prepare", glyphs: [badge(message.round)] };
    case "1b":
      return { word: "report", glyphs: [badge(message.round), voteToken(message)] };
    case "2a":
      return {
        word: "accept",
        glyphs: [badge(message.round), message.ask.kind === "any" ? "any" : token(message.ask.value)],
      };
    case "2b":
      return { word: "vote", glyphs: [badge(message.round), token(message.value)] };
    case "nack":
      return { word: "nack", glyphs: [badge(message.rnd)], isRefusal: true };
    case "chosen":
      return { word: "chosen", glyphs: [token(message.value)] };
  }
}

type Obstacles = readonly (Obstacle<FastPaxos> | false)[];

function obstacles({ state, message, from }: Arrival<FastPaxos>, name: Name): Obstacles {
  const { acceptor, coordinator, learner } = state;
  if (learner.learned)
    return [
      {
        text: `I already know that “${briefly(learner.learned.value)}” is chosen.`,
        label: "learned",
        without: { state: { ...state, learner: { ...learner, learned: null } } },
      },
    ];
  switch (message.kind) {
    case "proposal":
      return [
        ...acceptorObstacles(state, acceptor.rnd),
        acceptor.proposal !== null && {
          text: `I have already set “${briefly(acceptor.proposal.value)}” aside.`,
          label: "set aside",
          without: { state: { ...state, acceptor: { ...acceptor, proposal: null } } },
        },
        coordinator.proposal !== null && {
          text: "I already have a proposal.",
          without: { state: { ...state, coordinator: { ...coordinator, proposal: null } } },
        },
      ];
    case "1a":
    case "2a":
      return acceptorObstacles(state, message.round);
    case "1b":
    case "2b":
      return coordinatorObstacles(state, message, from, name);
    case "nack":
      return [
        {
          text: `I have already heard of round ${coordinator.highest}.`,
          without: { state: { ...state, coordinator: { ...coordinator, highest: noRound } } },
        },
      ];
    case "chosen":
      return [];
  }
}

function acceptorObstacles(state: NodeState, round: Round): Obstacles {
  const { rnd, vrnd } = state.acceptor;
  const changed = (change: Partial<AcceptorState>) => ({
    state: { ...state, acceptor: { ...state.acceptor, ...change } },
  });
  return [
    round < rnd && {
      text: `Round ${round} is below my round, ${rnd}.`,
      label: "round",
      without: changed({ rnd: round }),
    },
    round <= vrnd && {
      text: `I have already voted in round ${vrnd}.`,
      label: "vote",
      without: changed({ rnd: round, vrnd: noRound, vval: null }),
    },
  ];
}

function coordinatorObstacles(
  state: NodeState,
  { kind, round }: Phase1b | Phase2b,
  from: NodeId,
  name: Name,
): Obstacles {
  const { crnd, phase } = state.coordinator;
  const collecting = { kind: kind === "1b" ? "asking" : "open", reports: [] } as const;
  const without = {
    state: { ...state, coordinator: { ...state.coordinator, crnd: round, phase: collecting } },
  };
  if (round < crnd)
    return [{ text: `That is for round ${round}, and I have begun round ${crnd}.`, label: "began", without }];
  if (round > crnd) return [];
  if (phase.kind === "idle") return [{ text: "I am not leading any round.", without }];
  if ("reports" in phase && phase.kind === collecting.kind)
    return [
      reportersIn(phase.reports).includes(from) && {
        text: `I have already counted ${name(from)}.`,
        label: kind === "1b" ? "reports" : "votes seen",
        without,
      },
    ];
  return [kind === "1b" && { text: "I already have enough reports.", without }];
}
