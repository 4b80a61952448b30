/** The scenes that the lessons' folded cells show. They are private to the lessons, and may change in any release. */

// Used by the course
export {
  brokenRuleRiddle,
  checkRetryRule,
  duellingProposers,
  forgottenPromise,
  forgottenVote,
  mondayGame,
  restartedProposerGame,
  reusedBallot,
  showLevel,
  slowDiskGame,
  tuesdayGame,
  valencyProof,
  writesOfOneBallot,
} from "../course/scenes/index.ts";
