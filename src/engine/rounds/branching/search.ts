import { createRandom, type Random } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import type { Schedule } from "../schedule.ts";
import type { System } from "../system.ts";
import { Archive } from "./archive.ts";
import { mix } from "./fingerprints.ts";
import { beforeLongerBallot } from "./high-ballots.ts";
import { modeOf, type Mode } from "./modes.ts";
import { Mover } from "./moves.ts";
import { OldMessages } from "./old-messages.ts";
import type { Probes } from "./probes.ts";
import { BranchingRun } from "./run.ts";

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
  readonly #mode: Mode;
  readonly #probes: Probes | null;
  /** Situations by how they look, by what an old message has just done, and those in which a single value is already chosen. */
  readonly #archives: Readonly<Record<"looks" | "effects" | "decided", Archive<Checkpoint>>>;
  readonly #ballots: number;
  /** Where a fresh branch begins, and the rounds that lead there. */
  #starts: readonly Checkpoint[] = [];
  #prelude = 0;

  /**
   * @param empty a schedule without rounds, which gives the size of the cluster and the seed.
   * @param profile the operations and faults. Its sizes of clusters and numbers of terms play no part.
   * @param ballots how many ballots may pass before the branches begin, as in {@link beforeLongerBallot}.
   */
  constructor(system: System, empty: Schedule, profile: Profile, ballots = 0) {
    const random = createRandom(empty.seed, "branches");
    const mode = modeOf(empty, profile);
    this.#mode = mode;
    this.#ballots = ballots;
    this.#run = new BranchingRun(system, empty, profile, mode);
    this.#profile = profile;
    this.#random = random;
    this.#oldMessages = new OldMessages(random);
    this.#probes = mode.Probes && new mode.Probes(this.#run, profile, random, this.#oldMessages);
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
    if (this.#starts.length === 0) this.#start();
    const { looks, effects, decided } = this.#archives;
    const { branch } = this.#mode.tuning;
    const byLooks = !decided.isEmpty && random.chance(branch.afterDecision) ? decided : looks;
    const archive = random.chance(branch.afterEffect) ? effects : byLooks;
    const isFresh = archive.isEmpty || random.chance(branch.fromStart);
    (isFresh ? this.#starts[this.branches % this.#starts.length]! : archive.pick())();
    const mover = new Mover(run, this.#profile, random, this.#oldMessages, this.#mode);
    for (let left = random.pick(isFresh ? branch.movesFromStart : branch.moves); left > 0; left--) {
      const heeded = mover.move();
      if (run.world.hasFailed) return;
      run.observe();
      if (this.#length > branch.maxRounds) break;
      probes?.afterMove();
      if (run.world.hasFailed || this.#isSettled) return;
      this.#save(heeded);
      if (probes?.endsEarly() === true) break;
    }
    probes?.end();
  }

  #start(): void {
    const run = this.#run;
    run.start();
    this.#starts = [run.checkpoint()];
    const later = this.#ballots > 0 ? beforeLongerBallot(run, this.#ballots) : [];
    if (later.length > 0) [this.#starts, this.#prelude] = [later, run.rounds.length];
  }

  get #length(): number {
    return this.#run.rounds.length - this.#prelude;
  }

  /** Whether a single value has been chosen and is on every disk, so that hardly anything can go wrong any more. */
  get #isSettled(): boolean {
    if (!this.#mode.isDecided(this.#run)) return false;
    const { outlooks, confirmed } = this.#run;
    return outlooks.every(({ holds }) => holds === confirmed);
  }

  /** @param heeded the effects of the old messages that have just arrived. */
  #save(heeded: readonly number[]): void {
    const [run, { looks, effects, decided }] = [this.#run, this.#archives];
    let saved: Checkpoint | undefined;
    const save = (): Checkpoint => (saved ??= run.checkpoint());
    const place = this.#mode.novelty(run);
    const isDecided = this.#mode.isDecided(run);
    (isDecided ? decided : looks).offer(place, this.#length, save);
    if (isDecided) return;
    for (const effect of heeded)
      effects.offer({ shelf: effect, slot: mix(effect, place.shelf) }, this.#length, save);
  }
}
