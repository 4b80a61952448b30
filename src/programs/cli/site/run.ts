import { resolve } from "node:path";
import { LimitError } from "../../../notebook/files/index.ts";
import { SiteError, writeSite } from "../../site/index.ts";
import { CliError } from "../errors.ts";
import { siteExitCode } from "../exit-codes.ts";

export interface SiteFlags {
  readonly out: string;
  readonly base: string;
  readonly source?: string;
  readonly notebooks?: string;
  readonly course?: string;
}

/** @throws CliError */
export async function runSite({ out, base, source, notebooks, course }: SiteFlags): Promise<void> {
  if (course !== undefined) await (await import("../grade/course.ts")).courseIn(course);
  try {
    const written = await writeSite({
      out: resolve(out),
      base,
      source,
      notebooks: notebooks === undefined ? undefined : resolve(notebooks),
    });
    console.log(
      `${written.lessons} lessons and ${written.exercises} exercises are in ${out} (${written.files} files).`,
    );
    if (written.hidden > 0)
      console.log(
        `${written.hidden} of the exercises are without their solution. Browsers judge, so the site's scripts still hold a right program for each, minified.`,
      );
    if (!URL.canParse(base))
      console.log(
        "For previews in chats, and a sitemap, give the whole address: --base https://example.org/paxos/",
      );
  } catch (error) {
    const isOfFiles = error instanceof Error && "syscall" in error;
    if (error instanceof SiteError || error instanceof LimitError || isOfFiles) {
      throw new CliError(error.message, siteExitCode.file, { cause: error });
    }
    throw error;
  }
}
