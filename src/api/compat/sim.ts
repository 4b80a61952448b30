// Deprecated
export {
  /** @deprecated Use `reliableNetwork`. */ calmNetwork,
  /** @deprecated Use `StormEvent`. */ type StormEvent as Happening,
  /** @deprecated Use `describeViolation`. */ problemIn,
  /** @deprecated Use `assertNoViolation`. */ assertNoViolation as requireHeld,
  /** @deprecated Use `NetworkPeriod`. */ type NetworkPeriod as Spell,
  /** @deprecated Use `unreliableNetwork`. */ unreliableNetwork as stormyNetwork,
  /** @deprecated Use `CrashPoint`. */ type CrashPoint as Strike,
  /** @deprecated Use `describeTrace`. */ tell,
  /** @deprecated Use `SystemUnderTest`. */ type SystemUnderTest as Vessel,
  /** @deprecated Use `runStorm`. */ runStorm as weather,
} from "../../engine/sim/index.ts";

// Internal
export {
  /** @internal */ deedsOf,
  /** @internal */ drawLatency,
  /** @internal */ everyFault,
  /** @internal */ isLike,
  /** @internal */ planned,
  /** @internal */ ScriptError,
  /** @internal */ swarmStepwise,
  /** @internal */ withEachChunkRemoved as withoutSomePortion,
} from "../../engine/sim/index.ts";
export { /** @internal */ narrate } from "../deprecated/sim.ts";
