import { join } from "node:path";
import { transformSync } from "esbuild";
import { describe, expect, it } from "vitest";
import { readNotebook } from "../../src/kernel/ipynb/index.ts";
import { lessonFunctions } from "../judge/functions/cells.ts";

type Scope = Readonly<Record<string, unknown>>;

/** A cell that checks functions of the learner with a table of its own. */
interface Check {
  readonly lesson: string;
  /** The `grade_id` of the cell. */
  readonly cell: string;
  /** Whose slips its functions have. */
  readonly slug: string;
  readonly right: Scope;
  /** What else the cell uses. Whole runs find nothing here: the table has to find each slip. */
  readonly others: Scope;
}

const goodRun = { violation: null };
const checks: readonly Check[] = [
  {
    lesson: "07-membership-and-reads",
    cell: "07-members-check",
    slug: "reconfiguration",
    right: {
      firstSlotOf: (chosenIn: number, window: number) => chosenIn + window,
      mayPropose: (promises: readonly number[], members: readonly number[]) =>
        2 * promises.filter((node) => members.includes(node)).length > members.length,
    },
    others: {
      bmcSeat: {
        run: ({ payments }: { payments: number }) => ({
          run: goodRun,
          summary: { answers: { length: payments + 3 } },
        }),
      },
    },
  },
  {
    lesson: "07b-reads",
    cell: "07-lease-check",
    slug: "lease",
    right: {
      leaseUntil: (sentAt: number, _: number, patience: number, drift: number) =>
        sentAt + Math.floor((patience * (1 - drift)) / (1 + drift)),
    },
    others: {
      leaseRulesFrom: () => ({}),
      readNights: () => ({ bad: 0 }),
      leaseModel: () => ({}),
      verify: () => Promise.resolve({ outcome: { kind: "held" } }),
    },
  },
  {
    lesson: "10-relatives",
    cell: "10-may-commit-check",
    slug: "commit-rule",
    right: {
      commitUpTo: (terms: readonly number[], currentTerm: number, agreed: number) =>
        terms[agreed - 1] === currentTerm ? agreed : 0,
    },
    others: { endings: ["d", "e"], raftFigure8: () => ({ run: goodRun }), raftLog: () => ({ entries: [] }) },
  },
];

/** A cell may wait for something. */
const CellFunction = (async () => {}).constructor as new (
  ...names: readonly string[]
) => (...values: readonly unknown[]) => Promise<void>;

/** What the cell prints. */
async function printed({ lesson, cell, others }: Check, functions: Scope): Promise<string> {
  const { cells } = await readNotebook(join(import.meta.dirname, "../../notebooks", `${lesson}.ipynb`));
  const found = cells.find(
    ({ metadata }) => (metadata["nbgrader"] as { grade_id?: string } | undefined)?.grade_id === cell,
  );
  const source = found!.source.replaceAll(/^import .*$/gm, "");
  const lines: string[] = [];
  const console = { log: (...words: readonly unknown[]) => lines.push(words.join(" ")) };
  const scope = { console, ...others, ...functions };
  const run = new CellFunction(...Object.keys(scope), transformSync(source, { loader: "ts" }).code);
  await run(...Object.values(scope));
  return lines.join("\n");
}

describe.each(checks)("the check cell $cell", (check) => {
  it("accepts the correct functions", async () => {
    expect(await printed(check, check.right)).not.toMatch(/not yet/i);
  });

  const names = Object.entries(lessonFunctions[check.slug]!).filter(([name]) => name in check.right);
  const all = names.flatMap(([name, { slips }]) =>
    Object.entries(slips).map(([slip, own]) => ({ name, slip, own })),
  );
  it.each(all)("detects a mistake in $name: $slip", async ({ name, own }) => {
    const right = await printed(check, check.right);
    const said = await printed(check, { ...check.right, [name]: own });
    expect(said).not.toBe(right);
    expect(said).toMatch(/\d/);
  });
});
