/**
 * The questions that the judge asks a project. This module runs beside the solution, which can tamper with it.
 *
 * States and messages cross as JSON text, because an interpreter without a JIT compiler parses it much faster than it copies
 * objects, and because a solution's state may be larger than an ordinary answer.
 */
import { failedStep, SizeGuard, stepLimits } from "../../../engine/check/index.ts";
import { ContractError, type Schedule } from "../../../engine/rounds/index.ts";
import {
  sizeOf,
  unchanged,
  type Chooser,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import {
  projects,
  systemsOf,
  type Project,
  type SearchProgress,
  type SearchResult,
  type ServerFactory,
} from "../../../tools/projects/index.ts";
import type { Json } from "../../core/plain-data.ts";
import { onceFor, type Meter, type Port } from "../../core/port.ts";
import { Misbehaviour, placeOf } from "../../core/subject.ts";

export interface ProjectModule {
  readonly server: ServerFactory;
}

export type Cluster = Pick<Schedule, "servers" | "clients" | "snapshotEvery">;

export interface StepArguments {
  readonly state: unknown;
  readonly input: Input<ProtocolTypes>;
  readonly self: NodeId;
  readonly now: Time;
  /** For each call of `choose` in this step, the index of the option that it returns. */
  readonly choices: readonly number[];
}

export type CallResult =
  /** `{ value }` as JSON, so that the value may be undefined. */
  | { readonly json: string }
  /** The code broke the contract of a protocol. */
  | { readonly problem: string }
  /** The step needs one more choice, among this many options. */
  | { readonly options: number };

export type SearchSlice =
  | { readonly share: number }
  | { readonly schedule: Json; readonly coverage: readonly string[] };

export interface ProjectCalls {
  initial(cluster: Cluster, self: NodeId): CallResult;
  /** @param json the {@link StepArguments}. */
  step(cluster: Cluster, json: string): CallResult;
  /** Starts the search that is described, or with null continues the latest one, and runs it for a fraction of a second. */
  search(start: SearchStart | null): SearchSlice;
}

export interface SearchStart {
  readonly stage: number;
  readonly seed: number;
  readonly effort: number;
  /** Searches a server that never answers instead of the solution, to test that the search still reports failures. */
  readonly isControl: boolean;
}

export const projectNamed = (slug: string): Project => projects.find((project) => project.slug === slug)!;

export function projectPort(slug: string): Port<ProjectModule, ProjectCalls> {
  const project = projectNamed(slug);
  const file = `${slug}.ts`;
  const sessionOf = onceFor(({ server }: ProjectModule) => new Session(project, server, file));
  return {
    file,
    exports: ["server"],
    provides: {},
    state: "the state that `step` returns",
    calls: {
      initial: (module, cluster, self) => sessionOf(module).initial(cluster, self),
      step: (module, cluster, json) =>
        sessionOf(module).step(cluster, frozen(JSON.parse(json) as StepArguments)),
      search: (module, start) => sessionOf(module).search(start),
    },
    metered,
  };
}

function metered({ server }: ProjectModule, meter: Meter): ProjectModule {
  return {
    server(options) {
      const protocol = meter("`server`", () => server(options));
      // The engine explains what is wrong with anything that is not a protocol.
      if (typeof protocol?.initial !== "function" || typeof protocol.step !== "function") return protocol;
      return {
        name: protocol.name,
        initial: (self) => meter("`initial`", () => protocol.initial(self)),
        // The judge repeats a step by its arguments alone, so no twin of a class may remember the earlier ones.
        step: (state, input, { self, now, choose }) =>
          meter("`step`", () => protocol.step(state, input, { self, now, choose })),
      };
    },
  };
}

/** A slice of a search ends after this many steps of servers, or this many runs. */
const slice = { steps: 10_000, runs: 200 };

const deafServer: ServerFactory = () => ({ name: "deaf", initial: () => null, step: unchanged });

/** Answers the questions about one loaded solution. */
class Session {
  readonly #project: Project;
  readonly #server: ServerFactory;
  readonly #file: string;
  readonly #systemFor: ReturnType<typeof systemsOf>;
  #search: Generator<SearchProgress, SearchResult> | null = null;
  #steps = 0;

  constructor(project: Project, server: ServerFactory, file: string) {
    this.#project = project;
    this.#server = server;
    this.#file = file;
    this.#systemFor = systemsOf(project.service, server);
  }

  initial(cluster: Cluster, self: NodeId): CallResult {
    return this.#call(cluster, (protocol) => protocol.initial(self));
  }

  step(cluster: Cluster, { state, input, self, now, choices }: StepArguments): CallResult {
    const offered: number[] = [];
    const choose: Chooser = (options) => options[choices[offered.push(options.length) - 1] ?? 0]!;
    const result = this.#call(cluster, (protocol) =>
      withFewerWrites(protocol.step(state, input, { self, now, choose })),
    );
    const options = offered[choices.length];
    if (options !== undefined) return { options };
    if (!("json" in result) || result.json.length <= stepLimits.bytes) return result;
    // The guard limits each part of the result, but they all have to cross to the judge together.
    const problem = new SizeGuard().tooLarge("its state, together with its effects,", state);
    return { problem: `${failedStep(self, input, cluster.servers)}: ${problem}` };
  }

  search(start: SearchStart | null): SearchSlice {
    if (start !== null) {
      const { stage, seed, effort, isControl } = start;
      const options = { seed, effort };
      this.#search = this.#project.stages[stage]!.search(isControl ? deafServer : this.#server, options);
      this.#steps = 0;
    }
    for (let runs = 1; ; runs++) {
      const next = this.#search!.next();
      if (next.done === true) return { schedule: next.value.schedule as Json, coverage: next.value.coverage };
      const { steps, budget } = next.value;
      if (steps - this.#steps < slice.steps && runs < slice.runs) continue;
      this.#steps = steps;
      return { share: Math.min(1, steps / Math.max(budget, 1)) };
    }
  }

  /** Calls the solution behind the same guard as in the search, so that both reject the same mistakes in the same words. */
  #call(cluster: Cluster, call: (protocol: Protocol<ProtocolTypes>) => unknown): CallResult {
    const protocol = this.#systemFor({ version: 1, ...cluster, seed: 0, rounds: [] }).protocol(() => 0);
    try {
      return { json: JSON.stringify({ value: call(protocol) }) };
    } catch (error) {
      if (!(error instanceof ContractError)) throw error;
      const { message, cause } = error;
      // The meter has stopped the code, which did not throw by itself.
      if (cause instanceof Misbehaviour)
        return { problem: message.replace(/(?:^server\(.*\)|\S+) threw Misbehaviour: .*/, cause.message) };
      return { problem: message + placeOf(cause, this.#file) };
    }
  }
}

/**
 * A new leader may write its whole log once for each entry, which is too much to cross the border. Its last write then takes the
 * place of all of them. That cannot harm a correct server, because a crash after it looks like lost messages and a later crash.
 */
function withFewerWrites(transition: Transition<ProtocolTypes>): Transition<ProtocolTypes> {
  const writes = transition.effects.filter(({ kind }) => kind === "persist");
  if (writes.length < 10 || sizeOf(writes, new WeakMap()) < stepLimits.bytes / 2) return transition;
  const others = transition.effects.filter(({ kind }) => kind !== "persist");
  return { ...transition, effects: [writes.at(-1)!, ...others] };
}

function frozen<T>(data: T): T {
  if (typeof data !== "object" || data === null) return data;
  for (const item of Object.values(data)) if (typeof item === "object") frozen(item);
  return Object.freeze(data);
}
