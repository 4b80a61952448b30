import {
  broadcast,
  majority,
  milliseconds,
  nodes,
  unchanged,
  type Context,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { multiPaxos } from "../../../protocols/multi-paxos/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  checked,
  clientServer,
  isAwaited,
  renewed,
  type Front,
  type Leases,
} from "../client-server/index.ts";
import { withCall } from "../shared.ts";
import {
  holdersIn,
  lockService,
  type Chubby,
  type Ledger,
  type LedgerAnswer,
  type LedgerRequest,
  type LockCommand,
  type LockResult,
  type Locks,
  type Message,
  type Office,
  type Programs,
} from "./vocabulary.ts";

export interface CellOptions {
  /**
   * The number of clients ("offices"). Their nodes come after the five replicas, and the ledger's node is
   * last.
   */
  readonly offices: number;
  /** The fund's initial balance. */
  readonly fund: number;
  readonly lease: Duration;
  readonly lockDelay: Duration;
  /** How long a client computes between reading the balance and writing the new one. */
  readonly work: Duration;
  readonly ledger: LedgerRule;
  /** Default: {@link lockService}. */
  readonly locks?: StateMachine<Locks, LockCommand, LockResult>;
}

/** A Chubby cell usually has five replicas (section 2.2). */
export const replicas = 5;

/**
 * Five replicas that agree on locks by Multi-Paxos, clients that acquire them, and a ledger that the locks
 * protect.
 */
export function chubbyCell(options: CellOptions): Protocol<Chubby> {
  const { offices, fund, lease, lockDelay, work, ledger, locks = lockService } = options;
  const ledgerNode = replicas + offices;
  const settings = { servers: replicas, ledger: ledgerNode, work };
  const programs: Protocol<Programs> = {
    name: "Chubby",
    initial: (self) =>
      self === ledgerNode ? { kind: "ledger", balance: fund, generation: 0 } : initialOffice(self % replicas),
    step(state, input, context) {
      if (state.kind === "office") return officeStep(state, input, context, settings);
      if (input.kind !== "message") return { state, effects: [] };
      const served = answer(state, input.from, input.message as LedgerRequest, ledger);
      return { state: served.ledger, effects: [send(served.to, served.message)] };
    },
  };
  return clientServer({
    servers: replicas,
    log: multiPaxos({ quorums: majority(nodes(replicas)), service: locks }),
    front: sessionKeeper(lease, lockDelay),
    tick: milliseconds(20),
    programs,
  });
}

/**
 * The master grants each session a lease and ends the session when it expires. Chubby's leases last 12
 * seconds (section 2.8).
 *
 * With a lock-delay, an unresponsive client's locks stay unavailable for that much longer (section 2.4).
 */
function sessionKeeper(lease: Duration, lockDelay: Duration): Front<Leases, Locks, LockCommand, Message> {
  return {
    initial: null,
    onMessage: (leases, client, message, server) => ({
      front: message.kind === "keep-alive" ? renewed(leases, client, lease + lockDelay, server) : leases,
    }),
    onChange: (leases) => ({ front: leases }),
    onTick(before, server) {
      const { leases, ended } = checked(before, holdersIn(server.service), lease + lockDelay, server);
      return { front: leases, command: ended.length === 0 ? null : { kind: "expire", clients: ended } };
    },
  };
}

/** Decides whether a request comes from the current lock holder, and if so executes it. */
export type LedgerRule = (ledger: Ledger, request: LedgerRequest) => Served;

export interface Served {
  readonly ledger: Ledger;
  readonly isAccepted: boolean;
}

/**
 * Fencing: the server rejects a sequencer older than the latest that it has seen, so it need not ask Chubby
 * (section 2.4). Reads count too, because once the next holder has read the balance, an earlier holder must
 * not change it.
 */
export const checksSequencers: LedgerRule = (ledger, request) => {
  const { generation } = request.sequencer;
  if (generation < ledger.generation) return { ledger, isAccepted: false };
  return { ledger: { ...ledger, ...ledgerUpdate(request), generation }, isAccepted: true };
};

/** A legacy server that ignores sequencers. */
export const checksNothing: LedgerRule = (ledger, request) => ({
  ledger: { ...ledger, ...ledgerUpdate(request) },
  isAccepted: true,
});

