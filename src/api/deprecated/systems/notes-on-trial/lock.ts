import {
  milliseconds,
  unchanged,
  type NodeId,
  type Phrasebook,
  type Property,
  type Protocol,
  type Transition,
} from "../../../../protocols/core/index.ts";
import { decide, send, setTimer } from "../../../../course/scenarios/effects.ts";

/** The rules that keep a lock usable and safe when its owner crashes or is slow. */
export interface LockRules {
  /** Whether the lock expires after a while even if its owner does not release it. */
  readonly hasLease: boolean;
  /**
   * The fencing rule: whether the ledger accepts a write with `token`, given the highest token that it has
   * seen.
   */
  readonly mayWrite: (token: number, highest: number) => boolean;
}

/**
 * A lock service (node 0), a ledger (node 1), and clients that write to the ledger while they hold the lock.
 */
export interface LockedLedger {
  readonly state: {
    /** At the lock service: the lock's owner, the clients waiting for it, and the latest fencing token. */
    readonly owner: NodeId | null;
    readonly waiting: readonly NodeId[];
    readonly token: number;
    /** At the ledger: the highest token seen in a write. */
    readonly highest: number;
  };
  readonly message: { readonly kind: "acquire" | "release" } | MessageWithToken;
  readonly request: { readonly kind: "write" };
  readonly persisted: never;
  readonly timer: "lease";
  readonly decision: { readonly kind: "written"; readonly by: NodeId; readonly token: number };
}

interface MessageWithToken {
  readonly kind: "granted" | "write" | "written";
  readonly token: number;
}

type State = LockedLedger["state"];
type Step = Transition<LockedLedger>;

const [service, ledger] = [0, 1] as const;

export function lockedLedger({ hasLease, mayWrite }: LockRules): Protocol<LockedLedger> {
  /** Grants the lock, if it is free, to the first waiting client. */
  function grantLock(state: State): Step {
    const [next, ...waiting] = state.waiting;
    if (state.owner !== null || next === undefined) return { state, effects: [] };
    const token = state.token + 1;
    return {
      state: { ...state, owner: next, waiting, token },
      effects: [
        send(next, { kind: "granted", token }),
        ...(hasLease ? [setTimer("lease", milliseconds(100))] : []),
      ],
    };
  }

  return {
    name: "a ledger behind a lock",
    initial: () => ({ owner: null, waiting: [], token: 0, highest: 0 }),
    step(state, input) {
      if (input.kind === "request") {
        return { state, effects: [send(service, { kind: "acquire" })] };
      }
      if (input.kind === "timer") return grantLock({ ...state, owner: null });
      if (input.kind === "start") return unchanged(state);
      const { from, message } = input;
      switch (message.kind) {
        case "acquire":
          return grantLock({ ...state, waiting: [...state.waiting, from] });
        case "release":
          return state.owner === from ? grantLock({ ...state, owner: null }) : unchanged(state);
        case "granted":
          return { state, effects: [send(ledger, { ...message, kind: "write" })] };
        case "write": {
          const { token } = message;
          if (!mayWrite(token, state.highest)) return unchanged(state);
          return {
            state: { ...state, highest: Math.max(token, state.highest) },
            effects: [decide({ kind: "written", by: from, token }), send(from, { kind: "written", token })],
          };
        }
        case "written":
          return { state, effects: [send(service, { kind: "release" })] };
      }
    },
  };
}

/** An earlier lock holder never writes after a later one. */
export const writesInOrder: Property<LockedLedger, { readonly last: number; readonly late: number | null }> =
  {
    name: "nobody writes after the lock has gone to another",
    initial: { last: 0, late: null },
    watches: ["decide"],
    observe(memory, _, event) {
      if (event.kind !== "decide") return memory;
      const { token, by } = event.decision;
      return token < memory.last ? { ...memory, late: by } : { ...memory, last: token };
    },
    violation: ({ late }) =>
      late === null ? null : `node ${late} wrote after a later holder of the lock had written`,
  };

export const lockPhrases: Phrasebook<LockedLedger> = {
  card: {
    disk: () => ({}),
    memory: ({ token, highest }) => ({
      ...(token > 0 && { "last token issued": `${token}` }),
      ...(highest > 0 && { "highest token seen": `${highest}` }),
    }),
  },
  letter: (message) => describeMessage(message).letter,
  act: (message) => describeMessage(message).act,
  wish: () => "to write to the ledger",
  decision: ({ token }) => `accepts the write with token ${token}`,
};

function describeMessage(message: LockedLedger["message"]) {
  const token = "token" in message ? `token ${message.token}` : "";
  return {
    acquire: { letter: "the request for the lock", act: "requests the lock" },
    release: { letter: "the release of the lock", act: "releases the lock" },
    granted: { letter: `the lock with ${token}`, act: `grants the lock with ${token}` },
    write: { letter: `a write with ${token}`, act: `sends a write with ${token}` },
    written: { letter: "the acknowledgement", act: "sends an acknowledgement" },
  }[message.kind];
}

/** The node names of {@link lockedLedger}. */
export const lockNodes = ["the lock service", "the ledger", "Bandra", "Kurla"] as const;
