/**
 * Records a sample of each format that a release stores, unless its samples exist.
 *
 *     git worktree add ../release COMMIT && (cd ../release && npm ci)
 *     node dev/launch.js test/released/record.ts ../release
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { observeOutputs } from "./outputs/observe.ts";
import { recordSamples } from "./record-samples.ts";
import { hasSamples } from "./samples.ts";

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error("Name the folder in which the release is checked out and built.");
const root = resolve(folder);
const release = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).slice(0, 8);
if (hasSamples(release)) throw new Error(`The samples of ${release} exist, and must not change.`);

const scratch = mkdtempSync(join(tmpdir(), "release-"));
await observeOutputs(root, scratch);
await recordSamples(release, root, scratch);
rmSync(scratch, { recursive: true });
process.exit();
