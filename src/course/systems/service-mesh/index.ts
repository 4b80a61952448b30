/** The configuration of a service mesh: a control plane on Raft, and proxies that do as they were last told. */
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
  outageBars,
  brokenVersionScene,
} from "./outage.ts";
