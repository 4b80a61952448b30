/*
 * A ring of nodes that watch their neighbours, as in Azure Service Fabric. In the order in which to read it: vocabulary
 * (what the arbitrators agree on), node (who suspects whom, and how a new replica is built).
 */
export { ringNames, oneAtWork, type RingDayOptions, type RingDay, ringDay } from "./day.ts";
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
