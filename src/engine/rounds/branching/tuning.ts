// The numbers that steer branches and moves. A list is drawn from uniformly, so a value that appears twice is twice as likely.
import { scheduleLimits } from "../parse.ts";

export const allHops = scheduleLimits.hops;

/** One of the values in a share of the branches, and 0 in the others. */
export interface Occasional {
  readonly share: number;
  readonly values: readonly number[];
}

const never: Occasional = { share: 0, values: [] };
const sometimes = (share: number, values: readonly number[]): Occasional => ({ share, values });

export type Tuning = typeof withLeaders & {
  /** The relative frequencies of the moves that assume the two phases of Paxos. */
  readonly duels?: { readonly overtake: Occasional; readonly stall: Occasional };
};

/** For servers that elect a leader by themselves. */
export const withLeaders = {
  branch: {
    /** A branch makes no further move once its run has more rounds than this. */
    maxRounds: 40,
    /** The chances that a branch begins at the start, or else where an old message has had an effect, or else after a decision. */
    fromStart: 0.1,
    afterEffect: 0.3,
    /** It has no effect in a mode whose `isDecided` is always false. */
    afterDecision: 0,
    /** The number of moves from the start, and from a saved situation. */
    movesFromStart: [6, 9, 12],
    moves: [0, 1, 2, 3],
  },
  /** The relative frequencies of the moves, which each branch draws once. */
  weights: {
    elect: [1, 2, 3],
    call: [2, 3, 5],
    timer: sometimes(0.6, [0.5, 1.5]),
    late: sometimes(0.8, [1, 3]),
    resume: sometimes(0.5, [0.5, 1.5]),
    reboot: sometimes(0.4, [0.5, 1.5]),
    jumble: sometimes(0.25, [2, 6]),
  },
  /** Probabilities that each branch draws once. */
  habits: {
    /** A round is played again with a crash within a step. */
    tear: sometimes(0.4, [0.3, 0.7]),
    /** A conversation is broken off. */
    partial: [0.15, 0.4, 0.6],
    /** A server's messages to itself are delayed. */
    holdOwn: sometimes(0.6, [0.4, 0.8]),
    /** The share of branches in which old messages follow a conversation that is broken off or reaches no majority. */
    echoes: 0.8,
    /** All voters hear a conversation, or else the largest minority does. Otherwise a bare majority hears it. */
    everyone: [0, 0.15],
    minority: [0, 0.15, 0.4],
    /** A waiting client repeats its call, although another client could make a new one. */
    retry: [0, 0.2],
    /** A move makes a burst of calls instead of one. */
    burst: sometimes(0.15, [0.4]),
  },
  /** Probabilities that are the same in every branch. */
  chances: {
    /** A conversation that was broken off continues, and if so, with a single peer. */
    resume: 0.5,
    resumeWithOnePeer: 0.5,
    /** Another voter makes up for a server whose messages to itself are delayed. */
    replaceOwnVote: 0.7,
    /** A node that is not a voter hears a conversation. */
    bystanderHears: 0.9,
    /** A late message is picked only among those to the leader. */
    lateToLeader: 0.4,
    /** A new call has `flushes` set, so that it does not wait in a batch. */
    flush: 0.8,
    /** A reboot strikes within the group of the latest round. */
    rebootRecent: 0.7,
    /** The shares of calls and timeouts among the steps of a jumble. The other steps deliver a message. */
    jumbleCall: 0.15,
    jumbleTimer: 0.1,
  },
  /** How far messages travel. */
  hops: {
    /** Before an election or another conversation is broken off, and after it continues. */
    partialElection: [0, 1, 1, 1, 1, 2, 2],
    partial: [0, 1, 1, 1, 2, 2, 3],
    resumed: [1, 1, 2, allHops],
    /** After an old message that follows a conversation, and after one that is a move by itself. */
    echo: [0, 1, allHops, allHops],
    late: [0, 1, allHops],
    /** After each call of a burst. */
    burst: [0, allHops, allHops],
  },
  burstCalls: { min: 2, max: 8 },
  /** The length of a jumble, and how many of the newest messages in flight each of its steps chooses from. */
  jumble: { steps: [4, 8, 16], window: 12 },
};

/** For servers that compete only once they are called. */
export const onDemand: Tuning = {
  ...withLeaders,
  branch: { ...withLeaders.branch, maxRounds: 24, afterEffect: 0.1, afterDecision: 0.2, moves: [1, 2, 3] },
  weights: { ...withLeaders.weights, call: [1, 2], timer: never, jumble: never },
  habits: { ...withLeaders.habits, partial: [0.5, 0.9], everyone: [0, 0.2, 0.4], burst: never },
  // Two hops complete the first phase of a ballot.
  hops: { ...withLeaders.hops, partial: [0, 1, 2, 2, 2, 2, 3, 3] },
};

/** For a service that chooses a single value. */
export const withDuels: Tuning = {
  ...onDemand,
  duels: { overtake: sometimes(0.35, [1, 3]), stall: sometimes(0.35, [3, 10]) },
};

/** How far messages travel when a rival overtakes a proposer. After an election, 0 and 2 leave the responses to a phase in flight. */
export const duelHops = { overtaken: [0, 0, 2], rival: [0, 0, 2, allHops], responses: [1, allHops, allHops] };
