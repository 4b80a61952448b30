/** The scenes that the lessons' folded cells show. They are private to the lessons, and may change in any release. */

// Used by the course
export {
  brokenRuleRiddle,
  forgottenPromise,
  forgottenVote,
  restartedProposerGame,
  reusedBallot,
  showLevel,
  slowDiskGame,
  writesOfOneBallot,
} from "../course/scenes/index.ts";
