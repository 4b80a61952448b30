/**
 * A ring of nodes that monitor their neighbours, as in Azure Service Fabric. Read vocabulary.ts first (what
 * the arbitrators agree on), and then node.ts (failure detection, and how a lost replica is rebuilt).
 */
export { ringNames, oneAtWork, type RingDayOptions, type RingDay, ringDay } from "./scenario.ts";
export { ring } from "./node.ts";
export {
  type RingGroup,
  type Ring,
  type RingDecision,
  type LeavingReason,
  type RingNode,
  type Lease,
  type RingConfiguration,
  type Settings,
  type StepContext,
  type RingCommand,
  type RingService,
  ringService,
} from "./vocabulary.ts";
