// The judge of the exercises, for use in notebooks and tests, and the type of a custom exercise.
import type { Ballot } from "paxoslab/core";
import { check } from "paxoslab/study";

// This comparison forgets to break ties between the ballots of different nodes.
const compareBallots = (a: Ballot, b: Ballot): number => a.round - b.round;

const { isRight, mistake } = await check("ballots", { compareBallots });
console.log({ isRight, failedCheck: mistake?.name });
