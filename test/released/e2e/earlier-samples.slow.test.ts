import { describe } from "vitest";
import { releases, testSavedFiles } from "./saved-files.ts";

describe.each(releases.slice(0, -1))("files saved by release %s", testSavedFiles);
