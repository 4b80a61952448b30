/** A duel of the library's Paxos, in which somebody else decides when each prepare and accept arrives. Replies arrive at once. */
import {
  compareBallots,
  majority,
  type Ballot,
  type Duration,
  type NodeId,
  type Time,
} from "../../protocols/core/index.ts";
import { singleDecree, type RetryPolicy, type SingleDecree } from "../../protocols/single-decree/index.ts";
import { World, type Envelope } from "./world.ts";

type V = SingleDecree<string>;

/** The two proposers, which are also the learners, and then the acceptors. */
export const names = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"];
export const proposers = [0, 1];
export const quorums = majority([2, 3, 4]);
/** The value that each proposer wants. */
export const values = ["drains", "pumps"];

export interface DuelRules {
  readonly retry: RetryPolicy;
  /** A message that has been held for this long arrives by itself. */
  readonly maxDelay?: Duration;
  /** The only proposer that may retry. */
  readonly leader?: NodeId;
}

/** A prepare or an accept, with one envelope for each acceptor. */
export interface Broadcast {
  readonly message: Extract<V["message"], { kind: "prepare" | "accept" }>;
  readonly envelopes: readonly Envelope<V>[];
  readonly sentAt: Time;
  readonly arrivedAt?: Time;
}

export interface DuelRun {
  readonly rules: DuelRules;
  readonly world: World<V>;
  readonly now: Time;
  /** In the order in which they were sent. */
  readonly broadcasts: readonly Broadcast[];
  /** At most one proposer backs off at a time, because the highest ballot is never refused. */
  readonly backoff: { readonly node: NodeId; readonly until: Time } | null;
}

/** Both proposers have just sent their first prepare. */
export function startDuel(rules: DuelRules): DuelRun {
  const protocol = singleDecree<string>({ quorums, learners: proposers, retry: rules.retry });
  return proposers.reduce<DuelRun>(
    (run, node) =>
      advanced(
        run,
        run.world.step(node, { kind: "request", request: { kind: "propose", value: values[node]! } }),
      ),
    { rules, world: World.of(protocol, names.length), now: 0, broadcasts: [], backoff: null },
  );
}

/** In the order of their ballots. */
export const inFlight = ({ broadcasts }: DuelRun): readonly Broadcast[] =>
  broadcasts
    .filter(({ arrivedAt }) => arrivedAt === undefined)
    .sort((a, b) => compareBallots(a.message.ballot, b.message.ballot));

export const chosenIn = ({
  world,
}: DuelRun): { readonly ballot: Ballot; readonly value: string } | undefined =>
  world.events.find((event) => event.kind === "decide")?.decision;

/** The first nack of each ballot that has been refused. */
export const refusalsIn = ({ world }: DuelRun): readonly Extract<V["message"], { kind: "nack" }>[] =>
  world.sent.flatMap(({ from, message }) =>
    message.kind === "nack" && from === quorums.acceptors[0] ? message : [],
  );

/** Delivers a broadcast and the replies to it. A proposer without a backoff retries in the same step. */
export function deliver(run: DuelRun, broadcast: Broadcast): DuelRun {
  const asked = run.world.deliver(broadcast.envelopes);
  const broadcasts = run.broadcasts.map((one) => (one === broadcast ? { ...one, arrivedAt: run.now } : one));
  const replies = asked.sent.slice(run.world.sent.length);
  const next = advanced({ ...run, world: asked, broadcasts }, asked.deliver(replies));
  return next.backoff?.until === next.now ? wait(next) : next;
}

/** Lets time pass until the backoff ends, or until a message may be held no longer. A proposer must be backing off. */
export function wait(run: DuelRun): DuelRun {
  const { node, until } = run.backoff!;
  const oldest = run.broadcasts.find(({ arrivedAt }) => arrivedAt === undefined)!;
  const deadline = oldest.sentAt + (run.rules.maxDelay ?? Infinity);
  if (deadline < until) return deliver({ ...run, now: deadline }, oldest);
  const world = run.world.step(node, { kind: "timer", timer: "retry" });
  return advanced({ ...run, now: until, backoff: null }, world);
}

/** Notes what a proposer has done in reaching this world: it has sent a broadcast, begun to back off, or neither. */
function advanced(run: DuelRun, world: World<V>): DuelRun {
  const { rules, now, broadcasts } = run;
  const envelopes = world.sent.slice(run.world.sent.length);
  const message = envelopes[0]?.message;
  // The timer that accompanies a prepare is ignored: no message is lost, so a proposer retries only after a nack.
  if (message?.kind === "prepare" || message?.kind === "accept")
    return { ...run, world, broadcasts: [...broadcasts, { message, envelopes, sentAt: now }] };
  const timer = world.events.slice(run.world.events.length).find((event) => event.kind === "set-timer");
  if (timer === undefined || (rules.leader ?? timer.node) !== timer.node) return { ...run, world };
  return { ...run, world, backoff: { node: timer.node, until: now + timer.after.min } };
}
