import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { blocksIn, textOf } from "./guide.ts";
import { commandsIn, expectOutput } from "./transcript.ts";

const page = "docs/ai-assistants.md";

describe(`the check of understanding in ${page}`, { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "ai-assistants-page-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const env = { PAXOSLAB_WORK: join(folder, "work") };
  const [check] = commandsIn(page);

  /** Saves the reference solution with one change, as a student's submission, and returns the file's name. */
  function submit(slug: string, from: string, to: string): string {
    const solution = textOf(`solutions/${slug}/${slug}.ts`);
    expect(solution).toContain(from);
    const file = `Asha Rao - ${slug}.ts`;
    writeFileSync(join(folder, file), solution.replace(from, to));
    return file;
  }

  it("finds the run that the page shows after the change that it shows", () => {
    const [diff = ""] = blocksIn(page, "diff");
    submit("acceptor", diff.replaceAll(/^./gm, ""), diff.replaceAll(/^-.*\n|^ /gm, ""));
    expect(expectOutput(check!, folder, env)).toBe(1);
  });

  it.each([
    [
      "acceptor",
      "Accept without raising the promise.",
      "{ promised: ballot, accepted: { ballot, value } }",
      "{ promised, accepted: { ballot, value } }",
    ],
    [
      "acceptor",
      "Report no vote in a promise.",
      '"promise", ballot, accepted',
      '"promise", ballot, accepted: null',
    ],
    ["kv-server", "Execute a retry again.", "if (sequence === latest?.sequence)", "if (false)"],
    [
      "kv-server",
      "Reply before persisting.",
      '[{ kind: "persist", value: next }, reply(result)]',
      '[reply(result), { kind: "persist", value: next }]',
    ],
    [
      "replicated-store",
      "Make a quorum one server smaller.",
      ">= majoritySize(this.options.servers)",
      ">= majoritySize(this.options.servers) - 1",
    ],
  ])("fails the check that the table names: %s, %s", (slug, change, from, to) => {
    const row = textOf(page).split(`| \`${slug}\` | ${change} | `)[1]!;
    const shown = { args: ["check", submit(slug, from, to)], output: `✗ ${row.split(" | ")[0]} (` };
    expect(expectOutput(shown, folder, env)).toBe(1);
  });
});
