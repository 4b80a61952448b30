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
