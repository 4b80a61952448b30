export { byzantineGroup, someCorrect, explainInvalidGroup, type Group } from "./group.ts";
export { digestOf, signatures, unauthenticated, type Authentication, type Seal } from "./signatures.ts";
export {
  type Behaviour,
  type HonestStep,
  type FaultyStep,
  type Lies,
  onlyAbout,
  onlyInView,
  type Faulty,
  withFaulty,
  isFaultyState,
  type Letter,
  sayingAll,
} from "./behaviour.ts";
export {
  type Known,
  lying,
  equivocating,
  type Plan,
  colluding,
  silent,
  slow,
  paxosLies,
  voteLies,
  forging,
  inWrongRound,
  replaying,
} from "./lying.ts";
