export { byzantineGroup, explainInvalidGroup, type Group } from "./group.ts";
export { digestOf, signatures, unauthenticated, type Authentication, type Seal } from "./signatures.ts";
export {
  type Behaviour,
  type HonestStep,
  type FaultyStep,
  type Faulty,
  withFaulty,
  isFaultyState,
  type Envelope,
  sayingAll,
} from "./behaviour.ts";
