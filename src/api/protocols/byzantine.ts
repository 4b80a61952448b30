// Supported
export {
  type Authentication,
  type Behaviour,
  byzantineGroup,
  type Faulty,
  type FaultyStep,
  type Group,
  type HonestStep,
  type Seal,
  withFaulty,
} from "../../protocols/byzantine/index.ts";

// Used by the course
export { digestOf } from "../../protocols/byzantine/index.ts";
