// Used by the course
export {
  brokenVersionScene,
  controlPlaneOutage,
  outageBars,
  servers,
} from "../../course/systems/service-mesh/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Configuration,
  /** @deprecated Internal. */ configurations,
  /** @deprecated Internal. */ type ControlPlaneOutageOptions,
  /** @deprecated Internal. */ type ControlPlaneOutageSummary,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ type Discover,
  /** @deprecated Internal. */ keepsLastGood,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ newProxy,
  /** @deprecated Internal. */ type Operator,
  /** @deprecated Internal. */ outageMoments,
  /** @deprecated Internal. */ type Programs,
  /** @deprecated Internal. */ type Proxy,
  /** @deprecated Internal. */ type ProxyRules,
  /** @deprecated Internal. */ proxyStep,
  /** @deprecated Internal. */ type Publish,
  /** @deprecated Internal. */ serviceMesh,
  /** @deprecated Internal. */ type ServiceMesh,
  /** @deprecated Internal. */ type VersionSpan,
} from "../../course/systems/service-mesh/index.ts";
