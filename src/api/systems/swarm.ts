// Used by the course
export { swarm, type Worker } from "../../course/systems/swarm/index.ts";

// Deprecated
export {
  /** @deprecated No longer used by the course. */ splitWorker,
  /** @deprecated No longer used by the course. */ splitWorkerBars,
  /** @deprecated No longer used by the course. */ splitWorkerMoments,
  /** @deprecated No longer used by the course. */ type SplitWorkerSummary,
  /** @deprecated No longer used by the course. */ type TaskSpan,
} from "../../course/deprecated/systems/split-worker.ts";
export {
  /** @deprecated Internal. */ assigned,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ managers,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type Operator,
  /** @deprecated Internal. */ type Plan,
  /** @deprecated Internal. */ type PlanCommand,
  /** @deprecated Internal. */ plans,
  /** @deprecated Internal. */ type Programs,
  /** @deprecated Internal. */ type Swarm,
  /** @deprecated Internal. */ tasksOf,
} from "../../course/systems/swarm/index.ts";
