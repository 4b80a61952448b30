/** Turns the listing of Paxos, or a class with the same fields and messages, into a protocol that can be narrated and drawn. */
import type { Run, Setup } from "../../engine/sim/index.ts";
import {
  formatBallot,
  isAbove,
  majority,
  nodes,
  protocolOf,
  sameBallot,
  type Arrival,
  type Glyphs,
  type Name,
  type NodeId,
  type Obstacle,
  type Picture,
  type ProcessTypes,
  type Protocol,
} from "../../protocols/core/index.ts";
import { tallyOf } from "../../protocols/properties/index.ts";
import {
  singleDecreePhrases,
  singleDecreePicture,
  singleDecreeSafety,
  type SingleDecree,
} from "../../protocols/single-decree/index.ts";
import { simulateCommittee } from "../scenarios/schedule.ts";
import type { ProcessClass } from "./class-source.ts";
import { Paxos } from "./program.ts";

export type ListedPaxos = ProcessTypes<Paxos>;
type State = ListedPaxos["state"];

export function paxosProtocol(Class: ProcessClass, n: number, name = "Paxos"): Protocol<ListedPaxos> {
  const quorums = majority(nodes(n));
  const quorum = quorums.sizes!.phase1;
  // The messages are those of the library's Paxos, and only the state has another shape.
  const { card: _, ...words } = singleDecreePhrases;
  const library = singleDecreePicture(quorums) as unknown as Picture<ListedPaxos>;
  const hasDisk = "durable" in Class;
  const picture: Picture<ListedPaxos> = {
    ...library,
    disk: (disk) => (hasDisk ? acceptorGlyphs(disk ?? {}) : {}),
    memory: (state, __, nameOf) => ({
      ...(!hasDisk && acceptorGlyphs(state)),
      ...proposerGlyphs(state, quorum, nameOf),
    }),
    role: ({ ballot, reports }) =>
      ballot.round === 0 ? "" : `${reports.length < quorum ? "prepares" : "leads"} ${formatBallot(ballot)}`,
    isLeader: ({ reports }) => reports.length >= quorum,
    obstacles: (arrival) => obstacles(arrival, quorum),
  };
  const protocol = protocolOf(Class as typeof Paxos, n);
  return { ...protocol, name, phrases: { ...words, picture } };
}

/** The listing's states and disks, with the narrower types of the library's messages, which the figures and `propose` have. */
type Simulated = Omit<SingleDecree<string>, "state" | "persisted"> & Pick<ListedPaxos, "state" | "persisted">;

/** Runs the listing of lesson 02 on the first `n` nodes of the committee. By default, every message takes 10 ms. */
export function paxosRun(
  n: number,
  setup: Pick<
    Partial<Setup<SingleDecree<string>>>,
    "schedule" | "network" | "messageFaults" | "seed" | "untilTime"
  >,
): Run<Simulated> {
  const paxos = { protocol: paxosProtocol(Paxos, n), properties: singleDecreeSafety(majority(nodes(n))) };
  return simulateCommittee(n, { ...paxos, ...setup } as unknown as Setup<Simulated>);
}

const acceptorGlyphs = ({ promised, accepted }: Partial<State>): Glyphs => ({
  promised: { badge: promised?.round ? formatBallot(promised) : null },
  vote: accepted ? { token: accepted.value, at: formatBallot(accepted.ballot) } : { token: null },
});

function proposerGlyphs({ ballot, wanted, reports, voters }: State, quorum: number, name: Name): Glyphs {
  if (ballot.round === 0) return {};
  const promised = reports.map(([node]): NodeId => node);
  return reports.length < quorum
    ? { promises: tallyOf(promised, name, quorum), wants: { token: wanted } }
    : { votes: tallyOf(voters, name, quorum) };
}

function obstacles({ state, message }: Arrival<ListedPaxos>, quorum: number): readonly (Obstacle | false)[] {
  if (!("ballot" in message)) return [];
  const { kind, ballot } = message;
  if (kind === "prepare" || kind === "accept")
    return [
      isAbove(state.promised, ballot) && {
        text: `${formatBallot(ballot)} is below my promise, ${formatBallot(state.promised)}.`,
        label: "promised",
        without: { state: { ...state, promised: ballot } },
      },
    ];
  const isPromise = kind === "promise";
  return [
    !sameBallot(ballot, state.ballot) && {
      text:
        state.ballot.round === 0
          ? `I am no longer working on ballot ${formatBallot(ballot)}.`
          : `That is for ballot ${formatBallot(ballot)}, and I am at ${formatBallot(state.ballot)}.`,
      without: { state: { ...state, ballot, reports: [], voters: [] } },
    },
    (isPromise ? state.reports : state.voters).length >= quorum && {
      text: `I already have enough ${isPromise ? "promises" : "votes"} for ${formatBallot(ballot)}.`,
      without: { state: { ...state, reports: [], voters: [] } },
    },
  ];
}
