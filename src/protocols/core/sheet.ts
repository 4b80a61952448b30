/** What a protocol declares so that its runs can be drawn as a vote sheet. */
import type { Ballot } from "./ballot.ts";
import type { NodeId, NodeSet } from "./nodes.ts";

/** A protocol may number its ballots with plain numbers. */
export type SheetBallot = Ballot | number;

/** What a message means for one ballot. */
export type SheetAct = { readonly ballot: SheetBallot } & (
  | { readonly kind: "ask" }
  | {
      readonly kind: "promise";
      readonly last: { readonly ballot: SheetBallot; readonly value: unknown } | null;
      /** The message only doubles as a promise, so it begins no ballot and closes no box. */
      readonly isImplied?: true;
    }
  /** Without a value, it lets each voter choose one, as in a fast round. */
  | { readonly kind: "propose"; readonly value?: unknown }
  | { readonly kind: "vote"; readonly value: unknown }
);

/** What a message means for a log, which has a sheet for each slot. */
export type LogAct = { readonly ballot: SheetBallot } & (
  | { readonly kind: "ask"; readonly first: number }
  | {
      readonly kind: "promise";
      readonly votes: readonly {
        readonly slot: number;
        readonly ballot: SheetBallot;
        readonly value: unknown;
      }[];
      /** The first slot on which it reports, if that is later than the one that was asked for. */
      readonly first?: number;
    }
  | { readonly kind: "propose"; readonly slot: number; readonly value: unknown }
  /** Without a value, it is a vote for what its sender was last asked to accept there. */
  | { readonly kind: "vote"; readonly slot: number; readonly value?: unknown }
  /** The leader of the ballot says that all slots below the index are chosen. */
  | { readonly kind: "announce"; readonly commitIndex: number }
);

export interface LogSheetLens<Message, Decision> extends Pick<SheetLens<Message>, "voters" | "isChosenBy"> {
  readonly read: (message: Message) => readonly LogAct[];
  readonly applied: (decision: Decision) => { readonly slot: number; readonly value: unknown } | undefined;
  /** Whether a leader promises its own ballot, and votes for its own proposals, without a message. */
  readonly isOwnReplySilent?: boolean;
  /** Whether a message proposes other voters, which a sheet cannot show. */
  readonly changesMembers?: (message: Message) => boolean;
}

/** An event of a run that the simulator has not recorded, such as one on a board. */
export type LoggedEvent = { readonly node: NodeId } & (
  | { readonly kind: "send"; readonly message: unknown }
  | { readonly kind: "deliver"; readonly from: NodeId; readonly message: unknown }
  | { readonly kind: "decide"; readonly decision: unknown }
  | { readonly kind: "crash" | "start" }
);

export interface PbftVote {
  readonly view: number;
  readonly value: string;
}

/** A signed view-change message. */
export interface PbftReport {
  readonly view: number;
  readonly signer: NodeId;
  readonly certificate: PbftVote | null;
}

/** The messages of PBFT for one sequence number. */
export type PbftAct =
  | ({ readonly kind: "prePrepare"; readonly reports: readonly PbftReport[] } & PbftVote)
  | ({ readonly kind: "prepare" } & PbftVote)
  | ({ readonly kind: "commit" } & PbftVote)
  | ({ readonly kind: "viewChange" } & PbftReport);

/** Every node is a replica, and they take turns as the primary. */
export interface PbftSheetLens<Message> {
  readonly quorum: number;
  readonly read: (message: Message) => PbftAct | undefined;
  /** If the nodes start in the middle of a run, what had happened until then. */
  readonly earlier?: readonly LoggedEvent[];
}

export interface SheetLens<Message> {
  readonly voters: readonly NodeId[];
  readonly read: (message: Message) => readonly SheetAct[];
  readonly isChosenBy: (voters: NodeSet, ballot: SheetBallot) => boolean;
  /** Whether voters may vote for different values in this ballot. */
  readonly isFast?: (ballot: SheetBallot) => boolean;
  /** An empty label leaves a ballot with only the name of its proposer. */
  readonly label?: (ballot: SheetBallot) => string;
  /**
   * Which empty boxes a voter may no longer vote in. In Paxos, which is the default, they are those to the left of a promise or
   * a vote. If votes are final, they are the rest of the row.
   */
  readonly closes?: "left" | "row" | "nothing";
  /** In a meeting, a promise is called an answer, and a ballot is signed once its proposer has counted enough votes. */
  readonly isMeeting?: boolean;
}
