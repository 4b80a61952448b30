/** What the folded cells of the core lessons show. Each scene displays its outputs, and returns what the lesson's tests read. */
export { partitionedCouncil, repairedVote, secondVote, singleVote } from "./01-bmc-meeting/chambers.ts";
export { openingGame } from "./01-bmc-meeting/games.ts";
export { firstTwoBallots, thirdBallot } from "./01-bmc-meeting/sheets.ts";
export { fourthBallot, safetyProof, scatteredVotes } from "./02-single-decree/ballot-sheets.ts";
export {
  cloudburstAfter,
  cloudburstWithRoles,
  cloudburstWithRule,
  loadOwnRoles,
} from "./02-single-decree/cloudburst.ts";
export { paxosWithoutFailures, threeMoments } from "./02-single-decree/fault-free.ts";
export { witnessGame } from "./02-single-decree/games.ts";
export { forgottenPromise, forgottenVote, reusedBallot, writesOfOneBallot } from "./03-failures/figures.ts";
export { brokenRuleRiddle, restartedProposerGame, slowDiskGame } from "./03-failures/games.ts";
export { duellingProposers } from "./04-duels/duel.ts";
export { mondayGame, tuesdayGame } from "./04-duels/games.ts";
export { checkRetryRule } from "./04-duels/retry-check.ts";
export { valencyProof } from "./04-duels/valency-proof.ts";
export {
  appliedSlots,
  firstPayment,
  healedLog,
  logAtElection,
  preparedLog,
  slotAfterTakeover,
} from "./05-multi-paxos/figures.ts";
export { catchUpGame, takeoverGame } from "./05-multi-paxos/games.ts";
export { testOwnLog } from "./05-multi-paxos/own-log.ts";
export { rivalOffices } from "./05-multi-paxos/rival-offices.ts";
export {
  classicAndFastRound,
  collision,
  mixedRound,
  mostVotesRecovery,
  reportedVotes,
  threeQuorums,
} from "./08-fast-paxos/figures.ts";
export { recoveryGame, secondValueGame } from "./08-fast-paxos/games.ts";
export { pbftSheets, viewChangeAndPhases } from "./09-byzantine/figures.ts";
export { bribedAcceptorGame } from "./09-byzantine/games.ts";
export { checkViewChange } from "./09-byzantine/view-change-check.ts";
export { showLevel } from "./level.ts";
