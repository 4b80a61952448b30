import { slugs, unusual } from "../handed-in.ts";
import { compareJudges } from "./one-verdict.ts";

compareJudges(unusual, slugs);
