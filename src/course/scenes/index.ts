/** What the folded cells of the core lessons show. Each scene displays its outputs, and returns what the lesson's tests read. */
export { forgottenPromise, forgottenVote, reusedBallot, writesOfOneBallot } from "./03-failures/figures.ts";
export { brokenRuleRiddle, restartedProposerGame, slowDiskGame } from "./03-failures/games.ts";
export { showLevel } from "./level.ts";
