import { portOfFunctions } from "../../core/port.ts";
import type { ByzantineQuorumModule } from "./mutants.ts";

export const port = portOfFunctions<ByzantineQuorumModule>("byzantine-quorum.ts", [
  "maxFaults",
  "smallestQuorum",
  "smallestWeakQuorum",
  "findSplit",
  "findStall",
  "supporters",
  "believed",
]);
