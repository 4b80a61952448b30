/**
 * A service mesh: a control plane replicated by Raft, and proxies that keep using the last configuration they
 * received.
 */
export {
  type Message,
  type Discover,
  type Decision,
  type Proxy,
  type Operator,
  type Programs,
  type ServiceMesh,
  type Configuration,
  type Publish,
  configurations,
  servers,
  serviceMesh,
  type ProxyRules,
  keepsLastGood,
  newProxy,
  proxyStep,
} from "./node.ts";
export {
  type ControlPlaneOutageOptions,
  type ControlPlaneOutageSummary,
  type VersionSpan,
  outageMoments,
  controlPlaneOutage,
} from "./outage.ts";
