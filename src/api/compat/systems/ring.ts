// Internal
export {
  /** @internal */ type StepContext as Here,
  /** @internal */ type Lease,
  /** @internal */ type LeavingReason,
  /** @internal */ type Ring,
  /** @internal */ type RingCommand,
  /** @internal */ type RingConfiguration,
  /** @internal */ type RingDecision,
  /** @internal */ type RingGroup,
  /** @internal */ type RingNode,
  /** @internal */ ringService,
  /** @internal */ type RingService,
  /** @internal */ type Settings,
  /** @internal */ type StepContext,
} from "../../deprecated/systems/ring/vocabulary.ts";
export {
  /** @internal */ oneAtWork,
  /** @internal */ ringDay,
  /** @internal */ type RingDay,
  /** @internal */ type RingDayOptions,
  /** @internal */ ringNames,
} from "../../deprecated/systems/ring/scenario.ts";
export { /** @internal */ ring } from "../../deprecated/systems/ring/node.ts";
