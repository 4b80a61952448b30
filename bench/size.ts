/** With BENCH_SIZE=smallest, a benchmark does only enough work to show that it still runs, and its times mean nothing. */
const isSmallest = process.env["BENCH_SIZE"] === "smallest";

export const sized = <T>(full: T, smallest: T): T => (isSmallest ? smallest : full);

/** All cases, or at the smallest size only the first. */
export const allOrFirst = <T>(cases: readonly T[]): readonly T[] => sized(cases, cases.slice(0, 1));
