import {
  broadcast,
  milliseconds,
  nodes,
  type Context,
  type Duration,
  type Protocol,
  type StateMachine,
  type Transition,
} from "../../../protocols/core/index.ts";
import { decide, setTimer } from "../../scenarios/effects.ts";

/** Transfers a coin to `to`. A coin can be spent only once. */
export interface Payment {
  readonly coin: string;
  readonly to: string;
}

/** The owner of each coin that has been spent. */
export type Coins = Readonly<Record<string, string>>;

/**
 * The first payment of a coin wins. Every payment of that coin returns its owner, so a double spend is
 * detectable.
 */
export const coinService: StateMachine<Coins, Payment, string> = {
  name: "coins",
  initial: {},
  apply(coins, { coin, to }) {
    const owner = coins[coin];
    return owner === undefined
      ? { state: { ...coins, [coin]: to }, result: to }
      : { state: coins, result: owner };
  },
};

export interface LongestChain {
  readonly state: ChainState;
  readonly message:
    /** A real block refers to its parent by hash. For simplicity, this message carries the whole chain. */
    | { readonly kind: "chain"; readonly chain: readonly ChainBlock[] }
    | { readonly kind: "payment"; readonly payment: Payment };
  readonly request: Payment;
  readonly persisted: never;
  readonly timer: "slot";
  readonly decision: Settled;
}

export interface ChainBlock {
  readonly slot: number;
  readonly payments: readonly Payment[];
}

/**
 * A node's belief about who owns a coin, once the payment has enough confirmations. A longer chain can
 * reverse it.
 */
export interface Settled {
  readonly coin: string;
  readonly owner: string | null;
}

export interface ChainState {
  readonly chain: readonly ChainBlock[];
  readonly pool: readonly Payment[];
  readonly settled: Coins;
}

export interface LongestChainConfiguration {
  readonly nodes: number;
  /** The number of blocks that must follow a payment before it counts as settled. Default: 6. */
  readonly confirmations?: number;
  /** The length of a time slot, in which one node proposes a block. Default: 100 ms. */
  readonly slot?: Duration;
}

type Settings = Required<LongestChainConfiguration>;

/**
 * Each node extends the longest chain that it knows, without voting. This is Bitcoin's rule (Nakamoto, 2008,
 * section 5), except that nodes take turns to propose instead of competing by proof of work.
 */
export function longestChain(configuration: LongestChainConfiguration): Protocol<LongestChain> {
  const settings: Settings = { confirmations: 6, slot: milliseconds(100), ...configuration };
  return {
    name: "longest chain",
    initial: () => ({ chain: [], pool: [], settled: {} }),
    step(state, input, context) {
      switch (input.kind) {
        case "start":
          return { state, effects: [nextSlot(context, settings)] };
        case "timer":
          return onSlot(state, context, settings);
        case "request":
          return {
            state: addToPool(state, input.request),
            effects: broadcast(others(context, settings), { kind: "payment", payment: input.request }),
          };
        case "message": {
          const { message } = input;
          if (message.kind === "payment") return { state: addToPool(state, message.payment), effects: [] };
          return message.chain.length > state.chain.length
            ? adopt(state, message.chain, settings)
            : { state, effects: [] };
        }
      }
    },
  };
}

function onSlot(state: ChainState, context: Context, settings: Settings): Transition<LongestChain> {
  const slot = Math.round(context.now / settings.slot);
  const timer = nextSlot(context, settings);
  if (slot % settings.nodes !== context.self) return { state, effects: [timer] };
  const logged = state.chain.flatMap(({ payments }) => payments);
  const payments = state.pool.filter(
    ({ coin, to }) => !logged.some((other) => other.coin === coin && other.to === to),
  );
  const chain = [...state.chain, { slot, payments }];
  const result = adopt(state, chain, settings);
  const announcements = broadcast(others(context, settings), { kind: "chain" as const, chain });
  return { state: result.state, effects: [...result.effects, ...announcements, timer] };
}

/** Switches to `chain`, and announces each coin whose settled owner changes as a result. */
function adopt(
  state: ChainState,
  chain: readonly ChainBlock[],
  { confirmations }: Settings,
): Transition<LongestChain> {
  const confirmed = chain
    .slice(0, Math.max(0, chain.length - confirmations))
    .flatMap(({ payments }) => payments);
  const settled = confirmed.reduce<Coins>((coins, payment) => coinService.apply(coins, payment).state, {});
  const coins = [...new Set([...Object.keys(state.settled), ...Object.keys(settled)])];
  const effects = coins
    .filter((coin) => settled[coin] !== state.settled[coin])
    .map((coin) => decide({ coin, owner: settled[coin] ?? null }));
  return { state: { ...state, chain, settled }, effects };
}

const addToPool = (state: ChainState, payment: Payment): ChainState => ({
  ...state,
  pool: [...state.pool, payment],
});

const others = ({ self }: Context, settings: Settings): readonly number[] =>
  nodes(settings.nodes).filter((node) => node !== self);

const nextSlot = ({ now }: Context, { slot }: Settings) => setTimer("slot", slot - (now % slot));
