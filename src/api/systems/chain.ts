// Used by the course
export { doubleSpend, secondBlockScene, wardStakes } from "../../course/systems/chain/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type ChainBlock,
  /** @deprecated Internal. */ type ChainState,
  /** @deprecated Internal. */ type Coins,
  /** @deprecated Internal. */ coinService,
  /** @deprecated Internal. */ type DoubleSpend,
  /** @deprecated Internal. */ type DoubleSpendOptions,
  /** @deprecated Internal. */ longestChain,
  /** @deprecated Internal. */ type LongestChain,
  /** @deprecated Internal. */ type LongestChainConfiguration,
  /** @deprecated Internal. */ type Payment,
  /** @deprecated Internal. */ seatsOf,
  /** @deprecated Internal. */ type Settled,
  /** @deprecated Internal. */ type Shop,
  /** @deprecated Internal. */ type Stakes,
  /** @deprecated Internal. */ withTwins,
} from "../../course/systems/chain/index.ts";
