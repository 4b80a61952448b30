import {
  emptyArray,
  majority,
  milliseconds,
  nodes,
  withItem,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
  type SparseArray,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  blank,
  type Configuration,
  type Proposal,
  type Slot,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../protocols/services/index.ts";
import { costs, type Run, type Scheduled, type WorkModel } from "../../../engine/sim/index.ts";
import { setTimer } from "../effects.ts";
import { filterEffects } from "../scene.ts";
import { simulateCommittee, crash, submit } from "../schedule.ts";
import { andheri, bandra, committee, kurla } from "../wards.ts";
import { clientRequest, openFund, pay, wardPaxos, type WardLog, type WardRules } from "./ward-log.ts";
import { wardLogPhrases, wardLogPicture } from "./ledger-phrases.ts";

const wards = committee.slice(0, 3);

/**
 * Multi-Paxos among Bandra, Kurla and Andheri with one payment per slot, trimmed for runs of a few steps.
 * Bandra is down and only Kurla has an election timer. Messages to Bandra are dropped, and so are heartbeats
 * unless they are enabled.
 */
export function threeWards(
  rules: WardRules = {},
  { heartbeats = false, ...configuration }: WardConfiguration = {},
): Protocol<WardLog> {
  const protocol = wardPaxos(nodes(wards.length), { rules, ...configuration });
  const isKept = (effect: Effect<WardLog>, self: NodeId): boolean => {
    if (effect.kind === "set-timer" && effect.timer === "election") return self === kurla;
    if (effect.kind === "set-timer" && effect.timer === "heartbeat") return heartbeats;
    if (effect.kind !== "send") return true;
    const isHeartbeat = effect.message.kind === "heartbeat" || effect.message.kind === "alive";
    return effect.to !== bandra && (heartbeats || !isHeartbeat);
  };
  const picture = wardLogPicture(configuration.quorums ?? majority(nodes(wards.length)));
  return { ...filterEffects(isKept, protocol), phrases: { ...wardLogPhrases, picture } };
}

const compacting: WardConfiguration = { snapshotEvery: 3, heartbeats: true };

/**
 * A planted bug: when asked for slots that it has compacted, the node sends later slots instead of a
 * snapshot.
 */
export const sendsLaterSlots: Pick<Protocol<WardLog>, "step"> = {
  step(state, input, context) {
    const isMissing = input.kind === "message" && input.message.kind === "missing";
    const altered = isMissing ? { ...input, message: { ...input.message, from: state.logStart } } : input;
    return threeWards({}, compacting).step(state, altered, context);
  },
};

interface WardConfiguration extends Partial<Configuration<LedgerState, LedgerCommand, LedgerResult>> {
  readonly heartbeats?: boolean;
}

/** A node's log at the start of the run. */
interface InitialLog {
  /** The slots in which the node has accepted a value. */
  readonly accepted: readonly Slot[];
  /** The node knows that every slot below this one is chosen. */
  readonly chosenBelow: Slot;
}

const knowsUpTo = (slot: Slot): InitialLog => ({ accepted: nodes(slot + 1), chosenBelow: slot + 1 });

interface RunSetup {
  /** The command in each slot. Client i submitted the command in slot i. */
  readonly asked: readonly LedgerCommand[];
  readonly wards: readonly [bandra: InitialLog, kurla: InitialLog, andheri: InitialLog];
  readonly schedule?: readonly Scheduled<WardLog>[];
  readonly configuration?: WardConfiguration;
  readonly untilTime?: Time;
  readonly work?: WorkModel<WardLog>;
}

/**
 * Bandra acknowledged four payments on the strength of Andheri's votes and then crashed. Kurla, which
 * accepted none of them, takes over.
 */
export const unheardVotes = (): Run<WardLog> =>
  play({
    asked: [openFund(500), pay(50), pay(50), pay(50), pay(50)],
    wards: [knowsUpTo(4), knowsUpTo(0), { ...knowsUpTo(4), chosenBelow: 1 }],
    schedule: [submit(kurla, clientRequest(5, pay(90)), milliseconds(60))],
  });

/**
 * Andheri was down and missed slots that Kurla, the new leader, has since compacted. Client 7 sends a request
 * to Andheri, which cannot answer until it has caught up.
 */
export const lateWard = (): Run<WardLog> => {
  const all = knowsUpTo(6);
  return play({
    asked: [openFund(500), pay(10), pay(20), pay(30), pay(40), pay(50), pay(60)],
    wards: [all, all, knowsUpTo(1)],
    schedule: [submit(andheri, clientRequest(7, pay(70)), milliseconds(45))],
    configuration: compacting,
    untilTime: milliseconds(120),
  });
};

/**
 * Kurla leads, and a disk write takes longer than a message. Client 1's request finds the leader idle, whereas the requests of
 * clients 2 to 5 arrive while client 1's slot is being decided. A slot holds up to four payments.
 */
export const busyLeader = (): Run<WardLog> =>
  play({
    asked: [openFund(500)],
    wards: [knowsUpTo(0), knowsUpTo(0), knowsUpTo(0)],
    schedule: [0, 20, 21, 22, 23].map((after, index) =>
      submit(kurla, clientRequest(index + 1, pay(10 * (index + 1))), milliseconds(120 + after)),
    ),
    configuration: { batch: { size: 4 }, window: 1 },
    work: costs({ handle: 0, send: 0, persist: milliseconds(30) }),
    untilTime: milliseconds(600),
  });

function play(setup: RunSetup): Run<WardLog> {
  return simulateCommittee<WardLog>(3, {
    protocol: withInitialLogs(setup),
    schedule: [crash(bandra), ...(setup.schedule ?? [])],
    properties: [nobodyIsPaidTwice, paidStaysPaid(setup)],
    ...(setup.work && { work: setup.work }),
    untilTime: setup.untilTime ?? milliseconds(400),
  });
}

const electionTimer = setTimer("election", milliseconds(10));

const oldBallot = { round: 1, node: bandra };

const commandsOf = (client: number, command: LedgerCommand): Value<LedgerCommand> => ({
  kind: "commands",
  commands: [{ client, sequence: 0, command }],
});

/**
 * The protocol with each node's disk preloaded. The nodes have already given up on Bandra, and Kurla's
 * election timer fires after 10 ms.
 */
function withInitialLogs({ asked, wards: initialLogs, configuration }: RunSetup): Protocol<WardLog> {
  const protocol = threeWards({}, configuration);
  const replica = blank(wardLedger);
  const disks = initialLogs.map(({ accepted, chosenBelow }) => ({
    promised: oldBallot,
    log: accepted.reduce<SparseArray<Proposal<LedgerCommand>>>(
      (log, slot) => withItem(log, slot, { ballot: oldBallot, value: commandsOf(slot, asked[slot]!) }),
      emptyArray,
    ),
    logStart: 0,
    snapshot: replica,
    chosenBelow,
  }));
  return {
    ...protocol,
    step(state, input, context) {
      if (input.kind !== "start" || input.persisted !== null) return protocol.step(state, input, context);
      const disk = disks[context.self]!;
      const { state: next } = protocol.step(state, { kind: "start", persisted: disk }, context);
      const { promised, log, logStart, snapshot } = next;
      return {
        state: { ...next, role: { kind: "following", leader: null, isPatient: false } },
        effects: [
          { kind: "persist", value: { ...disk, promised, log, logStart, snapshot } },
          ...(context.self === kurla ? [electionTimer] : []),
        ],
      };
    },
  };
}

/** Durability: Bandra acknowledged every slot that it knew to be chosen, so those payments must survive. */
function paidStaysPaid({ asked, wards: [{ chosenBelow }] }: RunSetup): Property<WardLog, string | null> {
  return {
    name: "who was told “paid” is paid",
    initial: null,
    watches: ["decide"],
    observe(problem, node, event) {
      if (problem !== null || event.kind !== "decide" || event.decision.kind !== "applied") return problem;
      const { slot, value } = event.decision;
      if (slot >= chosenBelow) return null;
      const isPresent = value.kind === "commands" && value.commands.some(({ client }) => client === slot);
      const { amount } = asked[slot] as { readonly amount: number };
      return isPresent
        ? null
        : `Bandra has acknowledged the payment of ${amount} in slot ${slot}, but it is missing from ${wards[node]}’s ledger.`;
    },
    violation: (problem) => problem,
  };
}

/**
 * Each client makes one payment, so a sequence number above 0 means that a retry was executed as a new
 * command.
 */
const nobodyIsPaidTwice: Property<WardLog, string | null> = {
  name: "nobody is paid twice",
  initial: null,
  watches: ["decide"],
  observe(problem, node, event) {
    if (problem !== null || event.kind !== "decide" || event.decision.kind !== "applied") return problem;
    const duplicate = event.decision.executed.find(({ sequence }) => sequence > 0);
    return duplicate === undefined
      ? null
      : `${wards[node]} has paid client ${duplicate.client} a second time.`;
  },
  violation: (problem) => problem,
};
