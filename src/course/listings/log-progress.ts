/** Checks that a safe log cannot get stuck: after any of many random beginnings, undisturbed nodes must apply new commands. */
import { createRandom, formatData, nodes, type NodeId, type Random } from "../../protocols/core/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import { command, commandInWords, LogRehearsal, timeout, type LogHabits } from "./log-runs.ts";
import { wardNames, type ScriptedRun } from "./subject.ts";

const beginnings = 150;

/** An edit may make two nodes answer each other forever. */
const maxDeliveries = 500;

/** How the nodes go on. It returns what it has done, in words that follow "In the end". */
export interface Ending {
  readonly hasCrashes: boolean;
  readonly play: (
    run: LogRehearsal,
    live: readonly NodeId[],
    payments: readonly unknown[],
    random: Random,
    canLoseOne: boolean,
  ) => string;
  /** What a pass has shown. */
  readonly outcome: string;
}

/** The short beginnings come first, so that the run which is shown is short. */
export function stuckLog(
  habits: LogHabits,
  ending: Ending,
  modelOf: ScriptedRun["modelOf"],
): ScriptedRun | string {
  const payments = [10, 20, 30].map(habits.pay);
  const pairs = [0, 1, 2].map((down) => nodes(3).filter((node) => node !== down));
  const canLoseOne = pairs.every((pair) => habits.isChosenBy(3, pair)) && habits.promisesFor(3, 1) <= 2;
  for (let seed = 0; seed < beginnings; seed++) {
    const [run, random] = [new LogRehearsal(habits.Class, 3), createRandom(seed, "progress")];
    begin(run, Math.floor(seed / 4), habits, ending.hasCrashes, random);
    const live = canLoseOne && seed % 2 === 1 ? random.pick(pairs) : nodes(3);
    const done = ending.play(run, live, payments, random, canLoseOne);
    const node = live.find((one) => payments.some((value) => !run.hasApplied(one, value)));
    if (node === undefined) continue;
    const names = wardNames(3);
    const down = names.filter((_, one) => !live.includes(one));
    const lacking = formatData(commandInWords(payments.find((value) => !run.hasApplied(node, value))));
    const name = `In the end ${done}${down.length > 0 ? `, with only ${formatList(down)} down` : ""}, but ${names[node]} never applies ${lacking}.`;
    return { name, script: run.script, modelOf };
  }
  return `Tried ${formatCount(beginnings, "random beginning")} with three nodes: ${ending.outcome}${canLoseOne ? "" : ", but only if no node is down"}.`;
}

function begin(
  run: LogRehearsal,
  steps: number,
  { pay }: LogHabits,
  hasCrashes: boolean,
  random: Random,
): void {
  let leader = 0;
  if (steps > 0) run.elect(leader, nodes(3));
  for (let step = 0; step < steps; step++) {
    const chance = random.unit();
    if (hasCrashes && chance < 0.05) run.restart(random.integer(0, 2));
    else if (chance < 0.12) run.request((leader = random.integer(0, 2)), timeout);
    else if (chance < 0.3 || run.inFlight.length === 0) run.request(leader, command(pay(step + 100)));
    else deliverOne(run, run.inFlight, random);
  }
  run.lose();
}

function deliverOne(run: LogRehearsal, among: LogRehearsal["inFlight"], random: Random): void {
  const chosen = random.pick(among);
  run.deliver((envelope) => envelope === chosen);
}

function deliverShuffled(
  run: LogRehearsal,
  isDelivered: (envelope: LogRehearsal["inFlight"][number]) => boolean,
  random: Random,
): void {
  for (let count = 0; count < maxDeliveries && run.inFlight.some(isDelivered); count++)
    deliverOne(run, run.inFlight.filter(isDelivered), random);
}

/** For a program without timers. Its candidate is not told of higher ballots, so it may have to try several times. */
export const underNewLeader: Ending = {
  hasCrashes: false,
  outcome:
    "under a new leader, overlapping commands are applied, and a follower that has missed an accept catches up",
  play(run, live, payments, random, canLoseOne) {
    const [leader, follower] = random.shuffle(live) as [NodeId, NodeId];
    for (let tries = 0, since = Infinity; tries < 10; tries++) {
      if (run.sentOf("promise", since).length >= live.length) break;
      since = run.sent.length;
      run.elect(leader, live);
    }
    const since = run.sent.length;
    for (const value of payments) run.request(leader, command(value));
    const missed =
      canLoseOne && live.length === 3 && run.sentOf("accept", since).find(({ to }) => to === follower);
    deliverShuffled(run, (envelope) => envelope !== missed && live.includes(envelope.to), random);
    const names = wardNames(3);
    return `${names[leader]} takes over and gets three commands${missed ? `, of which ${names[follower]} misses one accept` : ""}`;
  },
};

/** For a program with timers, which has to elect its own leader, and to repeat what is lost. */
export const leftAlone: Ending = {
  hasCrashes: true,
  outcome:
    "the timers alone bring a leader and get new commands applied, although the first attempts at both are lost",
  play(run, live, payments, random) {
    const settle = (): void => deliverShuffled(run, ({ to }) => live.includes(to), random);
    const candidates = new Set<NodeId>();
    for (let round = 0, isFirst = true; round < 36; round++) {
      const open = payments.filter((value) => !live.every((node) => run.hasApplied(node, value)));
      if (open.length === 0) break;
      const since = run.sent.length;
      // A client retries at every node, but not at every heartbeat.
      if (round % 6 === 0)
        for (const node of live) for (const value of open) run.request(node, command(value));
      if (isFirst && run.sentOf("accept", since).length > 0) {
        run.lose();
        isFirst = false;
      }
      settle();
      run.awaitTimer(live);
      const [prepare] = run.sentOf("prepare", since);
      if (prepare !== undefined && !candidates.has(prepare.from)) run.lose();
      if (prepare !== undefined) candidates.add(prepare.from);
      settle();
    }
    return "the timers run, three clients keep retrying, and only the first prepares and accepts are lost";
  },
};
