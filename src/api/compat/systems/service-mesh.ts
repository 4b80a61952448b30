// Internal
export {
  /** @internal */ type Configuration,
  /** @internal */ configurations,
  /** @internal */ type ControlPlaneOutageOptions,
  /** @internal */ type ControlPlaneOutageSummary,
  /** @internal */ type Decision,
  /** @internal */ type Discover,
  /** @internal */ keepsLastGood,
  /** @internal */ type Message,
  /** @internal */ newProxy,
  /** @internal */ type Operator,
  /** @internal */ outageMoments,
  /** @internal */ type Programs,
  /** @internal */ type Proxy,
  /** @internal */ type ProxyRules,
  /** @internal */ proxyStep,
  /** @internal */ type Publish,
  /** @internal */ servers,
  /** @internal */ serviceMesh,
  /** @internal */ type ServiceMesh,
  /** @internal */ type VersionSpan,
} from "../../../course/systems/service-mesh/index.ts";
export {
  /** @internal */ brokenVersionScene,
  /** @internal */ outageBars,
} from "../../deprecated/systems/service-mesh.ts";
