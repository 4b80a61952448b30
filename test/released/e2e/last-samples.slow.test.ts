import { describe } from "vitest";
import { releases, testSavedFiles } from "./saved-files.ts";

describe.each(releases.slice(-1))("files saved by the last release, %s", testSavedFiles);
