// Used by the course
export { ringDay } from "../../course/systems/ring/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type StepContext as Here,
  /** @deprecated Internal. */ type Lease,
  /** @deprecated Internal. */ type LeavingReason,
  /** @deprecated Internal. */ oneAtWork,
  /** @deprecated Internal. */ ring,
  /** @deprecated Internal. */ type Ring,
  /** @deprecated Internal. */ type RingCommand,
  /** @deprecated Internal. */ type RingConfiguration,
  /** @deprecated Internal. */ type RingDay,
  /** @deprecated Internal. */ type RingDayOptions,
  /** @deprecated Internal. */ type RingDecision,
  /** @deprecated Internal. */ type RingGroup,
  /** @deprecated Internal. */ ringNames,
  /** @deprecated Internal. */ type RingNode,
  /** @deprecated Internal. */ ringService,
  /** @deprecated Internal. */ type RingService,
  /** @deprecated Internal. */ type Settings,
  /** @deprecated Internal. */ type StepContext,
} from "../../course/systems/ring/index.ts";
