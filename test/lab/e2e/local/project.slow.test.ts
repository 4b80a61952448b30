import { expect, test } from "vitest";
import { bugs } from "../../../judge/broken-rule/servers.ts";
import { stuckBugs } from "../../../judge/broken-rule/stuck-servers.ts";
import { fillEditor } from "../../../support/browser.ts";
import { debugProject } from "../project-page.ts";
import { describeLab } from "./suite.ts";

describeLab("a project in the lab", (visit) => {
  test(
    "shows its stages and the failing run, and replays that run after an edit",
    { timeout: 300_000 },
    async () => {
      await debugProject(await visit.open("/exercises/kv-server"));
    },
  );

  test(
    "names the broken rule of Paxos, opens the run at that step, and offers that rule's hint",
    { timeout: 300_000 },
    async () => {
      const page = await visit.open("/exercises/paxos-server");
      await fillEditor(
        page.locator(".cm-content"),
        bugs.find(({ name }) => name === "reports no vote")!.text,
      );
      await page.getByRole("button", { name: /^Check/ }).click();

      const sentence = await page.getByText(/^The promise rule is broken/).innerText({ timeout: 200_000 });
      const [step, earlier] = [...sentence.matchAll(/step (\d+)/g)].map(([, number]) => number);
      await page.getByRole("img", { name: /^A vote sheet.*did not report/ }).waitFor();
      const narration = page.locator(".narration");
      expect(await narration.innerText()).toMatch(
        new RegExp(`^${step}\\. .*This step breaks the promise rule`),
      );

      await page.getByRole("button", { name: /which it contradicts/ }).click();
      await expect
        .poll(async () => narration.innerText())
        .toMatch(new RegExp(`^${earlier}\\. .*sends “accepted”`));
      await page.getByRole("button", { name: "Show a hint" }).click();
      await page.getByText("Hint 7: the promise rule and the accept rule").waitFor();
    },
  );

  test("says where Paxos is stuck, and opens the run at that step", { timeout: 300_000 }, async () => {
    const page = await visit.open("/exercises/paxos-server");
    const { text } = stuckBugs.find(({ name }) => name === "class: compares a round with a ballot")!;
    await fillEditor(page.locator(".cm-content"), text);
    await page.getByRole("button", { name: /^Check/ }).click();

    const sentence = await page.getByText(/^Server \d had promises/).innerText({ timeout: 200_000 });
    await page.getByRole("img", { name: /^A vote sheet.*no accept/ }).waitFor();
    expect(await page.locator(".narration").innerText()).toMatch(
      new RegExp(`^${/step (\d+)/.exec(sentence)![1]}\\. .*A quorum has now promised`),
    );
  });
});
