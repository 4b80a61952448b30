import type { Sometimes } from "../../engine/check/index.ts";
import type { StormProfile } from "../../engine/sim/index.ts";
import { byzantineGroup } from "../../protocols/byzantine/index.ts";
import {
  SettingError,
  resolveSettings,
  type Settings,
  majority,
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Protocol,
  type Random,
  type ProtocolTypes,
  committee,
} from "../../protocols/core/index.ts";
import type { Execute } from "../../protocols/core/service-host/index.ts";
import {
  fastPaxos,
  fastPaxosQuorums,
  fastPaxosSafety,
  roundsOf,
  type FastPaxos,
} from "../../protocols/fast-paxos/index.ts";
import { hotStuff, logEventIn as hotStuffLog } from "../../protocols/hotstuff/index.ts";
import { families, familyNamed } from "../../protocols/models.ts";
import { logEventIn as multiPaxosLog, multiPaxos } from "../../protocols/multi-paxos/index.ts";
import { paxosCommit, type PaxosCommit, paxosCommitSafety } from "../../protocols/paxos-commit/index.ts";
import { logEventIn as pbftLog, pbft } from "../../protocols/pbft/index.ts";
import { appliedInOrder, atMostOnce, logAgreement, type LogLens } from "../../protocols/properties/index.ts";
import { logEventIn as raftLog, raft } from "../../protocols/raft/index.ts";
import { wardLedger, type LedgerCommand } from "../../protocols/services/index.ts";
import { singleDecree, singleDecreeSafety, type SingleDecree } from "../../protocols/single-decree/index.ts";
import {
  logEventIn as replicationLog,
  viewstampedReplication,
} from "../../protocols/viewstamped-replication/index.ts";
import { logEventIn as zabLog, zab } from "../../protocols/zab/index.ts";
import { anyStormTest, type AnyStormTest, type StormTest, type Subject } from "./storms.ts";

/** The full protocols for randomised fault runs, by family name. Exhaustive searches use reduced models of them. */
export const wholeProtocols: ReadonlyMap<string, () => AnyStormTest> = new Map(
  Object.entries({
    "single-decree": () => anyStormTest(singleDecreeStorms()),
    "fast-paxos": () => anyStormTest(fastPaxosStorms()),
    "paxos-commit": () => anyStormTest(paxosCommitStorms()),
    "multi-paxos": () =>
      logFaultTest(multiPaxos({ quorums: majority(nodes(3)), service: wardLedger }), multiPaxosLog, 3, [
        sends("a node wants to lead", "prepare"),
        sends("a laggard catches up", "catch-up", "snapshot"),
      ]),
    raft: () =>
      logFaultTest(raft({ members: nodes(3), service: wardLedger }), raftLog, 3, [
        sends("a node wants to lead", "request-vote"),
        sends("a leader sends entries", "append-entries"),
      ]),
    "viewstamped-replication": () =>
      logFaultTest(viewstampedReplication({ replicas: 3, service: wardLedger }), replicationLog, 3, [
        sends("the view changes", "start-view"),
        sends("a replica recovers", "recovery-response"),
      ]),
    zab: () =>
      logFaultTest(zab({ processes: 3, service: wardLedger }), zabLog, 3, [
        sends("an epoch begins", "newepoch"),
        sends("a transaction is proposed", "propose"),
      ]),
    pbft: () =>
      logFaultTest(pbft({ group: byzantineGroup(4), service: wardLedger }), pbftLog, 4, [
        sends("the view changes", "new-view"),
        sends("a request is prepared", "prepare"),
      ]),
    hotstuff: () =>
      logFaultTest(hotStuff({ group: byzantineGroup(4), service: wardLedger }), hotStuffLog, 4, [
        sends("a view ends without a certificate", "new-view"),
        sends("a block is proposed", "generic"),
      ]),
  }),
);

type Logging = ProtocolTypes & {
  readonly request: { readonly kind: string };
  readonly decision: { readonly kind: string };
};

/** A fault test of a replicated log, with a workload of payments and the log's safety properties. */
function logFaultTest<V extends Logging>(
  protocol: Protocol<V>,
  log: LogLens<V>,
  replicas: number,
  sometimes: readonly Sometimes<V>[],
): AnyStormTest {
  const isAnswered: Sometimes<V> = {
    name: "a client is answered",
    event: (_, event) => event.kind === "decide" && event.decision.kind === "answered",
  };
  return anyStormTest<V>({
    protocol,
    properties: [logAgreement(log), appliedInOrder(log), atMostOnce(log)],
    sometimes: [isAnswered, ...sometimes],
    storms: payments(replicas),
  });
}

/**
 * Three clients with up to four commands each. A client moves on after a while, whether or not it has an answer, and
 * may retry at any node. After the faults, every node gets one more request.
 */
function payments<V extends ProtocolTypes>(replicas: number): StormProfile<V> {
  const execute = (client: number, sequence: number, command: LedgerCommand): V["request"] => {
    const request: Execute<LedgerCommand> = { kind: "execute", client, sequence, command };
    return request;
  };
  return {
    nodes: committee.slice(0, replicas),
    // A leader's first dozen messages belong to its election, so crash points must reach further than that.
    strikesAmong: 60,
    lengths: [milliseconds(300), milliseconds(600), milliseconds(1_200)],
    wakeUps: [seconds(1)],
    requests: (allNodes, calm, random) => {
      const commands = random.integer(1, 4);
      const pause = Math.floor(calm / commands);
      return [0, 1, 2].flatMap((client) =>
        Array.from({ length: commands }, (_, sequence) => {
          const request = execute(client, sequence, drawCommand(random));
          return drawTargets(allNodes, random).map((node) => ({
            at: sequence * pause + random.integer(0, pause - 1),
            action: { kind: "request" as const, node, request },
          }));
        }).flat(),
      );
    },
    late: (node) => execute(100 + node, 0, { kind: "total" }),
  };
}

