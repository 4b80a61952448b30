import { createRandom, type Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import type { Schedule } from "../schedule.ts";
import type { System } from "../system.ts";
import { Archive } from "./archive.ts";
import { mix } from "./fingerprints.ts";
import { LeaderProbes } from "./leader-probes.ts";
import { Mover } from "./moves.ts";
import { byDisks, byWrites } from "./novelty.ts";
import { OldMessages } from "./old-messages.ts";
import { BranchingRun } from "./run.ts";
import { ValueProbes } from "./value-probes.ts";

/**
 * A branch ends once its run has more rounds than `maxRounds`. It makes one of the numbers of `moves` from a saved situation, and
 * `afterEffect` is the share of branches that continue where an old message has just had an effect.
 */
const settings = {
  onDemand: { maxRounds: 24, moves: [1, 2, 3], afterEffect: 0.1 },
  withLeaders: { maxRounds: 40, moves: [0, 1, 2, 3], afterEffect: 0.3 },
};

/** Takes the run back to a saved situation. */
type Checkpoint = () => void;

/**
 * Saves every situation that looks new, and continues from there. A bug that needs several rare events in a row then costs the sum
 * of their waiting times instead of their product.
 */
export class BranchingSearch {
  branches = 0;
  /** The branches in which some call was answered. If there are none, the search is blind to this design. */
  answered = 0;
  readonly #run: BranchingRun;
  readonly #profile: Profile;
  readonly #random: Random;
  readonly #oldMessages: OldMessages;
  /** Probes follow the writes of clients, so a model has none. */
  readonly #probes: ValueProbes | LeaderProbes | null;
  /** Situations by how they look, by what an old message has just done, and those in which a single value is already chosen. */
  readonly #archives: Readonly<Record<"looks" | "effects" | "decided", Archive<Checkpoint>>>;
  #restart: Checkpoint | null = null;

  /**
   * @param empty a schedule without rounds, which gives the size of the cluster and the seed.
   * @param profile the operations and faults. Its sizes of clusters and numbers of terms play no part.
   */
  constructor(system: System, empty: Schedule, profile: Profile) {
    const random = createRandom(empty.seed, "branches");
    this.#run = new BranchingRun(system, empty, profile);
    this.#profile = profile;
    this.#random = random;
    this.#oldMessages = new OldMessages(random);
    const Probes = this.#run.isOnDemand ? ValueProbes : LeaderProbes;
    this.#probes = this.#run.isModel ? null : new Probes(this.#run, profile, random, this.#oldMessages);
    this.#archives = {
      looks: new Archive(random),
      effects: new Archive(random),
      decided: new Archive(random),
    };
  }

  /** The steps of servers so far, including those that only looked ahead. A branch counts as one more, even if nothing happens. */
  get steps(): number {
    return this.#run.world.steps + this.branches;
  }

  /** Plays one branch, and returns its schedule if it seems to have failed. That is an accusation, which a replay has to confirm. */
  next(): Schedule | null {
    const run = this.#run;
    this.branches++;
    try {
      this.#branch();
    } catch {
      // The servers run without a guard here. The replay has one, and explains the error.
      return run.schedule;
    }
    if (run.answers > 0) this.answered++;
    run.world.checkHistory();
    return run.world.hasFailed ? run.schedule : null;
  }

  #branch(): void {
    const [run, random, probes] = [this.#run, this.#random, this.#probes];
    if (this.#restart === null) {
      run.start();
      this.#restart = run.checkpoint();
    }
    const { looks, effects, decided } = this.#archives;
    const { maxRounds, moves, afterEffect } = run.isOnDemand ? settings.onDemand : settings.withLeaders;
    const byLooks = !decided.isEmpty && random.chance(0.2) ? decided : looks;
    const archive = random.chance(afterEffect) ? effects : byLooks;
    const isFresh = archive.isEmpty || random.chance(0.1);
    (isFresh ? this.#restart : archive.pick())();
    const mover = new Mover(run, this.#profile, random, this.#oldMessages);
    for (let left = random.pick(isFresh ? [6, 9, 12] : moves); left > 0; left--) {
      const heeded = mover.move();
      if (run.world.hasFailed) return;
      run.observe();
      if (run.rounds.length > maxRounds) break;
      if (probes instanceof ValueProbes) probes.challenge();
      if (run.world.hasFailed || run.isSettled) return;
      this.#save(heeded);
      if (probes instanceof LeaderProbes && probes.exposed !== undefined && random.chance(0.5)) break;
    }
    if (probes instanceof ValueProbes) probes.mislead();
    else probes?.end();
  }

  /** @param heeded the effects of the old messages that have just arrived. */
  #save(heeded: readonly number[]): void {
    const [run, { looks, effects, decided }] = [this.#run, this.#archives];
    let saved: Checkpoint | undefined;
    const save = (): Checkpoint => (saved ??= run.checkpoint());
    const place = run.isOnDemand || run.isModel ? byDisks(run) : byWrites(run);
    const isDecided = run.isOnDemand && run.confirmed !== 0;
    (isDecided ? decided : looks).offer(place, run.rounds.length, save);
    if (isDecided) return;
    for (const effect of heeded)
      effects.offer({ shelf: effect, slot: mix(effect, place.shelf) }, run.rounds.length, save);
  }
}
