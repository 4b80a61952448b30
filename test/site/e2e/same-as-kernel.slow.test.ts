import { compareWithKernel } from "./same-as-kernel.ts";

// Between them they use the player, the model checker, the judge, a listing with loops and casts, and the systems. The campaign compares all lessons.
compareWithKernel(["02-single-decree", "05b-multi-paxos-in-code", "11-in-the-wild"]);
