export * from "./core.ts";
export * from "./properties.ts";
export * from "./sim.ts";

// Supported
export {
  compare,
  type Compared,
  type CompareOptions,
  type Conditions,
  type Fault,
  type ProtocolClass,
  type ProtocolName,
  type Quantity,
  type Row,
} from "../experiments/compare/index.ts";
