import { nodes } from "../../protocols/core/index.ts";
import {
  acceptorRole,
  singleDecree,
  type Message,
  type SingleDecree,
} from "../../protocols/single-decree/index.ts";
import { ManualCluster } from "../../course/scenarios/index.ts";
import { quorums, type Choices } from "./kind.ts";
import { ballotOf } from "./paxos-run.ts";

/** A message as a paper shows it. Only *accept* and *accepted* have a value. */
export interface Shown {
  readonly kind: "prepare" | "promise" | "accept" | "accepted";
  readonly ballot: number;
  readonly value?: string;
}

/** The fields of stable storage that one write changes. */
export interface Written {
  readonly promise?: number;
  readonly vote?: { readonly ballot: number; readonly value: string };
  readonly ownBallot?: number;
}

export type Step =
  | ({ readonly action: "receives" | "sends" } & Shown)
  | ({ readonly action: "writes" } & Written);

export const stepCount = 12;

const self = 0;
/** The node to which `ballotOf` gives its ballots. */
const peer = ballotOf(1).node;
const acceptor = acceptorRole<string>();
const protocol = singleDecree<string>({ quorums, learners: [peer] });

/**
 * The steps of a node that replies as the course's acceptor does and also starts ballots, but writes at arbitrary times.
 * Ballots never fall and messages leave in order, so no request is refused, and no promise reports an unannounced vote.
 */
export function runCarelessNode(choices: Choices): readonly Step[] {
  const values = choices.shuffle(["A", "B", "C", "D", "E", "F"]);
  const outbox: Shown[] = [];
  let memory = acceptor.initial;
  let disk: Written = {};
  let ownBallot: number | undefined;
  // No request has ballot 1, so every promise has a lower ballot to refuse.
  let ballot = 1;

  const receive = (kind: "prepare" | "accept", isNewBallot: boolean): Step => {
    const isPrepared = memory.promised?.round === ballot && memory.accepted?.ballot.round !== ballot;
    if (kind === "prepare" || isNewBallot || !isPrepared) ballot += choices.integer(1, 2);
    const request = { ballot: ballotOf(ballot), value: values[ballot % values.length]! };
    const { state, effects } =
      kind === "prepare"
        ? acceptor.onPrepare(memory, peer, { kind, ...request })
        : acceptor.onAccept(memory, peer, { kind, ...request }, [peer]);
    memory = state;
    const shown = kind === "prepare" ? { ballot } : { ballot, value: request.value };
    for (const effect of effects)
      if (effect.kind === "send") outbox.push({ kind: effect.message.kind as Shown["kind"], ...shown });
    return { action: "receives", kind, ...shown };
  };
  const startBallot = (isWrittenFirst: boolean): Step => {
    ownBallot = ballot += choices.integer(1, 2);
    outbox.push({ kind: "prepare", ballot });
    return isWrittenFirst ? write({ ownBallot }) : send();
  };
  const send = (): Step => ({ action: "sends", ...outbox.shift()! });
  const write = (written: Written): Step => {
    disk = { ...disk, ...written };
    return { action: "writes", ...written };
  };
  const possibleWrites = (): readonly Written[] => {
    const { promised, accepted } = memory;
    const writes: Written[] = ownBallot === disk.ownBallot ? [] : [{ ownBallot: ownBallot! }];
    if (promised !== null && promised.round !== disk.promise) writes.push({ promise: promised.round });
    if (accepted !== null && accepted.ballot.round !== disk.vote?.ballot) {
      const vote = { ballot: accepted.ballot.round, value: accepted.value };
      // A vote above the stored promise would raise the question whether it stands in for that promise.
      writes.push(vote.ballot > (disk.promise ?? 0) ? { promise: vote.ballot, vote } : { vote });
    }
    return writes;
  };

  return nodes(stepCount).map(() => {
    choices.nextRound();
    const writes = possibleWrites();
    const starts = [
      () => receive("prepare", true),
      () => receive("accept", choices.chance(0.3)),
      () => startBallot(choices.chance(0.3)),
    ];
    const moves = [
      ...(outbox.length === 0 ? starts : [send, send]),
      ...writes.map((fields) => () => write(fields)),
    ];
    return choices.pick(moves)();
  });
}

/** Restarts the course's node from what these steps have written, and tries to make it contradict a message that they have sent. */
export function canContradictItself(steps: readonly Step[]): boolean {
  const restarted = new ManualCluster(protocol, 1);
  restarted.disks[self] = diskAfter(steps);
  restarted.restart(self);
  const reactionTo = (input: Parameters<typeof restarted.step>[1]): Message<string> => {
    const copy = restarted.copy();
    copy.step(self, input);
    return copy.inFlight[0]!.message;
  };
  const replyTo = (message: Message<string>) => reactionTo({ kind: "message", from: peer, message });

  return steps.some((step) => {
    if (step.action !== "sends") return false;
    if (step.kind === "prepare")
      return (
        reactionTo({ kind: "request", request: { kind: "propose", value: "Z" } }).ballot.round <= step.ballot
      );
    if (replyTo({ kind: "accept", ballot: ballotOf(step.ballot - 1), value: "Z" }).kind === "accepted")
      return true;
    if (step.kind === "promise") return false;
    const report = replyTo({ kind: "prepare", ballot: ballotOf(Number.MAX_SAFE_INTEGER) });
    return report.kind === "promise" && (report.accepted?.ballot.round ?? 0) < step.ballot;
  });
}

function diskAfter(steps: readonly Step[]): SingleDecree<string>["persisted"] {
  const disk: Written = {};
  for (const step of steps) if (step.action === "writes") Object.assign(disk, step);
  const { promise, vote, ownBallot } = disk;
  return {
    proposer: { highest: ownBallot === undefined ? null : { round: ownBallot, node: self } },
    acceptor: {
      promised: promise === undefined ? null : ballotOf(promise),
      accepted: vote === undefined ? null : { ballot: ballotOf(vote.ballot), value: vote.value },
    },
  };
}
