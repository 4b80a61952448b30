/** Consul: a service catalogue replicated by Raft, with gossip for membership and failure detection. */
export { deadInstanceMoments, deadInstance, deadInstanceBars } from "./dead-instance.ts";
export { machines, consul, type HealthRules, untilFailed, isNews, type Consul } from "./node.ts";
