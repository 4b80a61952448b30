import {
  milliseconds,
  nodes,
  unchanged,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type StepResult,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import { raft } from "../../../protocols/raft/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  checked,
  clientServer,
  isAwaited,
  renewed,
  type Call,
  type Caller,
  type ClientServer,
  type Front,
  type Leases,
  type Reply,
} from "../client-server/index.ts";
import { withCall } from "../shared.ts";

export type Message =
  | Call<PlanCommand>
  | Reply<Plan["tasks"]>
  /** A worker's heartbeat. */
  | { readonly kind: "alive" }
  /** The tasks assigned to a worker. */
  | { readonly kind: "tasks"; readonly tasks: readonly number[] };

export type Decision =
  /** A worker now runs exactly these tasks. */
  | { readonly kind: "runs"; readonly tasks: readonly number[] }
  /** The operator has received the managers' assignment of tasks to workers. */
  | { readonly kind: "listed"; readonly tasks: Plan["tasks"] };

export interface Worker {
  readonly kind: "worker";
  readonly tasks: readonly number[];
  /** The manager that the worker talks to; `isAnswered` says whether it replied to the latest heartbeat. */
  readonly manager: number;
  readonly isAnswered: boolean;
}

export interface Operator {
  readonly kind: "operator";
  readonly caller: Caller<PlanCommand>;
}

export interface Programs {
  readonly state: Worker | Operator;
  readonly message: Message;
  readonly request: PlanCommand;
  readonly persisted: never;
  readonly timer: "heartbeat" | "call";
  readonly decision: Decision;
}

/** The whole system. The leading manager tracks the workers' leases. */
export type Swarm = ClientServer<Plan, Leases, Programs>;

/** The managers' replicated state: the desired number of tasks, and the worker assigned to each. */
export interface Plan {
  readonly wanted: number;
  readonly tasks: Readonly<Record<number, NodeId>>;
}

export type PlanCommand =
  | { readonly kind: "scale"; readonly wanted: number }
  /** The leader has assigned tasks to workers. */
  | { readonly kind: "assign"; readonly tasks: Plan["tasks"] }
  /** A read that goes through the log. */
  | { readonly kind: "list" };

const plans: StateMachine<Plan, PlanCommand, Plan["tasks"]> = {
  name: "plan",
  initial: { wanted: 0, tasks: {} },
  apply(plan, command) {
    if (command.kind === "list") return { state: plan, result: plan.tasks };
    const { kind: _, ...update } = command;
    const next = { ...plan, ...update };
    return { state: next, result: next.tasks };
  },
};

/** Assigns each task without a live worker to the least loaded one. Other tasks stay where they are. */
export function assigned({ wanted, tasks }: Plan, alive: readonly NodeId[]): Plan["tasks"] {
  const next: Record<number, NodeId> = {};
  const load = (worker: NodeId): number => Object.values(next).filter((other) => other === worker).length;
  const numbers = Array.from({ length: wanted }, (_, task) => task);
  for (const task of numbers) {
    const worker = tasks[task];
    if (worker !== undefined && alive.includes(worker)) next[task] = worker;
  }
  for (const task of numbers) {
    const [leastLoaded] = alive.toSorted((a, b) => load(a) - load(b) || a - b);
    if (leastLoaded !== undefined) next[task] ??= leastLoaded;
  }
  return next;
}

/** The tasks of one worker. */
function tasksOf({ tasks }: Plan, worker: NodeId): readonly number[] {
  return Object.entries(tasks).flatMap(([task, other]) => (other === worker ? [Number(task)] : []));
}

/** The number of managers. The next node is the operator, and the rest are workers. */
export const managers = 3;

/** A worker that is silent for this long is considered down. */
const lease = milliseconds(200);

/** The leader receives the workers' heartbeats and assigns tasks (SwarmKit, *Task model*). */
const manager = (workers: readonly NodeId[]): Front<Leases, Plan, PlanCommand, Message, Decision> => ({
  initial: null,
  onMessage(leases, worker, message, server) {
    if (message.kind !== "alive" || !server.isLeader) return { front: leases };
    const tasks = tasksOf(server.service, worker);
    return {
      front: renewed(leases, worker, lease, server),
      send: [{ to: worker, message: { kind: "tasks", tasks } }],
    };
  },
  onChange: (leases) => ({ front: leases }),
  onTick(before, server) {
    const { leases, ended } = checked(before, workers, lease, server);
    if (!server.isLeader) return { front: leases };
    const alive = workers.filter((worker) => !ended.includes(worker));
    const tasks = assigned(server.service, alive);
    const hasChanged = JSON.stringify(tasks) !== JSON.stringify(server.service.tasks);
    return { front: leases, command: hasChanged ? { kind: "assign", tasks } : null };
  },
});

/** Docker's swarm mode: managers agree on an assignment by Raft, and workers run their part of it. */
export function swarm(count: number): Protocol<Swarm> {
  const workers = nodes(count).slice(managers + 1);
  const programs: Protocol<Programs> = {
    name: "Swarm",
    initial: (self) =>
      self === managers ? { kind: "operator", caller: callerAt(0) } : newWorker(self % managers),
    step: (state, input, { now }) =>
      state.kind === "worker" ? workerStep(state, input, managers) : operatorStep(state, input, now),
  };
  return clientServer({
    servers: managers,
    log: raft({ members: nodes(managers), service: plans }),
    front: manager(workers),
    tick: milliseconds(50),
    programs,
  });
}

function operatorStep(operator: Operator, input: Input<Programs>, now: Time): Transition<Programs> {
  const { caller } = operator;
  if (input.kind === "request") return withCall(operator, call(caller, input.request, now));
  if (input.kind === "timer") return withCall(operator, callAgain(caller, managers));
  if (input.kind !== "message" || input.message.kind !== "reply" || !isAwaited(caller, input.message))
    return unchanged(operator);
  const listed = decide({ kind: "listed", tasks: input.message.result });
  return withCall(operator, answered(caller), ...(caller.waiting?.kind === "list" ? [listed] : []));
}

const newWorker = (manager: number): Worker => ({
  kind: "worker",
  tasks: [],
  manager,
  isAnswered: true,
});

type Result = StepResult<Worker, Effect<Programs>>;

const heartbeatEvery = milliseconds(50);

/**
 * A worker runs its latest assignment. It takes no part in consensus, and carries on when no manager answers.
 */
function workerStep(worker: Worker, input: Input<Programs>, managers: number): Result {
  if (input.kind === "start") return heartbeat(worker);
  if (input.kind === "timer") {
    // A manager that did not reply may be down or may not be the leader, so try the next one.
    return heartbeat(worker.isAnswered ? worker : { ...worker, manager: (worker.manager + 1) % managers });
  }
  if (input.kind !== "message" || input.message.kind !== "tasks") return { state: worker, effects: [] };
  const { tasks } = input.message;
  const hasChanged = tasks.join() !== worker.tasks.join();
  return {
    state: { ...worker, tasks, isAnswered: true },
    effects: hasChanged ? [decide({ kind: "runs", tasks })] : [],
  };
}

function heartbeat(worker: Worker): Result {
  return {
    state: { ...worker, isAnswered: false },
    effects: [send(worker.manager, { kind: "alive" }), setTimer("heartbeat", heartbeatEvery)],
  };
}
