import { unusual } from "../handed-in.ts";
import { compareJudges } from "./one-verdict.ts";

// The unusual files solve an exercise that asks for a node, and ballots asks for functions. The campaign compares all.
compareJudges(
  unusual.filter((_, index) => index % 4 === 0),
  ["ballots"],
);
