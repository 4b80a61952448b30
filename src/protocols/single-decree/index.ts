// Read the files in this order, alongside section 2 of Lamport's *Paxos Made Simple* (2001).
export type {
  Message,
  Propose,
  Prepare,
  Promise,
  AcceptedProposal,
  Accept,
  Accepted,
  Decision,
  Chosen,
  Nack,
  RoleTransition,
  RoleEffect,
} from "./messages.ts";
export { type AcceptorState, type AcceptorRole, type AcceptorTransition, acceptorRole } from "./acceptor.ts";
export {
  type ProposerState,
  type Phase,
  type DurableProposer,
  type ProposerRole,
  type ProposerContext,
  type ProposerTransition,
  proposerRole,
} from "./proposer.ts";
export { type LearnerState, type BallotVotes, type LearnerRole, learnerRole } from "./learner.ts";
export { singleDecree, propose } from "./node.ts";
export { type RetryPolicy, randomisedBackoff, fixedBackoff, doublingBackoff } from "./retry.ts";
export type { SingleDecree, NodeState, PersistentState, Configuration, Roles } from "./vocabulary.ts";
export { singleDecreePhrases } from "./phrases.ts";
export { singleDecreeSafety, voteIn, singleDecreeMonitoring } from "./observers.ts";
export { duelModel, type DuelBounds, type Timeouts } from "./duel-model.ts";
export {
  singleDecreeModel,
  type SingleDecreeBounds,
  oneAcceptorModel,
  separateRoles,
  type SeparateRoles,
} from "./model.ts";
export { singleDecreePicture } from "./picture.ts";
export { singleDecreeSheet } from "./sheet.ts";
