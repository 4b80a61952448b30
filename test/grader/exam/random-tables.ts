import type { Kind } from "../../../src/grader/exam/kind.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";

/** The tables of seeded random runs, without the climb. */
export const randomTables = <Table, Aim>(kind: Kind<Table, Aim>, length: number) =>
  Array.from({ length }, (_, seed) => kind.draw({ ...createRandom(seed), nextRound: () => undefined }));
