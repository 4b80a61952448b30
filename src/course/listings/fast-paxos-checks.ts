/** The models in which lesson 08's listing is checked. Round 1 is fast, and a request to propose starts a classic round. */
import type { Model } from "../../engine/check/index.ts";
import {
  committee,
  formatData,
  nodes,
  type Ballot,
  type Face,
  type NodeId,
  type NodeSet,
  type Phrasebook,
  type Picture,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { agreement, learnedIsChosen, oneValueChosen } from "../../protocols/properties/index.ts";
import { voteIn } from "../../protocols/single-decree/index.ts";
import type { Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { noRival } from "./no-rival.ts";
import { afterVotes, asks, decides, modelOf, oddVotes } from "./paxos-checks.ts";

type V = ProtocolTypes;

interface FastProposal {
  readonly kind: "fastProposal";
  readonly value: string;
}

const isProposal = (message: unknown): message is FastProposal =>
  (message as FastProposal).kind === "fastProposal";
const isFast = ({ round }: Ballot): boolean => round === 1;

/** The Mayor is the only coordinator, so a round needs no node in its name. */
const roundOf = ({ round }: Ballot): string => `round ${round}`;
const inRounds = (text: string): string => text.replaceAll(/(?:ballot )?(\d+):\d+/g, "round $1");

/** The phrases of Paxos in the words of lesson 08, with the clients' messages. */
function phrasesFor(
  paxos: Phrasebook<V>,
  isChosenBy: (voters: NodeSet, ballot: Ballot) => boolean,
): Phrasebook<V> {
  const picture = paxos.picture as Picture<V>;
  const sheet = picture.sheet!;
  const faceOf = ({ value }: FastProposal): Face => ({ word: "proposal", glyphs: [{ token: value }] });
  return {
    ...paxos,
    letter: (message, name) =>
      isProposal(message)
        ? `the proposal ${formatData(message.value)}`
        : inRounds(paxos.letter(message, name)),
    act: (message, name) =>
      isProposal(message) ? `proposes ${formatData(message.value)}` : inRounds(paxos.act(message, name)),
    wish: (request, name) => `${paxos.wish(request, name)} in a classic round`,
    picture: {
      ...picture,
      face: (message, name) => (isProposal(message) ? faceOf(message) : picture.face(message, name)),
      sheet: {
        ...sheet,
        ...({ isChosenBy, isFast, label: roundOf } as object),
        read: (message) => (isProposal(message) ? [] : sheet.read(message)),
      },
    } satisfies Picture<V>,
  };
}

interface Client {
  readonly value: string;
  /** The acceptors that its proposal can reach. */
  readonly reaches: readonly NodeId[];
}

/** The acceptors are followed by the Mayor, and then by the clients. */
const withClients = (protocol: Protocol<V>, n: number, clients: readonly Client[]): Protocol<V> => ({
  ...protocol,
  step(state, input, context) {
    if (context.self <= n) return protocol.step(state, input, context);
    const { value, reaches } = clients[context.self - n - 1]!;
    const message: FastProposal = { kind: "fastProposal", value };
    return {
      state,
      effects: input.kind === "start" ? reaches.map((to) => ({ kind: "send", to, message })) : [],
    };
  },
});

const lensFor = (n: number) => ({
  voteIn: voteIn as never,
  isChosenBy: (voters: NodeSet, ballot: Ballot): boolean =>
    isFast(ballot) ? 4 * voters.length >= 3 * n : 2 * voters.length > n,
  ballotInWords: roundOf,
});

const reachingAll = (n: number, values = ["drains", "pumps"]): readonly Client[] =>
  values.map((value) => ({ value, reaches: nodes(n) }));

function fastModelOf(
  Class: ProcessClass,
  n: number,
  classic: readonly string[],
  clients = reachingAll(n),
): Model<V> {
  const { protocol, ...model } = modelOf(
    Class,
    n,
    classic.map((value) => asks(n, value)),
  );
  const lens = lensFor(n);
  return {
    ...model,
    protocol: {
      ...withClients(protocol, n, clients),
      phrases: phrasesFor(protocol.phrases as Phrasebook<V>, lens.isChosenBy),
    },
    nodes: [...committee.slice(0, n), "the Mayor", ...["Desai", "Patil"].slice(0, clients.length)],
    properties: [agreement(), oneValueChosen(lens), learnedIsChosen(lens)],
    sometimes: [
      ...(clients.length < 2 ? [] : [decides("a value is decided in the fast round", isFast)]),
      ...(classic.length === 0
        ? []
        : [decides("a value is decided in a classic round", (ballot) => !isFast(ballot))]),
    ],
  } as Model<V>;
}

/** Desai only listens, to the votes that were cast before the start. */
const afterRounds = (
  Class: ProcessClass,
  votes: Parameters<typeof afterVotes>[0],
  wanted: string,
): Model<V> =>
  afterVotes(
    votes,
    votes.length + 1,
    fastModelOf(Class, votes.length, [wanted], [{ value: "", reaches: [] }]),
  );

const fastVotes = (...values: readonly string[]) =>
  values.map((value) => ({ ballot: { round: 1, node: values.length }, value }));

export function fastPaxosStages(Class: ProcessClass): readonly Stage<V>[] {
  const smallest = fastModelOf(Class, 3, ["pumps"]);
  const largest = fastModelOf(Class, 5, ["roads", "pumps", "drains"]);
  return [
    // Without "learned implies chosen", an attack goes on until it has done real harm.
    {
      name: "three acceptors and two rounds",
      model: { ...smallest, properties: smallest.properties!.slice(0, 2) },
    },
    { name: "three acceptors and two classic rounds", model: fastModelOf(Class, 3, ["drains", "pumps"], []) },
    {
      name: "five acceptors that have voted four to one in the fast round",
      model: afterRounds(Class, fastVotes("drains", "drains", "pumps", "drains", "drains"), "pumps"),
    },
    {
      name: "three acceptors and an empty value in the fast round",
      model: fastModelOf(Class, 3, [], reachingAll(3, ["", "pumps"])),
    },
    {
      name: "four acceptors that have voted three to one for an empty value",
      model: afterRounds(Class, fastVotes("", "", "", "pumps"), "pumps"),
    },
    {
      name: "round 11, after a vote in round 9 and an empty value chosen in round 10",
      model: afterRounds(Class, oddVotes, "roads"),
    },
    {
      name: "five acceptors and four rounds",
      model: {
        ...largest,
        properties: [...largest.properties!, noRival(5, lensFor(5)) as unknown as Property<V>],
      },
      runs: 1_000,
    },
  ];
}
