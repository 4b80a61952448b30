import { sameData } from "../../protocols/core/index.ts";
import { pluralise, shellArgument } from "../../text/index.ts";
import { catalogue } from "../catalogue/index.ts";
import { SweepError } from "./experiment.ts";
import { keyOf, type Seeds } from "./plan.ts";
import { assemble, type Heading, type Sweep } from "./sweep.ts";

/** A sweep or shard with the file name by which error messages refer to it. */
export interface NamedSweep {
  readonly name: string;
  readonly sweep: Sweep;
}

/**
 * Merges all shards of a sweep, in any order, into the result that an unsharded run would give. It also merges complete
 * sweeps with consecutive seed ranges.
 *
 * @throws SweepError if a part is missing, duplicated or incomplete, or comes from a different sweep or code version.
 */
export function mergeShards(parts: readonly NamedSweep[]): Sweep {
  const [first] = parts;
  if (first === undefined) throw new SweepError("There is nothing to merge. Pass the files of all shards.");
  const areWhole = parts.length > 1 && parts.every(({ sweep }) => sweep.shard === null);
  requireSameCode(parts);
  for (const part of parts) {
    requireSameSweep(first, part, areWhole);
    if (!areWhole && part.sweep.shard === null)
      throw new SweepError(`${part.name} is a complete sweep, not a shard. Leave it out.`);
    requireComplete(part);
  }
  if (!areWhole) requireEachShardOnce(parts);
  requireEachRunOnce(parts);
  const { experiment, question, parameters, measures, plot, code } = first.sweep;
  const seeds = areWhole ? joinedSeeds(parts) : first.sweep.seeds;
  return assemble(
    { experiment, question, parameters, measures, seeds, plot, code },
    null,
    parts.flatMap(({ sweep }) => sweep.runs),
  );
}

function joinedSeeds(sweeps: readonly NamedSweep[]): Seeds {
  const inOrder = sweeps.toSorted((a, b) => a.sweep.seeds.first - b.sweep.seeds.first);
  for (const [index, { name, sweep }] of inOrder.entries()) {
    const before = inOrder[index - 1];
    if (before === undefined) continue;
    const next = before.sweep.seeds.first + before.sweep.seeds.count;
    if (sweep.seeds.first === next) continue;
    throw new SweepError(
      `Between ${before.name} and ${name}, the seeds ${next} to ${sweep.seeds.first - 1} are missing. Run them with ` +
        `--first-seed ${next} --seeds ${sweep.seeds.first - next}.`,
    );
  }
  const count = inOrder.reduce((sum, { sweep }) => sum + sweep.seeds.count, 0);
  return { first: inOrder[0]!.sweep.seeds.first, count };
}

function requireEachRunOnce(parts: readonly NamedSweep[]): void {
  const owners = new Map<string, string>();
  for (const { name, sweep } of parts) {
    for (const run of sweep.runs) {
      const other = owners.get(keyOf(run));
      if (other !== undefined)
        throw new SweepError(
          `${other} and ${name} both have the run with seed ${run.seed}: ${JSON.stringify(run.parameters)}.`,
        );
      owners.set(keyOf(run), name);
    }
  }
}

/** The fields on which all shards must agree, each with the error message for a mismatch. */
const common: readonly (readonly [part: keyof Heading, difference: string])[] = [
  ["experiment", "are of different experiments"],
  ["question", "come from different versions of the experiment: they ask different questions"],
  ["measures", "come from different versions of the experiment: they measure different things"],
  ["parameters", "were run with different parameters"],
  ["seeds", "were run with different seeds"],
  ["plot", "specify different plots"],
];

function requireSameSweep(first: NamedSweep, other: NamedSweep, mayHaveOtherSeeds: boolean): void {
  for (const [part, difference] of common) {
    const [left, right] = [first.sweep[part], other.sweep[part]];
    if (sameData(left, right) || (part === "seeds" && mayHaveOtherSeeds)) continue;
    throw new SweepError(
      `${first.name} and ${other.name} ${difference}: ${JSON.stringify(left)} and ${JSON.stringify(right)}.`,
    );
  }
}

/**
 * Requires all parts to come from the same code, since another version may produce different runs from the same seed.
 */
function requireSameCode(parts: readonly NamedSweep[]): void {
  const versionOf = ({ sweep }: NamedSweep): string => sweep.code?.paxoslab ?? "";
  const newest = parts.reduce((latest, other) =>
    versionOf(latest).localeCompare(versionOf(other), "en", { numeric: true }) < 0 ? other : latest,
  );
  const others = parts.filter(
    ({ sweep }) =>
      sweep.experiment === newest.sweep.experiment && sweep.code?.sha256 !== newest.sweep.code?.sha256,
  );
  if (others.length === 0) return;
  const areOlder = others.every((part) => versionOf(part) !== versionOf(newest));
  const versions = [...new Set(others.map(versionOf))].join(", ");
  throw new SweepError(
    `${others.map(({ name }) => name).join(", ")} and ${newest.name} were run with different code` +
      (areOlder
        ? `: paxoslab ${versions}, which is older, and ${versionOf(newest)}. Rerun the older parts:`
        : ". Rerun whichever parts are older, for example:") +
      others.map((part) => `\n    ${commandFor(part, newest)}`).join(""),
  );
}

/** The command that reruns a part with the settings of the newest one. */
function commandFor({ name, sweep: { shard, seeds } }: NamedSweep, { sweep }: NamedSweep): string {
  const { experiment, parameters } = sweep;
  const builtIn = catalogue.find((entry) => entry.name === experiment);
  const { first, count } = shard === null ? seeds : sweep.seeds;
  return [
    `paxoslab experiment ${builtIn === undefined ? "FILE" : experiment}`,
    ...Object.entries(parameters)
      .filter(([parameter, values]) => !sameData(builtIn?.parameters[parameter], values))
      .map(([parameter, values]) => `--set ${JSON.stringify(`${parameter}=${values.join(",")}`)}`),
    ...(first === 1 ? [] : [`--first-seed ${first}`]),
    `--seeds ${count}`,
    ...(shard === null ? [] : [`--shard ${shard.index}/${shard.count}`]),
    `--out ${shellArgument(name)}`,
  ].join(" ");
}

function requireComplete({ name, sweep: { missing, runs } }: NamedSweep): void {
  if (missing === 0) return;
  throw new SweepError(
    `${name} is incomplete: ${missing} of its ${runs.length + missing} runs are missing. ` +
      "Rerun the command that wrote it, which will resume where it stopped.",
  );
}

function requireEachShardOnce(shards: readonly NamedSweep[]): void {
  const seen = new Map<number, string>();
  const count = shards[0]?.sweep.shard?.count ?? 0;
  for (const { name, sweep } of shards) {
    const { index, count: ownCount } = sweep.shard!;
    if (ownCount !== count) {
      throw new SweepError(`${shards[0]!.name} is one of ${count} shards and ${name} one of ${ownCount}.`);
    }
    const other = seen.get(index);
    if (other !== undefined) throw new SweepError(`${other} and ${name} are both shard ${index}/${count}.`);
    seen.set(index, name);
  }
  const missing = Array.from({ length: count }, (_, index) => index).filter((index) => !seen.has(index));
  if (missing.length === 0) return;
  const names = missing.map((index) => `${index}/${count}`).join(", ");
  throw new SweepError(
    `${pluralise(missing.length, "Shard")} ${names} ${pluralise(missing.length, "is", "are")} missing.`,
  );
}
