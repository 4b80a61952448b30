/**
 * Runs in which a faulty leader grows two branches from the genesis block. A certificate needs two correct votes besides the
 * leader's own, so Kurla votes on one branch, Dadar on the other, and Andheri has to vote on both.
 */
import * as fc from "fast-check";
import type { CertifiedChain, ChainChoices } from "../../../course/scenarios/index.ts";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";

/** The views of the certified blocks of one branch, oldest first. */
type Branch = readonly number[];

class Replica {
  /** The views of the locked block and of the last executed one. The genesis block has view 0. */
  locked = 0;
  executed = 0;

  /** Processes the certificate of the last block of a branch. */
  learn(module: ChainChoices, branch: Branch): void {
    const pending = branch.filter((view) => view > this.executed).slice(-3);
    const [b2, b1 = null, b0 = null] = pending.toReversed().map((view) => ({ view }));
    if (b2 === undefined) return;
    const chain: CertifiedChain = { b2, b1, b0 };
    const inChain = (view = 0): number => (pending.includes(view) ? view : 0);
    this.locked = Math.max(this.locked, inChain(module.locks(chain)?.view));
    this.executed = Math.max(this.executed, inChain(module.commits(chain)?.view));
  }

  /** Whether it votes for a new block at the end of a branch (`safeNode` in the paper). */
  accepts(branch: Branch): boolean {
    const includes = (view: number): boolean => view === 0 || branch.includes(view);
    return includes(this.executed) && (includes(this.locked) || (branch.at(-1) ?? 0) > this.locked);
  }
}

/** Enough views for two branches that each skip a view and still contain three consecutive views. */
const exhaustiveViews = 8;

const witnesses = ["Kurla", "Dadar"];

/** For each view from 1 on, the branch that the leader extends, or null if the view has no block. */
type Schedule = readonly (number | null)[];

function play(module: ChainChoices, schedule: Schedule, trial: Trial): void {
  const andheri = new Replica();
  const sides = witnesses.map((name) => ({ name, replica: new Replica(), branch: [] as Branch }));
  for (const [index, choice] of schedule.entries()) {
    if (choice === null || !andheri.accepts(sides[choice]!.branch)) continue;
    const side = sides[choice]!;
    const { name, replica, branch } = side;
    const lock = andheri.locked === 0 ? "no lock" : `locked on block ${andheri.locked}`;
    trial.note(
      () =>
        `The faulty leader proposes block ${index + 1} on top of ${branch.length === 0 ? "the genesis block" : `block ${branch.at(-1)}`}. ${name} and Andheri (${lock}) vote for it, and only ${name} sees its certificate.`,
    );
    // Andheri learns of a certificate one block later than the branch's other voter. Its calls repeat that voter's, so they are
    // left out of the feedback.
    trial.probe(() => andheri.learn(module, branch));
    side.branch = [...branch, index + 1];
    replica.learn(module, side.branch);
    if (replica.executed === 0) continue;
    const agrees = trial.invariant(
      "agreement",
      sides.some((one) => one.replica.executed === 0),
      () => ({
        sentence: `${sides.map((one) => `${one.name} executes block ${one.replica.executed} of the branch ${one.branch.join(", ")}`).join(", and ")}. The two branches conflict.`,
        expected: "correct replicas execute blocks of one branch only",
      }),
    );
    if (!agrees) return;
  }
  const { branch, replica } = sides[0]!;
  if (branch.length < exhaustiveViews || branch.length < schedule.length) return;
  trial.check("agreement", replica.executed > 0, () => ({
    sentence: `The leader builds a single chain of ${branch.length} blocks in consecutive views, and none of them is ever executed.`,
    expected: "some block is executed",
    why: "A replica that never executes anything is trivially safe, and of no use.",
  }));
}

/** Every way to divide the views between the branches, up to symmetry. */
const examples = Array.from({ length: 2 ** (exhaustiveViews - 1) }, (_, bits) =>
  Array.from(bits.toString(2).padStart(exhaustiveViews, "0"), Number),
);

export const forks = generated<ChainChoices, Schedule, null>({
  labels: () => null,
  examples,
  inputs: fc.array(fc.constantFrom(0, 1, 0, 1, null), { maxLength: 11, size: "max" }),
  count: 60,
  faults: { locks: "agreement", commits: "agreement" },
  play,
});
