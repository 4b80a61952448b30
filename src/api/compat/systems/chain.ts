// Internal
export {
  /** @internal */ type ChainBlock,
  /** @internal */ type ChainState,
  /** @internal */ type Coins,
  /** @internal */ coinService,
  /** @internal */ type DoubleSpend,
  /** @internal */ type DoubleSpendOptions,
  /** @internal */ longestChain,
  /** @internal */ type LongestChain,
  /** @internal */ type LongestChainConfiguration,
  /** @internal */ type Payment,
  /** @internal */ seatsOf,
  /** @internal */ type Settled,
  /** @internal */ type Shop,
  /** @internal */ type Stakes,
  /** @internal */ wardStakes,
  /** @internal */ withTwins,
} from "../../../course/systems/chain/index.ts";
export { /** @internal */ secondBlockScene } from "../../deprecated/systems/chain.ts";
