/** Docker's swarm mode: managers that keep a plan on Raft, and workers that run what they were told last. */
export {
  type Message,
  type Decision,
  type Worker,
  type Operator,
  type Programs,
  type Swarm,
  type Plan,
  type PlanCommand,
  plans,
  assigned,
  tasksOf,
  managers,
  swarm,
} from "./node.ts";
