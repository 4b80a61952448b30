/** Keeps a solution's failures in the folder `failures` of the work folder. */
import { rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { playbackHtml } from "../../figures/index.ts";
import {
  catalogued,
  hasManyFailures,
  inDisplayOrder,
  isPass,
  runOf,
  verdictHtml,
  type Verdict,
} from "../core/index.ts";
import {
  isSamePath,
  makeFolder,
  setAside,
  textDigest,
  writeAtomically,
  readStored,
  describeFileError,
  retryWhileLocked,
} from "../../platform/files/index.ts";
import { escapeXml } from "../../text/index.ts";
import { defaultWorkFolder, exercisesHere, shownPath, solutionFile } from "./folders.ts";
import { withRemarks, type FailureFile } from "./saved-failures.ts";
import type { Checked } from "./solution-runner.ts";

/**
 * The path of a solution's failures, without an extension. Every file other than the learner's own gets a name of its own,
 * because it may be somebody else's, whose verdict must not depend on the learner's failures.
 */
function basePath(slug: string, solution: string, work: string): string {
  const isOwn = isSamePath(solution, solutionFile(slug, exercisesHere(work)));
  return join(work, "failures", isOwn ? slug : `${slug}-${textDigest(resolve(solution)).slice(0, 8)}`);
}

async function write(path: string, text: string | null): Promise<void> {
  if (text === null) return retryWhileLocked(() => rm(path, { force: true }));
  makeFolder(dirname(path));
  await writeAtomically(path, text);
}

export function failureFile(slug: string, solution: string, work: string): FailureFile {
  const path = `${basePath(slug, solution, work)}.json`;
  return {
    name: shownPath(path),
    read: async () => readStored(path),
    write: async (text) => write(path, text),
    setAside: async () => shownPath(await setAside(path)),
  };
}

/** Writes what a terminal does not show to a page, and says where the page is. */
export async function withRunPage(checked: Checked): Promise<Checked> {
  const { slug, file } = checked;
  const content = checked.kind === "judged" ? pageContent(checked.verdict) : null;
  if (content === null) return checked;
  const path = `${basePath(slug, file, defaultWorkFolder())}.html`;
  const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeXml(catalogued(slug).title)}: ${content.title}</title>
<main style="font-family: system-ui, sans-serif">${content.html}</main>
</html>
`;
  const remark = await write(path, page).then(
    () => `To ${content.purpose}, open ${shownPath(path)} in a browser.`,
    (error: Error) =>
      `The page with ${content.title} could not be written to ${shownPath(path)}: ${describeFileError(error)}.`,
  );
  return withRemarks(checked, [remark]);
}

/** A project's failing run in the player, or all the failures of an exercise that has many. */
function pageContent(verdict: Verdict): { html: string; title: string; purpose: string } | null {
  if (catalogued(verdict.exercise).isProject !== true) {
    if (!hasManyFailures(verdict)) return null;
    const html = verdictHtml(verdict, { details: "first" });
    return { html, title: "all failures", purpose: "see the other failures and their runs" };
  }
  const [playback] = inDisplayOrder(verdict).flatMap(({ outcome }) => runOf(outcome)?.playback ?? []);
  if (playback === undefined) return null;
  const run = isPass(verdict) ? "the run of the optional bonus stage" : "the whole run";
  const purpose = `step through ${run}, with every state and message`;
  return { html: playbackHtml(playback), title: "the failing run", purpose };
}
