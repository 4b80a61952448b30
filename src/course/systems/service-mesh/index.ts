/**
 * A service mesh: a control plane replicated by Raft, and proxies that keep using the last configuration they
 * received.
 */
export { type ProxyRules } from "./node.ts";
export { outageMoments, controlPlaneOutage } from "./outage.ts";
