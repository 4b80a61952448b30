/*
 * Validators with stakes. In the order in which to read it: node (the longest chain counts, without votes; a liar),
 * double-spend (votes and turns by stake; one coin and two shops, under either rule).
 */
export {
  wardStakes,
  type DoubleSpendOptions,
  type Shop,
  type DoubleSpend,
  doubleSpend,
  type Stakes,
  seatsOf,
  secondBlockScene,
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