/** The nodes to which a client sends one request, including its retries. */
const drawTargets = (allNodes: readonly NodeId[], random: Random): readonly NodeId[] =>
  Array.from({ length: random.pick([1, 1, 2, 3]) }, () => random.pick(allNodes));

const drawCommand = (random: Random): LedgerCommand =>
  random.pick<LedgerCommand>([
    { kind: "open", account: "fund", amount: 500 },
    { kind: "withdraw", account: "fund", amount: 10 * random.integer(1, 9) },
    { kind: "balance", account: "fund" },
  ]);

type Proposing = ProtocolTypes & { readonly request: { readonly kind: "propose"; readonly value: string } };

/** Two to six values are proposed during the faults, and one more at each node afterwards. */
const proposals = <V extends Proposing>(count: number): StormProfile<V> => ({
  nodes: committee.slice(0, count),
  requests: (allNodes, calm, random) =>
    Array.from({ length: random.integer(2, 6) }, (_, nth) => ({
      at: random.integer(0, calm),
      action: {
        kind: "request",
        node: random.pick(allNodes),
        request: { kind: "propose", value: `value ${nth + 1}` },
      },
    })),
  late: (node) => ({ kind: "propose", value: `late value of ${committee[node]}` }),
});

/** Every node proposes, accepts and learns. */
function singleDecreeStorms(): StormTest<SingleDecree<string>> {
  const quorums = majority(nodes(3));
  return {
    protocol: singleDecree<string>({ quorums }),
    properties: singleDecreeSafety(quorums),
    sometimes: [
      sends("a proposer is refused", "nack"),
      {
        name: "an acceptor restarts with a promise on its disk",
        event: (_, event) => event.kind === "start" && (event.persisted?.acceptor.promised ?? null) !== null,
      },
    ],
    storms: proposals(3),
  };
}

function fastPaxosStorms(): StormTest<FastPaxos<string>> {
  const quorums = fastPaxosQuorums(nodes(4));
  const configuration = { quorums, coordinators: nodes(4) };
  return {
    protocol: fastPaxos<string>(configuration),
    properties: fastPaxosSafety(quorums, roundsOf(configuration)),
    sometimes: [sends("a coordinator begins a later round", "1a"), sends("an acceptor votes", "2b")],
    storms: proposals(4),
  };
}

/**
 * Two resource managers, three acceptors and two leaders. A client asks the first leader to commit, and perhaps asks again at
 * one of the two.
 */
function paxosCommitStorms(): StormTest<PaxosCommit<string>> {
  const [resourceManagers, acceptors, leaders] = [
    [0, 1],
    [2, 3, 4],
    [5, 6],
  ];
  const request = { kind: "propose", value: "the fund" } as const;
  const ends = (outcome: "commit" | "abort"): Sometimes<PaxosCommit<string>> => ({
    name: `somebody learns: ${outcome}`,
    event: (_, event) => event.kind === "decide" && event.decision.outcome === outcome,
  });
  return {
    protocol: paxosCommit<string>({ resourceManagers, acceptors, leaders, patience: milliseconds(100) }),
    properties: paxosCommitSafety({ resourceManagers, acceptors }),
    sometimes: [
      ends("commit"),
      ends("abort"),
      sends("a leader takes over", "1a"),
      sends("a resource manager asks how it ended", "inquire"),
    ],
    storms: {
      nodes: [
        ...committee.slice(0, resourceManagers.length),
        ...acceptors.map((_, nth) => `acceptor ${nth + 1}`),
        ...leaders.map((_, nth) => `leader ${nth + 1}`),
      ],
      wakeUps: [seconds(1)],
      requests: (_, calm, random) =>
        [leaders[0]!, ...(random.chance(0.5) ? [random.pick(leaders)] : [])].map((node) => ({
          at: random.integer(0, calm),
          action: { kind: "request" as const, node, request },
        })),
      late: () => request,
    },
  };
}

/** A `sometimes` property that holds when a node sends a message of one of these kinds. */
const sends = <V extends ProtocolTypes & { readonly message: { readonly kind: string } }>(
  name: string,
  ...kinds: readonly V["message"]["kind"][]
): Sometimes<V> => ({
  name,
  event: (_, event) => event.kind === "send" && kinds.includes(event.message.kind),
});

/**
 * Looks up a model by name. Without settings, randomised fault runs use its full protocol.
 * @throws SettingError
 */
export function subjectNamed(name: string, settings: Partial<Settings>): Subject {
  const family = familyNamed(name);
  if (family === undefined) {
    const known = families.map((other) => other.name).join(", ");
    throw new SettingError(`Unknown model ${name}; expected one of ${known}.`);
  }
  const found = family.subject(resolveSettings(family, settings));
  // Settings are bounds on the model. A user who gives any wants that bounded model tested, and not the full protocol.
  const storms = Object.keys(settings).length === 0 ? wholeProtocols.get(family.name) : undefined;
  return found.kind === "protocol" && storms !== undefined ? { ...found, storms } : found;
}
