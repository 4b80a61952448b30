import type { ProtocolTypes, Random, Transition } from "../../../protocols/core/index.ts";
import type { Stimulus } from "../schedule.ts";
import type { Message } from "../world.ts";
import { changeOf, mix, shapeOf, writesIn } from "./fingerprints.ts";
import type { BranchingRun } from "./run.ts";

const sampling = {
  /** A message is sampled with `minChance`, plus `heededWeight` times the share of its sort that receivers have heeded. */
  minChance: 0.03,
  heededWeight: 5,
  /** The maximum size of a sample. */
  triesInMove: 12,
  triesInProbe: 24,
};

/**
 * Picks old messages to deliver. Any message that was ever sent may arrive again, but a correct server ignores nearly all of them,
 * so this class tries several and prefers the one whose effect it has picked least often.
 */
export class OldMessages {
  readonly #random: Random;
  readonly #picks = new Map<number, number>();
  /** For each sort of message, how often one has been tried, and how often it has changed its receiver's state. */
  readonly #record = new Map<number, { tried: number; heeded: number }>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** @param candidates is sampled, unless it is short. Returns null if no message that was tried has any effect. */
  pick(run: BranchingRun, candidates: readonly Message[]): { sent: Message; effect: number } | null {
    const random = this.#random;
    let [chosen, total] = [null as ReturnType<OldMessages["pick"]>, 0];
    for (const { sent, transition, change } of this.#try(run, candidates, sampling.triesInMove)) {
      if (transition === null) return { sent, effect: 0 };
      const effect = effectOf(run, sent, transition, change);
      if (effect === 0) continue;
      const weight = 1 / (1 + (this.#picks.get(effect) ?? 0));
      total += weight;
      if (random.unit() * total < weight) chosen = { sent, effect };
    }
    if (chosen !== null) this.#picks.set(chosen.effect, (this.#picks.get(chosen.effect) ?? 0) + 1);
    return chosen;
  }

  /** The messages that a leader would take note of without writing to disk, which it would do if one of them deposed it. */
  *noted(run: BranchingRun, candidates: readonly Message[]): Generator<Message> {
    for (const { sent, transition, change } of this.#try(run, candidates, sampling.triesInProbe)) {
      const effects = transition?.effects ?? [];
      const replies = effects.some((effect) => effect.kind === "send" && effect.to >= run.servers.length);
      if (change !== 0 && (replies || effects.every(({ kind }) => kind !== "persist"))) yield sent;
    }
  }

  /** The messages that would make their receivers erase a confirmed write from their disks. */
  *erasing(run: BranchingRun, candidates: readonly Message[]): Generator<Message> {
    for (const { sent, transition } of this.#try(run, candidates, sampling.triesInProbe))
      if (transition !== null && (erasedBy(run, sent, transition) & run.confirmed) !== 0) yield sent;
  }

  /** Looks ahead at up to `tries` messages. */
  *#try(run: BranchingRun, candidates: readonly Message[], tries: number) {
    for (const { sent, record } of this.#sample(run, candidates, tries)) {
      const transition = run.lookAhead(sent.to, { kind: "message", from: sent.node, message: sent.message });
      const change =
        transition === null ? 0 : changeOf(run.world.cluster.host(sent.to).state, transition.state);
      record.tried++;
      if (change !== 0) record.heeded++;
      yield { sent, transition, change };
    }
  }

  /** Prefers the sorts of message that receivers have heeded before, since trying one costs a step. */
  #sample(run: BranchingRun, candidates: readonly Message[], tries: number) {
    const random = this.#random;
    const sample = [];
    const first = Math.floor(random.unit() * candidates.length);
    for (let at = 0; at < candidates.length; at++) {
      const sent = candidates[(first + at) % candidates.length]!;
      const sort = 2 * labelOf(sent.message) + Number(sent.at < run.outlooks[sent.to]!.since);
      let record = this.#record.get(sort);
      if (record === undefined) this.#record.set(sort, (record = { tried: 1, heeded: 1 }));
      const chance = sampling.minChance + (sampling.heededWeight * record.heeded) / record.tried;
      if (random.unit() < chance) sample.push({ sent, record });
    }
    return sample.length <= tries ? sample : random.shuffle(sample).slice(0, tries);
  }
}

/** Classifies what a message does to its receiver. It is 0 if the state stays the same and nothing is sent. */
function effectOf(
  run: BranchingRun,
  sent: Message,
  transition: Transition<ProtocolTypes>,
  change: number,
): number {
  let sends = 0;
  for (const effect of transition.effects) if (effect.kind === "send") sends |= 1 << labelOf(effect.message);
  if (change === 0 && sends === 0) return 0;
  const dropped = erasedBy(run, sent, transition);
  const harm = dropped === 0 ? 0 : (dropped & run.confirmed) === 0 ? 1 : 2;
  const isStale = sent.at < run.outlooks[sent.to]!.since;
  return mix(mix(mix(change, sends), labelOf(sent.message)), 2 * harm + Number(isStale));
}

/** The writes that a step would remove from its server's disk. */
function erasedBy(
  { outlooks }: BranchingRun,
  { to }: Message,
  { effects }: Transition<ProtocolTypes>,
): number {
  const write = effects.findLast((effect) => effect.kind === "persist");
  return write === undefined ? 0 : outlooks[to]!.holds & ~writesIn(write.value);
}

/** Most protocols give their messages a `kind`. Without one, effects are told apart less finely. */
const labelOf = (message: unknown): number => shapeOf((message as { kind?: unknown } | null)?.kind);

/** The stimulus that delivers exactly this message, which is in flight or has been delivered before. */
export function deliveryOf({ world }: BranchingRun, sent: Message): Stimulus {
  const isDuplicate = !world.held.includes(sent);
  const from = sent.node < world.servers ? sent.node : undefined;
  const others = isDuplicate ? world.delivered : world.held;
  const skip = others
    .slice(others.lastIndexOf(sent) + 1)
    .filter(({ node, to }) => to === sent.to && (from === undefined || node === from)).length;
  return {
    kind: "late",
    ...(from !== undefined && { from }),
    count: 1,
    skip,
    ...(isDuplicate && { isDuplicate }),
  };
}
