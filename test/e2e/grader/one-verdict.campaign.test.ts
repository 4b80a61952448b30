import { slugs, unusual } from "../../programs/grader/handed-in.ts";
import { compareJudges } from "./one-verdict.ts";

compareJudges(unusual, slugs);
