// Deprecated
export { /** @deprecated Use `runSweep`. */ sweepHere } from "../../experiments/sweeps/index.ts";

// Internal
export {
  /** @internal */ alarms,
  /** @internal */ alarmSignals,
  /** @internal */ availability,
  /** @internal */ byzantineCost,
  /** @internal */ catalogue,
  /** @internal */ collisions,
  /** @internal */ diskBytes,
  /** @internal */ duel,
  /** @internal */ fastOrClassic,
  /** @internal */ flexibleQuorums,
  /** @internal */ leaderCrash,
  /** @internal */ mergeShards,
  /** @internal */ type NamedSweep,
  /** @internal */ pipelineWindow,
  /** @internal */ type Plan,
  /** @internal */ planSweep,
  /** @internal */ type Precision,
  /** @internal */ quorumLatency,
  /** @internal */ reads,
  /** @internal */ reconfiguration,
  /** @internal */ relatives,
  /** @internal */ seedsNeeded,
  /** @internal */ stickiness,
  /** @internal */ SweepError,
  /** @internal */ type SweepProgress,
  /** @internal */ sweepStepwise,
  /** @internal */ thrifty,
  /** @internal */ wireBytes,
} from "../../experiments/sweeps/index.ts";
export {
  /** @internal */ littlesLaw,
  /** @internal */ saturation,
  /** @internal */ wireCosts,
} from "../deprecated/experiments/saturation.ts";
export { /** @internal */ parseCsv } from "../deprecated/experiments/parse-csv.ts";
