// This module is loaded only when an HTML page is requested.
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import open from "open";
import { pagePolicy } from "../../../kernel/ipynb/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import { writeOutputFile } from "../../../platform/command/index.ts";
import { escapeXml } from "../../../text/index.ts";
import type { ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { boardHtml } from "./board-page.ts";
import type { Task, Verdict } from "./worker-client.ts";

/**
 * Renders the verdict as a self-contained page. The markup is our own, so it needs no sandboxed frame, unlike notebook
 * output.
 */
export const verdictPage = ({ html, text }: Verdict, subject: Task["subject"]): string =>
  pageAbout(subject, html ?? `<pre>${escapeXml(text)}</pre>`);

function pageAbout(subject: Task["subject"], body: string): string {
  const title = escapeXml(subject.kind === "file" ? subject.path : subject.name);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${pagePolicy}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>
body { margin: 0 auto; padding: 1rem; max-width: 72rem; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: break-word; }
svg { max-width: 100%; height: auto; }
pre { white-space: pre-wrap; }
</style>
</head>
<body data-unfolded>
<h1>${title}</h1>
${body}
</body>
</html>
`;
}

/**
 * Writes the explorer as a self-contained page. Without a path, it writes a temporary file and opens it in the browser.
 * @param nearbyHtml the states around the run, which stand in for a model that a browser cannot load.
 */
export async function writeExplorer(
  { subject, stepSeconds }: Task,
  run: Script<ProtocolTypes>,
  nearbyHtml: string,
  path: string | true,
): Promise<void> {
  const file = path === true ? join(await mkdtemp(join(tmpdir(), "paxoslab-")), "explorer.html") : path;
  const body = await boardHtml(subject, run, stepSeconds).catch(({ message }: Error) => {
    process.stderr.write(
      `The page has only the states near this run, because the model does not load in a browser: ${message}\n`,
    );
    return nearbyHtml;
  });
  await writeOutputFile(file, pageAbout(subject, body), verifyExitCode.file, writeFile);
  // If no browser can be launched, the user can still open the file.
  if (path === true) await open(file).catch(() => undefined);
}
