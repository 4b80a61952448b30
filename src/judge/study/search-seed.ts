// The lab's page loads this module, and must not load the judge with it.

/** A seed for the longer search of a project. It is never the grader's, which is 1. */
export const newSearchSeed = (): number => 2 + Math.floor(Math.random() * 1_000_000);
