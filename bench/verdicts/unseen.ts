// Seven protocols that a language model wrote without tuning them to the checker. Each reads its size and its bug from the environment.
import type { AnyModel } from "../../src/tools/verify/index.ts";
import type { Symmetry } from "../../src/protocols/core/index.ts";

const load =
  (file: string, settings: Readonly<Record<string, number>> = {}, symmetry?: Symmetry) =>
  async (): Promise<AnyModel> => {
    Object.assign(process.env, settings);
    const { default: model } = (await import(`./protocols/${file}.ts`)) as { default: AnyModel };
    return { ...model, ...(symmetry && { symmetry }) };
  };

/** A process can load only one variant of each protocol. */
export const unseenModels = {
  "Presumed abort": load("presumed-abort"),
  CASPaxos: load("caspaxos", { ROUNDS: 2 }),
  "CASPaxos, with symmetry": load("caspaxos", { ROUNDS: 2 }, { nodes: [0, 1, 2], idsUnder: ["replies"] }),
  Kafka: load("kafka"),
  Bracha: load("bracha"),
  "Bracha, with symmetry": load("bracha", {}, { nodes: [1, 2, 3], idsUnder: ["a", "b"] }),
  "Ben-Or": load("ben-or"),
  "Three-phase commit": load("three-phase"),
  "Vertical Paxos": load("vertical"),
  "Presumed abort acknowledges before it writes": load("presumed-abort", { BUG: 1 }),
  "CASPaxos erases its promise": load("caspaxos", { BUG: 1 }),
  "Kafka truncates to the high watermark": load("kafka", { BUG: 1, BROKERS: 2 }),
  "Bracha needs too few echoes": load("bracha", { BUG: 1, N: 5 }),
  "Ben-Or decides on one proposal": load("ben-or", { BUG: 1 }),
  "Three-phase commit skips a phase": load("three-phase", { BUG: 1 }),
  "Vertical Paxos completes before the transfer": load("vertical", { BUG: 1 }),
};
