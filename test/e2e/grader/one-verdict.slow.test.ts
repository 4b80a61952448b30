import { unusual } from "../../programs/grader/handed-in.ts";
import { compareJudges } from "./one-verdict.ts";

// One exercise asks for functions and one for a node. The campaign compares all of them.
compareJudges(unusual, ["ballots", "acceptor"]);
