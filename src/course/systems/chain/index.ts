/**
 * Blockchain consensus among validators with stakes. Read node.ts first (the longest-chain rule, and a way to
 * model a Byzantine node), and then double-spend.ts (stake-weighted voting, and a double spend under either
 * rule).
 */
export {
  wardStakes,
  type DoubleSpendOptions,
  type Shop,
  type DoubleSpend,
  doubleSpend,
  type Stakes,
  seatsOf,
} from "./double-spend.ts";
export {
  type Payment,
  type Coins,
  coinService,
  type LongestChain,
  type ChainBlock,
  type Settled,
  type ChainState,
  type LongestChainConfiguration,
  longestChain,
  withTwins,
} from "./node.ts";
