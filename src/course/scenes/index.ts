/** What the folded cells of the core lessons show. Each scene displays its outputs, and returns what the lesson's tests read. */
export { forgottenPromise, forgottenVote, reusedBallot, writesOfOneBallot } from "./03-failures/figures.ts";
export { brokenRuleRiddle, restartedProposerGame, slowDiskGame } from "./03-failures/games.ts";
export { duellingProposers } from "./04-duels/duel.ts";
export { mondayGame, tuesdayGame } from "./04-duels/games.ts";
export { checkRetryRule } from "./04-duels/retry-check.ts";
export { valencyProof } from "./04-duels/valency-proof.ts";
export { showLevel } from "./level.ts";
