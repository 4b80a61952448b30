// Internal
export {
  /** @internal */ assigned,
  /** @internal */ type Decision,
  /** @internal */ managers,
  /** @internal */ type Message,
  /** @internal */ type Operator,
  /** @internal */ type Plan,
  /** @internal */ type PlanCommand,
  /** @internal */ plans,
  /** @internal */ type Programs,
  /** @internal */ splitWorkerMoments,
  /** @internal */ type SplitWorkerSummary,
  /** @internal */ swarm,
  /** @internal */ type Swarm,
  /** @internal */ tasksOf,
  /** @internal */ type TaskSpan,
  /** @internal */ type Worker,
} from "../../../course/systems/swarm/index.ts";
