import {
  formatBallot,
  itemsFrom,
  majority,
  nodes,
  type NodeId,
  type Phrasebook,
  type Property,
  type Protocol,
} from "../../../protocols/core/index.ts";
import {
  logEventIn,
  logOnDisk,
  multiPaxos,
  multiPaxosPhrases,
  sessionsOf,
  type Configuration,
  type Execute,
  type MultiPaxos,
  type Proposal,
  type Role,
  type SlotProposal,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import {
  accountBook,
  appliedInOrder,
  atMostOnce,
  checkLinearizability,
  logAgreement,
  sessionHistory,
} from "../../../protocols/properties/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../protocols/services/index.ts";
import type { Run, Setup } from "../../../engine/sim/index.ts";
import { firstSeed, sentIn } from "../scenario.ts";
import { simulateCommittee } from "../schedule.ts";
import { bandra, committee } from "../wards.ts";

/** Multi-Paxos replicating the ledger. */
export type WardLog = MultiPaxos<LedgerState, LedgerCommand, LedgerResult>;

/** Replaces some rules of the protocol. */
export type WardRules = NonNullable<Configuration<LedgerState, LedgerCommand, LedgerResult>["rules"]>;

/**
 * Multi-Paxos among the given members with one command per slot, so that figures show each payment in its own
 * cell.
 */
export function wardPaxos(
  members: readonly NodeId[],
  configuration: Partial<Configuration<LedgerState, LedgerCommand, LedgerResult>>,
): Protocol<WardLog> {
  return multiPaxos({
    quorums: majority(members),
    service: wardLedger,
    batch: { size: 1 },
    ...configuration,
  });
}

/** The safety properties of a replicated log, for `simulate`. */
export function wardLogSafety(): readonly Property<WardLog>[] {
  return [logAgreement(logEventIn), appliedInOrder(logEventIn), atMostOnce(logEventIn)];
}

/** A client's request to run a ledger command. */
export function clientRequest(client: number, command: LedgerCommand, sequence = 0): Execute<LedgerCommand> {
  return { kind: "execute", client, sequence, command };
}

export const openFund = (amount: number): LedgerCommand => ({ kind: "open", account: "fund", amount });
export const pay = (amount: number): LedgerCommand => ({ kind: "withdraw", account: "fund", amount });

/** Formats a command briefly enough for a figure's cell: `open 500`, `pay 20`. */
export function describeLedgerCommand(command: LedgerCommand): string {
  if (!("amount" in command)) return command.kind;
  return `${command.kind === "withdraw" ? "pay" : command.kind} ${command.amount}`;
}

export interface LogSummary {
  /** The number of slots that each node has applied, or null for a node that is down. */
  readonly applied: readonly (number | null)[];
  /** The fund's balance according to each node. */
  readonly left: readonly (number | null)[];
  /** The answers to clients, in order. */
  readonly answers: readonly { readonly client: number; readonly result: LedgerResult }[];
  /** The ballots in which a leader was elected, in order, formatted as `round.node`. */
  readonly ballotsLed: readonly string[];
}

export function summariseLog({ states, decisions, trace }: Run<WardLog>): LogSummary {
  const { answered } = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const led = sentIn(trace).flatMap(({ message }) =>
    message.kind === "heartbeat" ? `${message.ballot.round}.${message.ballot.node}` : [],
  );
  return {
    applied: states.map((state) => state && state.replica.next),
    left: states.map((state) => state && (state.replica.service["fund"] ?? null)),
    answers: decisions.flatMap(({ decision }) => {
      const answer = answered(decision);
      return answer === null ? [] : [{ client: answer.client, result: answer.result }];
    }),
    ballotsLed: [...new Set(led)],
  };
}

/** The clients that received an answer. */
export const clientsServed = (decisions: Run<WardLog>["decisions"]): ReadonlySet<number> =>
  new Set(decisions.flatMap(({ decision }) => (decision.kind === "answered" ? [decision.client] : [])));

/**
 * Replicates the ledger on the committee's five nodes with one command per slot, stopping at a safety
 * violation. The latency is constant, so every arrival time is known in advance.
 */
export const playCommitteeLog = (rules: WardRules, setup: Partial<Setup<WardLog>>): Run<WardLog> =>
  simulateCommittee(committee.length, {
    protocol: wardPaxos(nodes(committee.length), { rules }),
    properties: wardLogSafety(),
    ...setup,
  });

/**
 * Finds the first seed, from `first` upwards, for which Bandra is the first leader.
 *
 * @param opening - Runs the scenario until its first leader has been elected.
 */
export const seedWhereBandraLeads = (first: number, opening: (seed: number) => Run<WardLog>): number =>
  firstSeed(
    first,
    200,
    "Bandra as the first leader",
    (seed) => opening(seed).states[bandra]?.role.kind === "leading",
  );

/** The history of client operations, each with the times of its request and its answer. */
export function wardHistory({ trace }: Pick<Run<WardLog>, "trace">) {
  const lens = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const clientEvents = trace.events.filter((event) => event.kind === "request" || event.kind === "decide");
  return sessionHistory<WardLog, LedgerCommand, LedgerResult>(lens, clientEvents);
}

/** Why the history of a run is not linearizable; null if it is. */
export function linearizabilityProblem(run: Run<WardLog>): string | null {
  const verdict = checkLinearizability(wardHistory(run), accountBook);
  return verdict.kind === "not linearizable" ? verdict.counterexample.explanation : null;
}

/** The violated property, or why the history is not linearizable. Null if the run was correct. */
export function findProblem(run: Run<WardLog>): string | null {
  const { violation } = run;
  return violation === null ? linearizabilityProblem(run) : `${violation.property}: ${violation.problem}`;
}

/** The request for reconfiguration number `number`, which makes `nodes` the members. */
export const newMembers = (number: number, nodes: readonly NodeId[]) =>
  ({ kind: "reconfigure", number, membership: { kind: "majority", nodes } }) as const;

type Message = WardLog["message"];

/** A Multi-Paxos phrasebook that names ledger commands, as in "proposes pay 80 in slot 2". */
export const wardLogPhrases = {
  label,
  letter: (message, name) => {
    if (message.kind === "promise") return `the promise, with ${formatReports(message.accepted)}`;
    if (message.kind === "accept")
      return `the request to vote for ${slotInWords(message.value)} in slot ${message.slot}`;
    if (message.kind === "forward") return `the wish: ${formatCommands(message.commands)}`;
    return multiPaxosPhrases.letter(message, name);
  },
  act: (message, name) => {
    if (message.kind === "promise")
      return `promises ballot ${formatBallot(message.ballot)} with ${formatReports(message.accepted)}`;
    if (message.kind === "accept") return `proposes ${slotInWords(message.value)} in slot ${message.slot}`;
    if (message.kind === "forward") return `passes on: ${formatCommands(message.commands)}`;
    if (message.kind === "accepted") return `votes for it in slot ${message.slot}`;
    return multiPaxosPhrases.act(message, name);
  },
  wish: (request, name) =>
    request.kind === "execute"
      ? `to ${commandInWords(request.command)} (client ${request.client})`
      : multiPaxosPhrases.wish(request, name),
  decision: (decision, name) =>
    decision.kind === "applied"
      ? `applies slot ${decision.slot}: ${slotInWords(decision.value)}`
      : multiPaxosPhrases.decision(decision, name),
  card: {
    disk: (disk: WardLog["persisted"] | null) => {
      if (disk === null) return { promised: "nothing" };
      const { promised, snapshot, chosenBelow } = disk;
      const entries = itemsFrom(disk.log, disk.logStart).map(({ index, item }) => [
        `slot ${index}`,
        index < chosenBelow ? `${slotInWords(item.value)}, chosen` : formatProposal(item),
      ]);
      return {
        promised: formatBallot(promised),
        ...(snapshot.next > 0 && { snapshot: `slots 0 to ${snapshot.next - 1}` }),
        ...Object.fromEntries(entries),
      };
    },
    memory: ({ role, replica }: WardLog["state"]) => ({
      role: describeRole(role),
      "in the fund": `${replica.service["fund"] ?? "nothing"}`,
    }),
  },
} as const satisfies Phrasebook<WardLog> & { readonly card: unknown };

function label(message: Message): string {
  switch (message.kind) {
    case "accept":
      return `accept ${message.slot}: ${slotInWords(message.value)}`;
    case "accepted":
      return `accepted ${message.slot}`;
    case "prepare":
    case "promise":
      return `${message.kind} ${formatBallot(message.ballot)}`;
    default:
      return message.kind;
  }
}

const formatCommands = (commands: readonly { readonly command: LedgerCommand }[]): string =>
  commands.map(({ command }) => commandInWords(command)).join(", ");

const formatProposal = ({ ballot, value }: Proposal<LedgerCommand>): string =>
  `${slotInWords(value)} at ${formatBallot(ballot)}`;

const formatReports = (accepted: readonly SlotProposal<LedgerCommand>[]): string =>
  accepted.length === 0
    ? "no report"
    : `a report: ${accepted.map(({ slot, value }) => `slot ${slot}: ${slotInWords(value)}`).join(", ")}`;

function describeRole(role: Role): string {
  switch (role.kind) {
    case "following":
      return role.leader === null ? "" : `follows ${formatBallot(role.leader)}`;
    case "campaigning":
      return `waits for promises for ${formatBallot(role.ballot)}`;
    case "leading":
      return `leads ${formatBallot(role.ballot)}`;
  }
}

/** Formats a command: "open 500", "pay 80". */
export function commandInWords(command: LedgerCommand): string {
  if (!("amount" in command)) return command.kind;
  return `${command.kind === "open" ? "open" : "pay"} ${command.amount}`;
}

/** Formats the value in a slot: "pay 80", "no-op". */
export const slotInWords = (value: Value<LedgerCommand>): string =>
  value.kind === "commands"
    ? value.commands.map(({ command }) => commandInWords(command)).join(", ")
    : value.kind;

/** Applies the commands to an empty ledger, and returns their results and the fund's final balance. */
export function keepBook(...commands: readonly LedgerCommand[]): {
  readonly heard: string;
  readonly results: string;
  readonly left: number | undefined;
} {
  let ledger = wardLedger.initial;
  const results = commands.map((command) => {
    const { state, result } = wardLedger.apply(ledger, command);
    ledger = state;
    return result;
  });
  return {
    heard: commands.map(commandInWords).join(", "),
    results: results.join(", "),
    left: ledger["fund"],
  };
}

/**
 * A table row for each slot that the node applied: what the slot holds, and which of its commands were
 * executed.
 */
export function executedBy(node: NodeId, { decisions }: Pick<Run<WardLog>, "decisions">) {
  return decisions.flatMap(({ node: other, decision }) => {
    if (other !== node || decision.kind !== "applied") return [];
    const { slot, value, executed } = decision;
    const commands = value.kind === "commands" ? value.commands : [];
    return [
      {
        slot,
        holds: slotInWords(value),
        "of client": commands.map(({ client }) => client).join(),
        "the ward": executed.map(({ result }) => `executes it: ${result}`).join() || "executes nothing",
      },
    ];
  });
}

/** The figure options for drawing the ledger's log. */
export const wardLogView = {
  see: { disk: logOnDisk, event: logEventIn },
  words: commandInWords,
} as const;
