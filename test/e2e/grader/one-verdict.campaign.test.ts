import { slugs } from "../../programs/grader/handed-in.ts";
import { compareJudges } from "./one-verdict.ts";

compareJudges([], slugs);
