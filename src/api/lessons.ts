/** The scenes that the lessons' folded cells show. They are private to the lessons, and may change in any release. */

// Used by the course
export {
  appliedSlots,
  brokenRuleRiddle,
  catchUpGame,
  checkRetryRule,
  duellingProposers,
  firstPayment,
  forgottenPromise,
  forgottenVote,
  healedLog,
  logAtElection,
  mondayGame,
  preparedLog,
  restartedProposerGame,
  reusedBallot,
  rivalOffices,
  showLevel,
  slotAfterTakeover,
  slowDiskGame,
  takeoverGame,
  testOwnLog,
  tuesdayGame,
  valencyProof,
  writesOfOneBallot,
} from "../course/scenes/index.ts";
