import { resolve } from "node:path";
import { LimitError } from "../../../platform/files/index.ts";
import { formatCount, formatList } from "../../../text/index.ts";
import { planOf, SiteError, writeSite } from "../../index.ts";
import { CliError, courseFileOf } from "../../../platform/command/index.ts";
import { siteExitCode } from "../exit-codes.ts";

export interface SiteFlags {
  readonly out: string;
  readonly base: string;
  readonly source?: string;
  readonly notebooks?: string;
  readonly course?: string;
}

/** @throws CliError */
export async function runSite({ out, base, source, notebooks, course: given }: SiteFlags): Promise<void> {
  const course = courseFileOf(given);
  const loaded =
    course === undefined
      ? null
      : await (await import("../../../grader/commands/grade/course.ts")).loadCourseForLearners(course);
  try {
    const written = await writeSite({
      out: resolve(out),
      base,
      source,
      hiddenSolutions: loaded?.hiddenSolutions,
      plan: loaded === null ? undefined : planOf(loaded),
      notebooks: notebooks === undefined ? undefined : resolve(notebooks),
    });
    console.log(
      `Wrote ${formatCount(written.lessons, "lesson")} and ${formatCount(written.exercises, "exercise")} to ${out} (${formatCount(written.files, "file")}).`,
    );
    if (written.hidden > 0)
      console.log(
        `The solutions of ${formatCount(written.hidden, "exercise")} are hidden. Because the judge runs in the browser, the site's scripts still contain a minified correct program for each of the package's own.`,
      );
    if (written.unchecked.length > 0)
      console.log(
        `The site offers no check for ${formatList(written.unchecked)}, because the checks would give away the solution (see docs/static-site.md).`,
      );
    if (!URL.canParse(base))
      console.log("For link previews and a sitemap, pass the full URL: --base https://example.org/paxos/");
  } catch (error) {
    const isOfFiles = error instanceof Error && "syscall" in error;
    if (error instanceof SiteError || error instanceof LimitError || isOfFiles) {
      throw new CliError(error.message, siteExitCode.file, { cause: error });
    }
    throw error;
  }
}
