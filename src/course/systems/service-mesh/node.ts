import {
  milliseconds,
  nodes,
  type Effect,
  type Input,
  type Protocol,
  type StateMachine,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { raft } from "../../../protocols/raft/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  clientServer,
  isAwaited,
  type Call,
  type Caller,
  type ClientServer,
  type Front,
  type Reply,
} from "../client-server/index.ts";
import { withCall } from "../shared.ts";

export type Message =
  | Call<Publish>
  | Reply<number>
  | Discover
  | ({ readonly kind: "configuration" } & Configuration)
  /** The server has nothing newer than the proxy's version. */
  | { readonly kind: "up to date" };

/**
 * A proxy's subscription, which states the version that the proxy uses. The proxy also sends it in reply to a configuration:
 * stating the new version is an ACK, whereas stating the old version and setting `rejected` is a NACK (Envoy documentation, *xDS
 * protocol*).
 */
export interface Discover {
  readonly kind: "discover";
  readonly version: number;
  readonly rejected: number | null;
}

export type Decision =
  /** A proxy has switched to another configuration. */
  | { readonly kind: "uses"; readonly version: number }
  /** A proxy has forwarded a call, or failed it for lack of a route. */
  | { readonly kind: "call"; readonly isServed: boolean };

export interface Proxy {
  readonly kind: "proxy";
  /** The last accepted configuration. It is held only in memory, so it is null after a restart. */
  readonly configuration: Configuration | null;
  readonly rejected: number | null;
  /**
   * The server that the proxy is connected to; `isAnswered` says whether it replied to the latest request.
   */
  readonly server: number;
  readonly isAnswered: boolean;
}

export interface Operator {
  readonly kind: "operator";
  readonly caller: Caller<Publish>;
}

/** The sidecar proxies of a service's instances, and an operator who publishes configurations. */
export interface Programs {
  readonly state: Proxy | Operator;
  readonly message: Message;
  readonly request: { readonly kind: "call" } | Publish;
  readonly persisted: never;
  readonly timer: "discover" | "call";
  readonly decision: Decision;
}

/** The whole system. Each server's front end keeps the list of its subscribers. */
export type ServiceMesh = ClientServer<Configuration, readonly number[], Programs>;

/** A configuration for all proxies. Version 0 means that none has been published. */
export interface Configuration {
  readonly version: number;
  /** The service that calls are routed to. An empty route makes the configuration invalid. */
  readonly route: string;
}

export interface Publish {
  readonly kind: "publish";
  readonly route: string;
}

/** The control plane's store, which holds the latest configuration. Publishing returns the new version. */
const configurations: StateMachine<Configuration, Publish, number> = {
  name: "configurations",
  initial: { version: 0, route: "" },
  apply({ version: last }, { route }) {
    const version = last + 1;
    return { state: { version, route }, result: version };
  },
};

/** The number of control plane servers. The next node is the operator, and the rest are proxies. */
export const servers = 3;

const front: Front<readonly number[], Configuration, Publish, Message> = {
  initial: [],
  onMessage(subscribers, proxy, message, { service }) {
    if (message.kind !== "discover") return { front: subscribers };
    const hasNewer = service.version > Math.max(message.version, message.rejected ?? 0);
    return {
      front: subscribers.includes(proxy) ? subscribers : [...subscribers, proxy],
      send: [
        { to: proxy, message: hasNewer ? { kind: "configuration", ...service } : { kind: "up to date" } },
      ],
    };
  },
  onChange: (subscribers, _, { service }) => ({
    front: subscribers,
    send: subscribers.map((to) => ({ to, message: { kind: "configuration", ...service } })),
  }),
  onTick: (subscribers) => ({ front: subscribers }),
};

/**
 * A control plane of three servers that agree on configurations by Raft. The proxies take no part in
 * consensus.
 */
export function serviceMesh(rules: ProxyRules): Protocol<ServiceMesh> {
  const programs: Protocol<Programs> = {
    name: "Service mesh",
    initial: (self) =>
      self === servers ? { kind: "operator", caller: callerAt(0) } : newProxy(self % servers),
    step(state, input, { now }) {
      if (state.kind === "proxy") return proxyStep(state, input, servers, rules);
      const { caller } = state;

      if (input.kind === "request" && input.request.kind === "publish")
        return withCall(state, call(caller, input.request, now));
      if (input.kind === "timer") return withCall(state, callAgain(caller, servers));
      const isReply =
        input.kind === "message" && input.message.kind === "reply" && isAwaited(caller, input.message);
      return isReply ? withCall(state, answered(caller)) : { state, effects: [] };
    },
  };
  return clientServer({
    servers,
    log: raft({ members: nodes(servers), service: configurations }),
    front,
    tick: milliseconds(100),
    programs,
  });
}

export interface ProxyRules {
  /** The configuration to use after being offered a new one. */
  readonly next: (current: Configuration | null, offered: Configuration) => Configuration | null;
}

/** Validates each configuration, and keeps the last good one if it is invalid. */
export const keepsLastGood: ProxyRules = {
  next: (current, offered) => (offered.route === "" ? current : offered),
};

const newProxy = (server: number): Proxy => ({
  kind: "proxy",
  configuration: null,
  rejected: null,
  server,
  isAnswered: true,
});

type Result = StepResult<Proxy, Effect<Programs>>;

const discoverEvery = milliseconds(100);

function proxyStep(proxy: Proxy, input: Input<Programs>, servers: number, rules: ProxyRules): Result {
  switch (input.kind) {
    case "start":
      return subscribe(proxy);
    case "timer":
      // A server that did not reply may be down, so try the next one.
      return subscribe(proxy.isAnswered ? proxy : { ...proxy, server: (proxy.server + 1) % servers });
    case "request": {
      const isServed = proxy.configuration !== null && proxy.configuration.route !== "";
      return { state: proxy, effects: [decide({ kind: "call", isServed })] };
    }
    case "message": {
      const { message } = input;
      const answeredProxy = { ...proxy, isAnswered: true };
      return message.kind === "configuration"
        ? receive(answeredProxy, message, rules)
        : { state: answeredProxy, effects: [] };
    }
  }
}

function subscribe(proxy: Proxy): Result {
  return {
    state: { ...proxy, isAnswered: false },
    effects: [discover(proxy), setTimer("discover", discoverEvery)],
  };
}

function receive(proxy: Proxy, { version, route }: Configuration, { next }: ProxyRules): Result {
  const { configuration: current } = proxy;
  if (version <= (current?.version ?? 0)) return { state: proxy, effects: [] };
  const configuration = next(current, { version, route });
  const isAccepted = configuration?.version === version;
  const state = { ...proxy, configuration, rejected: isAccepted ? null : version };
  const uses: Effect<Programs> = decide({ kind: "uses", version });
  return { state, effects: isAccepted ? [uses, discover(state)] : [discover(state)] };
}

function discover({ server, configuration, rejected }: Proxy): Effect<Programs> {
  const message: Discover = { kind: "discover", version: configuration?.version ?? 0, rejected };
  return send(server, message);
}
