import { milliseconds, nodes, seconds, type NodeId, type Time } from "../../../protocols/core/index.ts";
import type { Run, Scheduled } from "../../../engine/sim/index.ts";
import type { Scenario, SeededOptions } from "../../scenarios/index.ts";
import { scenario } from "../../scenarios/scenario.ts";
import { outage, submit } from "../../scenarios/schedule.ts";
import { spansOf } from "../shared.ts";
import { keepsLastGood, servers, serviceMesh, type ProxyRules, type ServiceMesh } from "./node.ts";

export interface ControlPlaneOutageOptions extends SeededOptions {
  /** Whether the control plane crashes. The third configuration is published only if it does. */
  readonly crashes: boolean;
  readonly proxies: ProxyRules;
}

export interface ControlPlaneOutageSummary {
  /** The periods in which each proxy used each version. */
  readonly versions: readonly VersionSpan[];
  /** The outcomes of the calls that reached each proxy while it was up. */
  readonly calls: readonly { readonly proxy: string; readonly served: number; readonly failed: number }[];
}

export interface VersionSpan {
  readonly proxy: string;
  /** 0 means that the proxy had no configuration. */
  readonly version: number;
  readonly from: Time;
  readonly until: Time;
}

const names = ["control 0", "control 1", "control 2", "operator", "Bandra", "Kurla", "Andheri", "Dadar"];
const operator = servers;
const proxies = nodes(names.length).slice(operator + 1);
const kurla = names.indexOf("Kurla");

const publish = (at: Time, route: string) => submit(operator, { kind: "publish", route }, at);

/** The scenario's timeline, in virtual time. */
export const outageMoments = {
  /** A valid configuration is published, followed at `broken` by an invalid one. */
  first: seconds(1),
  broken: milliseconds(1_500),
  /** All servers of the control plane crash. */
  outage: seconds(2),
  /** The proxy in Kurla crashes and restarts. */
  crash: milliseconds(2_400),
  restart: milliseconds(2_500),
  /** The operator publishes another configuration. */
  third: milliseconds(2_700),
  /** The control plane restarts. */
  back: milliseconds(3_500),
  end: milliseconds(4_500),
} as const;

/**
 * Proxies receive a valid configuration and then an invalid one. The control plane goes down, and one proxy
 * restarts meanwhile.
 */
export const controlPlaneOutage: Scenario<ControlPlaneOutageOptions, ServiceMesh, ControlPlaneOutageSummary> =
  scenario({
    name: "control-plane-outage",
    title: "The control plane of a service mesh goes down",
    defaults: { seed: 1, crashes: true, proxies: keepsLastGood },
    story({ crashes, proxies: rules }) {
      const moments = outageMoments;
      const down = nodes(servers).flatMap((node) => outage(node, moments.outage, moments.back));
      return {
        protocol: serviceMesh(rules),
        nodes: names,
        schedule: [
          publish(moments.first, "drains v1"),
          publish(moments.broken, ""),
          ...(crashes ? [publish(moments.third, "drains v2"), ...down] : []),
          ...outage(kurla, moments.crash, moments.restart),
          ...calls(milliseconds(1_200), moments.end),
        ],
        untilTime: moments.end,
        summary: (run) => ({
          versions: proxies.flatMap((proxy) => versionsOf(proxy, run)),
          calls: proxies.map((proxy) => callsAt(proxy, run)),
        }),
      };
    },
  });

/** A call every 20 ms at each proxy. */
function calls(from: Time, until: Time): readonly Scheduled<ServiceMesh>[] {
  const every = milliseconds(20);
  const count = Math.floor((until - from) / every);
  return proxies.flatMap((node) =>
    Array.from({ length: count }, (_, index) => submit(node, { kind: "call" }, from + index * every)),
  );
}

function versionsOf(node: NodeId, run: Run<ServiceMesh>): readonly VersionSpan[] {
  const spans = spansOf(node, run, (event) => {
    if (event.kind === "start") return [0];
    return event.kind === "decide" && event.decision.kind === "uses" ? [event.decision.version] : null;
  });
  return spans.map(({ item, from, until }) => ({ proxy: names[node]!, version: item, from, until }));
}

function callsAt(proxy: NodeId, { decisions }: Run<ServiceMesh>) {
  const results = decisions.flatMap(({ node, decision }) =>
    node === proxy && decision.kind === "call" ? [decision.isServed] : [],
  );
  const served = results.filter(Boolean).length;
  return { proxy: names[proxy]!, served, failed: results.length - served };
}
