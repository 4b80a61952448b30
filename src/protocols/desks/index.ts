/** The former names of `paxoslab/protocols/leaderless-log`. */
import { leaderlessLog } from "../leaderless-log/index.ts";
import type {
  BatchingInput,
  Configuration,
  Decision,
  LeaderlessLog,
  NodeState,
} from "../leaderless-log/index.ts";

/** @deprecated Use `leaderlessLog` of `paxoslab/protocols/leaderless-log`. */
export const desks = leaderlessLog;
/** @deprecated Use `LeaderlessLog`. */
export type Desks = LeaderlessLog;
/** @deprecated Use `BatchingInput`. */
export type Desk = BatchingInput;
/** @deprecated Use `Configuration`. */
export type DeskConfiguration = Configuration;
/** @deprecated Use `NodeState`. */
export type DeskState = NodeState;
/** @deprecated Use `Decision`. */
export type DeskDecision = Decision;
