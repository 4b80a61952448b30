// Used by the course
export { deadInstance, deadInstanceBars } from "../../course/systems/consul/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Agent,
  /** @deprecated Internal. */ type Belief,
  /** @deprecated Internal. */ type Beliefs,
  /** @deprecated Internal. */ catalogue,
  /** @deprecated Internal. */ type Catalogue,
  /** @deprecated Internal. */ type CatalogueCommand,
  /** @deprecated Internal. */ consul,
  /** @deprecated Internal. */ type Consul,
  /** @deprecated Internal. */ deadInstanceMoments,
  /** @deprecated Internal. */ type DeadInstanceSummary,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ type HealthRules,
  /** @deprecated Internal. */ healthyIn,
  /** @deprecated Internal. */ isNews,
  /** @deprecated Internal. */ machines,
  /** @deprecated Internal. */ merged,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type Programs,
  /** @deprecated Internal. */ type ReadMode,
  /** @deprecated Internal. */ serverFront,
  /** @deprecated Internal. */ type Status,
  /** @deprecated Internal. */ untilFailed,
  /** @deprecated Internal. */ type View,
} from "../../course/systems/consul/index.ts";
