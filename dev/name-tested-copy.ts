// Vitest runs this before each of the learner's own test files.
import { expect } from "vitest";
import { noticeOfCopy } from "./tested-copy.ts";

process.stderr.write(`${await noticeOfCopy(expect.getState().testPath!)}\n`);
