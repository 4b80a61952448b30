/** Checks of the `leader` exercise's editor, which the lab and the static site answer with different compilers. */

import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { fillEditor } from "../../../support/browser.ts";

const editorOf = (page: Page): Locator => page.getByRole("textbox", { name: "Your solution" });

/** Replaces the solution with a text that has a type error, and waits until the compiler has reported it. */
async function begin(page: Page, text: string): Promise<Locator> {
  const editor = editorOf(page);
  await fillEditor(editor, text);
  await editor.locator(".cm-lintRange-error", { hasText: "wrong" }).waitFor();
  return editor;
}

export async function checkImportCompletion(page: Page): Promise<void> {
  const [imports, error] = ['import { endOf } from "paxoslab/core";', "const wrong: string = 1;"];
  const editor = await begin(page, `${imports}\n${error}\nconst order = `);
  const lines = async () => editor.locator(".cm-line").allTextContents();
  await page.keyboard.type("compareBal");
  await page.locator(".cm-completionInfo").getByText("Orders ballots by round").waitFor();
  await page.keyboard.press("Enter");
  await expect
    .poll(lines)
    .toEqual([
      'import { endOf, compareBallots } from "paxoslab/core";',
      error,
      "const order = compareBallots",
    ]);
  await page.keyboard.press("ControlOrMeta+z");
  await expect.poll(lines).toEqual([imports, error, "const order = compareBal"]);

  // The list for the keyword `for` has no imports, so it must be replaced when the word grows.
  const option = (name: string) => page.locator(".cm-completionLabel").getByText(name, { exact: true });
  await page.keyboard.type("; for");
  await option("for").waitFor();
  await page.keyboard.type("m");
  await option("formatBallot").waitFor();
}

export async function checkTypeHover(page: Page): Promise<void> {
  const editor = await begin(
    page,
    'import type { SlotProposal } from "paxoslab/protocols/multi-paxos";\nconst wrong: SlotProposal = 1;',
  );
  const tooltip = page.locator(".cm-tooltip-hover .documentation pre");
  // A hover is lost if the editor changes or moves while the pointer rests, as it may when the judge's verdict arrives.
  await expect
    .poll(
      async () => {
        if (await tooltip.isVisible()) return true;
        await page.mouse.move(0, 0);
        await editor.getByText("SlotProposal").last().hover();
        return false;
      },
      { interval: 3_000, timeout: 60_000 },
    )
    .toBe(true);
  // The browser's compiler resolves an alias of `number`, whereas the lab's keeps its name.
  expect(await tooltip.textContent()).toMatch(
    /^interface SlotProposal<C = unknown> \{\s+slot: (Slot|number);\s+ballot: Ballot;\s+value: Value<C>;\s+\}/,
  );
}
