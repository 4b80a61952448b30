import type {
  Duration,
  NodeId,
  Protocol,
  Time,
  ProtocolTypes,
  Waiting,
} from "../../../protocols/core/index.ts";

/**
 * The protocol that the servers run: Multi-Paxos, Raft or Zab, replicating a service. Each keeps a copy of
 * the service, knows whether it leads, accepts `Execute` requests and announces `Answered` decisions.
 */
export interface ReplicatedLog<S> extends ProtocolTypes {
  readonly state: {
    readonly replica: { readonly service: S };
    readonly role: { readonly kind: string };
    readonly waiting: Waiting;
  };
  readonly timer: string;
}

/** A client asks a server to execute a command. The server puts it into the log. */
export interface Call<C> {
  readonly kind: "call";
  readonly sequence: number;
  readonly command: C;
}

/** The result, once the command is committed and executed. */
export interface Reply<R> {
  readonly kind: "reply";
  readonly sequence: number;
  readonly result: R;
}

/**
 * A server's front end, which handles whatever bypasses the log: leases, watches and local reads. Its state
 * is volatile.
 *
 * `F` is that state, `S` the service's state, `C` its commands, `M` the messages, and `D` the server's
 * decisions.
 */
export interface Front<F, S, C, M, D = never> {
  readonly initial: F;
  /** Handles a client message other than a call. */
  onMessage(front: F, from: NodeId, message: M, server: ServerView<S>): FrontTurn<F, C, M, D>;
  /** Called after the server has applied a command that changed its copy of the service. */
  onChange(front: F, before: S, server: ServerView<S>): FrontTurn<F, C, M, D>;
  /** Called every {@link ClientServerOptions.tick}. */
  onTick(front: F, server: ServerView<S>): FrontTurn<F, C, M, D>;
}

/** What the front of a server can see. */
export interface ServerView<S> {
  readonly self: NodeId;
  /** Whether this server believes that it leads. */
  readonly isLeader: boolean;
  /** This server's copy of the service, which may be stale. */
  readonly service: S;
  readonly now: Time;
}

/** The result of one step of a {@link Front}: its new state, and what the server should do. */
export interface FrontTurn<F, C, M, D> {
  readonly front: F;
  readonly send?: readonly { readonly to: NodeId; readonly message: M }[];
  /**
   * A command from the server itself, such as expiring a session. It is submitted once and never retried, because a leader that
   * has since been deposed may have based it on outdated information.
   */
  readonly command?: C | null;
  readonly announce?: D;
}

export interface ClientServerOptions<S, C, F, P extends ProtocolTypes> {
  /** The number of servers. They are the first nodes, and all others run `programs`. */
  readonly servers: number;
  readonly log: Protocol<ReplicatedLog<S>>;
  readonly front: Front<F, S, C, P["message"], P["decision"]>;
  /** The time between two ticks of a server. */
  readonly tick: Duration;
  /** The protocol of the clients and any other machines. */
  readonly programs: Protocol<P>;
}

export interface ServerState<S, F> {
  readonly kind: "server";
  readonly log: ReplicatedLog<S>["state"];
  readonly front: F;
}

/**
 * The protocol types of the whole system. Traces also contain the log's own messages, whose types are omitted
 * because only the log reads them. The decisions are those of the programs and the fronts.
 */
export interface ClientServer<S, F, P extends ProtocolTypes> {
  readonly state: ServerState<S, F> | P["state"];
  readonly message: P["message"];
  readonly request: P["request"];
  readonly persisted: P["persisted"];
  readonly timer: string;
  readonly decision: P["decision"];
}
