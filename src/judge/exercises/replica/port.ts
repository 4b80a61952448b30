import type { StateMachine } from "../../../protocols/core/index.ts";
import type { ReplicaState, ReplicaStep } from "../../../protocols/joined-log/index.ts";
import type { ClientCommand, Execution, Replica, Slot, Value } from "../../../protocols/multi-paxos/index.ts";
import type { Port } from "../../core/port.ts";

export interface ReplicaModule {
  readonly initial: (service: StateMachine) => ReplicaState;
  readonly execute: (replica: Replica, value: Value, machine: StateMachine) => Execution;
  readonly onChosen: (state: ReplicaState, slot: Slot, value: Value, machine: StateMachine) => ReplicaStep;
  readonly onAsked: (state: ReplicaState, request: ClientCommand) => ReplicaStep;
}

/** Both services return their previous state as the result. */
export const services = {
  /** Its state shows which commands were executed, and in which order. */
  journal: {
    name: "journal",
    initial: [],
    apply: (old, command) => ({ state: [...(old as readonly unknown[]), command], result: old }),
  },
  /** Its commands, states and results can be any value, including falsy ones. */
  register: {
    name: "register",
    initial: "unset",
    apply: (old, command) => ({ state: command, result: old }),
  },
} as const satisfies Record<string, StateMachine>;

export type ServiceName = keyof typeof services;

/** The services as the printed calls declare them. */
export const serviceSources: Readonly<Record<ServiceName, string>> = {
  journal: `const journalService = { name: "journal", initial: [] as unknown[], apply: (old: unknown[], command: unknown) => ({ state: [...old, command], result: old }) };`,
  register: `const registerService = { name: "register", initial: "unset" as unknown, apply: (old: unknown, command: unknown) => ({ state: command, result: old }) };`,
};

/** The only part of a solution's state that the contract makes public. */
export interface OwnState {
  readonly replica: Replica;
}

export interface OwnStep {
  readonly state: OwnState;
  readonly answers: ReplicaStep["answers"];
}

export interface ReplicaCalls {
  initial(service: ServiceName): OwnState;
  execute(replica: Replica, value: Value, service: ServiceName): Execution;
  onChosen(state: OwnState, slot: Slot, value: Value, service: ServiceName): OwnStep;
  onAsked(state: OwnState, request: ClientCommand): OwnStep;
}

export const port: Port<ReplicaModule, ReplicaCalls> = {
  file: "replica.ts",
  exports: ["initial", "execute", "onChosen", "onAsked"],
  calls: {
    // The sandbox also calls `initial` without arguments, to create any classes that the solution declares inside it.
    initial: ({ initial }, service?: ServiceName) => initial(services[service ?? "journal"]),
    execute: ({ execute }, replica, value, service) => execute(replica, value, services[service]),
    onChosen: ({ onChosen }, state, slot, value, service) =>
      onChosen(state as ReplicaState, slot, value, services[service]),
    onAsked: ({ onAsked }, state, request) => onAsked(state as ReplicaState, request),
  },
  state: "`state`",
  provides: {
    "paxoslab/protocols/multi-paxos": ["blank", "commandsIn", "noOp"],
  },
};
