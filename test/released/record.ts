/**
 * Records the exit codes and output fields of a release, and a sample of each format that it stores. Samples that exist are kept.
 *
 *     git worktree add ../release COMMIT && (cd ../release && npm ci)
 *     node dev/launch.js test/released/record.ts ../release
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { observeOutputs, recordOutputs } from "./outputs/observe.ts";
import { recordSamples } from "./record-samples.ts";
import { hasSamples } from "./samples.ts";

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error("Name the folder in which the release is checked out and built.");
const root = resolve(folder);
const release = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).slice(0, 8);

const scratch = mkdtempSync(join(tmpdir(), "release-"));
recordOutputs(await observeOutputs(root, scratch));
if (!hasSamples(release)) await recordSamples(release, root, scratch);
rmSync(scratch, { recursive: true });
process.exit();
