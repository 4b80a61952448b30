import type {
  NodeId,
  Property,
  Protocol,
  ProtocolTypes,
  StepInvariant,
  SystemState,
} from "../../protocols/core/index.ts";
import type { AnySpecification } from "../../protocols/properties/index.ts";
import type { Referee } from "../sim/index.ts";

/** The servers and clients that a schedule is run against, and what is checked. */
export interface System {
  /** The names of the servers, followed by those of the clients. */
  readonly names: readonly string[];
  /**
   * The code of all nodes, in which clients behave like those of `withClients`.
   *
   * @param serverFor the server to which the schedule wants a client's next attempt to go. Clients may ignore it.
   * @param isTrusted whether the servers' code may run without any checks.
   */
  protocol(serverFor: (client: NodeId) => NodeId, isTrusted?: boolean): Protocol<ProtocolTypes>;
  /**
   * Creates the workload of one run.
   *
   * @param valueOf the value for the nth write, in place of the workload's own. A workload with fixed values ignores it.
   */
  workload(valueOf?: (nth: number) => string): Workload;
  /** The calls of the clients must be linearizable with respect to this specification. */
  readonly specification?: AnySpecification;
  readonly properties?: readonly Property<ProtocolTypes>[];
  readonly stepInvariants?: readonly StepInvariant<ProtocolTypes>[];
  /** Returns the name of an invariant that a state violates, if any. Only the branching search asks, and only between rounds. */
  readonly brokenInvariant?: (state: SystemState<ProtocolTypes>) => string | undefined;
  /** Creates a filter that keeps one run within the bounds of a model. */
  readonly referee?: () => ModelReferee;
  /** Whether a server may crash, between steps or within one. By default it may. */
  readonly mayCrash?: (node: NodeId, isWithinStep: boolean) => boolean;
  /** Keeps `context.now` at 0, as the model checker does. */
  readonly hasFrozenClocks?: boolean;
}

/** Turns the name of an operation into a client's next operation. Returns undefined if the client has none left. */
export type Workload = (name: string, client: NodeId) => unknown;

/** What a run may still do under the bounds of a model. */
export type Allowance = Pick<SystemState<ProtocolTypes>, "requestsLeft" | "faultsLeft" | "awaited">;

export interface ModelReferee extends Referee<ProtocolTypes> {
  /** It is replaced and never modified, so assigning an earlier one takes the referee back. */
  allowance: Allowance;
}