const ledgerUpdate = (request: LedgerRequest): Partial<Ledger> =>
  request.kind === "write" ? { balance: request.balance } : {};

function answer(
  before: Ledger,
  to: NodeId,
  request: LedgerRequest,
  rule: LedgerRule,
): { readonly ledger: Ledger; readonly to: NodeId; readonly message: LedgerAnswer } {
  const { ledger, isAccepted } = rule(before, request);
  if (!isAccepted) return { ledger, to, message: { kind: "refused" } };
  const isRead = request.kind === "read";
  return { ledger, to, message: isRead ? { kind: "balance", balance: ledger.balance } : { kind: "written" } };
}

/**
 * A lock and its latest fencing token. Before it is first acquired, the holder is null and the token is 0.
 */
export interface Lock {
  readonly holder: NodeId | null;
  readonly token: number;
}

/**
 * A balance stored on a file server, with the highest fencing token that the server has seen (initially 0).
 */
export interface Page {
  readonly balance: number;
  readonly token: number;
}

export type PageRequest =
  | { readonly kind: "read"; readonly token: number }
  | { readonly kind: "write"; readonly token: number; readonly balance: number };

/** The interface of a lock with fencing tokens, as the `lock-service` exercise specifies it. */
export interface FencedLock {
  readonly acquire: (lock: Lock, client: NodeId) => { readonly lock: Lock; readonly token: number | null };
  readonly release: (lock: Lock, token: number) => Lock;
  readonly expire: (lock: Lock, clients: readonly NodeId[]) => Lock;
  readonly serve: (page: Page, request: PageRequest) => { readonly page: Page; readonly isAccepted: boolean };
}

interface OfficeSettings {
  readonly servers: number;
  readonly ledger: NodeId;
  /** How long the client computes between reading and writing. */
  readonly work: Duration;
}

const initialOffice = (server: NodeId): Office => ({
  kind: "office",
  caller: callerAt(server),
  amount: null,
  sequencer: null,
  balance: null,
});

const keepAliveEvery = milliseconds(40);
const pollEvery = milliseconds(60);
const lock = "fund";

function officeStep(
  office: Office,
  input: Input<Programs>,
  { self, now }: Context,
  { servers, ledger, work }: OfficeSettings,
): StepResult<Office, Effect<Programs>> {
  const { caller, amount, sequencer, balance } = office;
  const acquire = (changes: Partial<Office> = {}) =>
    withCall(
      { ...office, ...changes },
      call<LockCommand>(caller, { kind: "acquire", lock, client: self }, now),
    );
  if (input.kind === "request") return acquire({ amount: input.request.amount });
  if (input.kind !== "message") {
    switch (input.kind === "start" ? "keep-alive" : input.timer) {
      case "keep-alive": {
        const keepAlives = broadcast(nodes(servers), { kind: "keep-alive" as const });
        return { state: office, effects: [...keepAlives, setTimer("keep-alive", keepAliveEvery)] };
      }
      case "call":
        return withCall(office, callAgain(caller, servers));
      case "poll":
        return acquire();
      case "work": {
        if (sequencer === null || balance === null || amount === null) return unchanged(office);
        const write = send(ledger, { kind: "write", sequencer, balance: balance - amount });
        return { state: office, effects: [write] };
      }
    }
  }
  const { message } = input;
  switch (message.kind) {
    case "reply": {
      if (!isAwaited(caller, message)) return unchanged(office);
      if (amount === null) return withCall(office, answered(caller));
      const granted = message.result;
      // Chubby would send an event when the lock becomes free. This client polls instead.
      if (granted === null) return withCall(office, answered(caller), setTimer("poll", pollEvery));
      const read = send(ledger, { kind: "read", sequencer: granted });
      return withCall({ ...office, sequencer: granted }, answered(caller), read);
    }
    case "balance":
      return { state: { ...office, balance: message.balance }, effects: [setTimer("work", work)] };
    case "written": {
      if (sequencer === null || amount === null) return unchanged(office);
      const { state, effects } = withCall(
        initialOffice(0),
        call(caller, { kind: "release", ...sequencer }, now),
      );
      return { state, effects: [decide({ kind: "paid", amount }), ...effects] };
    }
    case "refused":
      // The client has lost the lock, so it starts over.
      return acquire({ sequencer: null, balance: null });
    default:
      return unchanged(office);
  }
}
