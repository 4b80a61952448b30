import {
  milliseconds,
  seconds,
  type Effect,
  type NodeId,
  type Protocol,
  type Time,
} from "../../../protocols/core/index.ts";
import { reliableNetwork, type Network, type Run } from "../../../engine/sim/index.ts";
import { decide } from "../../scenarios/effects.ts";
import type { Scenario, SeededOptions } from "../../scenarios/index.ts";
import { scenario, sentIn } from "../../scenarios/scenario.ts";
import { submit, withSlowLinks } from "../../scenarios/schedule.ts";
import { answered, call, callAgain, callerAt, isAwaited, type Caller } from "../client-server/index.ts";
import {
  ask,
  ensemble,
  ping,
  serverOf,
  servers,
  watchOnce,
  type Clients,
  type WatchRules,
  type ZnodeCommand,
  type ZooKeeper,
} from "./node.ts";

export interface WatchingOptions extends SeededOptions {
  /** The times at which the operator changes the configuration. */
  readonly changes: readonly Time[];
  readonly rules: WatchRules;
}

export interface WatchingSummary {
  /** The final version. */
  readonly latest: number;
  /** For each client, the number of events that it received and the versions that it read. */
  readonly clients: readonly {
    readonly name: string;
    readonly events: number;
    readonly read: readonly (number | null)[];
  }[];
}

const names = ["server 0", "server 1", "server 2", "operator", "looks again", "looks once"];
const [operator, looksAgain, looksOnce] = [servers, servers + 1, servers + 2] as const;

/** The client that re-reads has a slow link, so several changes can happen between its reads. */
const network: Network = withSlowLinks(
  reliableNetwork,
  milliseconds(25),
  (from, to) => from === looksAgain || to === looksAgain,
);

/**
 * An operator changes a configuration several times. Two clients watch it, but only one re-reads it after an
 * event.
 */
export const watchedConfiguration: Scenario<
  WatchingOptions,
  ZooKeeper<Configuration>,
  WatchingSummary
> = scenario({
  name: "watched-configuration",
  title: "Two clients watch a configuration",
  defaults: {
    seed: 1,
    changes: [2_000, 2_020, 2_040, 2_500].map(milliseconds),
    rules: watchOnce,
  },
  story({ changes, rules }) {
    const clients = followers((client) => client === looksAgain);
    return {
      protocol: ensemble(clients, rules),
      nodes: names,
      network,
      schedule: [
        submit(operator, "create", seconds(1)),
        submit(looksAgain, "follow", milliseconds(1_500)),
        submit(looksOnce, "follow", milliseconds(1_500)),
        ...changes.map((at) => submit(operator, "change", at)),
      ],
      untilTime: seconds(3),
      summary: summarise,
    };
  },
});

function summarise({ states: [server], trace, decisions }: Run<ZooKeeper<Configuration>>): WatchingSummary {
  const tree = server !== null && "kind" in server! ? server.log.replica.service.tree : {};
  const clients = [looksAgain, looksOnce].map((client) => ({
    name: names[client]!,
    events: sentIn(trace).filter(({ to, message }) => to === client && message.kind === "event").length,
    read: decisions.flatMap(({ node, decision }) => (node === client ? [decision.version] : [])),
  }));
  return { latest: tree["/configuration"]?.version ?? 0, clients };
}

/** Clients that change a configuration, and clients that watch it. */
export interface Configuration extends Clients {
  readonly state: Caller<ZnodeCommand>;
  readonly request: "create" | "change" | "follow";
  readonly decision: Read;
}

/** The version of the configuration that a client has read. */
export interface Read {
  readonly version: number | null;
}

const path = "/configuration";

/** @param looksAgain - Whether a client re-reads after an event, which also sets its next watch. */
function followers(looksAgain: (client: NodeId) => boolean): Protocol<Configuration> {
  return {
    name: "ZooKeeper",
    initial: (self) => callerAt(serverOf(self)),
    step(state, input, { self, now }) {
      const watch = ask(self, { kind: "watch", path });
      const withEffects = (...effects: readonly Effect<Configuration>[]) => ({ state, effects });
      const fromCall = ({ caller, effects }: ReturnType<typeof call<ZnodeCommand>>) => ({
        state: caller,
        effects,
      });
      if (input.kind === "request") {
        if (input.request === "follow") return withEffects(watch);
        const create = { kind: "create", path, isSequential: false, owner: null } as const;
        return fromCall(call(state, input.request === "create" ? create : { kind: "set", path }, now));
      }
      if (input.kind === "timer" && input.timer === "call") return fromCall(callAgain(state, servers));
      if (input.kind !== "message") return withEffects(...ping());
      const { message } = input;
      if (message.kind === "version") return withEffects(decide({ version: message.version }));
      if (message.kind === "event") return looksAgain(self) ? withEffects(watch) : withEffects();
      return message.kind === "reply" && isAwaited(state, message)
        ? fromCall(answered(state))
        : withEffects();
    },
  };
}
