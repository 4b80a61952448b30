import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page, Route } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { joinLink } from "../../../src/lab/shared/room-links.ts";
import { startWorkshop, type Workshop } from "../../../src/workshop/index.ts";
import { afterRedraw, launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { needs } from "../../support/needs.ts";

const right = readFile(join(import.meta.dirname, "../../../solutions/quorum/quorum.ts"), "utf8");

const plan = `title: Agreement
releases: true
steps:
  - { title: A majority vote, minutes: 7, lesson: 01-bmc-meeting, section: a-majority-vote }
  - { title: “Agree”, minutes: 6, lesson: 01-bmc-meeting, section: what-does-agree-mean, question: ask-agree }
  - { title: Quorum intersection, minutes: 9, lesson: 01-bmc-meeting, section: quorum-intersection }
  - { minutes: 25, exercise: quorum }
`;

/** One instructor and two participants on phones, each with a browser of their own. */
describe("a workshop", needs(whyNoBrowser), () => {
  let folder: string;
  let room: Workshop;
  let browser: Browser;
  let instructor: Page;
  let asha: Page;
  let ben: Page;
  /** What a page says that is opened before anybody has joined. */
  let greeting: string | null;
  /** Opens Ben's work anywhere. */
  let link: string;

  const open = async (port: number): Promise<Workshop> =>
    startWorkshop({
      host: "127.0.0.1",
      port,
      name: "Monsoon",
      folder,
      plan: join(folder, "plan.yaml"),
      tls: undefined,
    });

  const join_ = async (name: string): Promise<Page> => {
    const phone = { ...withoutOfflineCache, viewport: { width: 390, height: 844 } };
    const page = await (await browser.newContext(phone)).newPage();
    await page.goto(`${room.address}lessons/01-bmc-meeting/#what-does-agree-mean`);
    await page.getByLabel("Code", { exact: true }).fill(room.code);
    await page.getByLabel("Your name").fill(name);
    await page.getByRole("button", { name: "Join", exact: true }).click();
    await page.getByText(name, { exact: true }).waitFor();
    return page;
  };
  const answer = async (page: Page, choice: string): Promise<void> => {
    const question = page.locator('[data-cell="ask-agree"]');
    await question.getByLabel(new RegExp(`^[A-Z] ${choice}$`)).check();
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "workshop-"));
    await writeFile(join(folder, "plan.yaml"), plan);
    room = await open(0);
    browser = await launchBrowser();
    instructor = await (await browser.newContext(withoutOfflineCache)).newPage();
    await instructor.goto(room.instructorAddress);
    const phone = await (await browser.newContext(withoutOfflineCache)).newPage();
    await phone.goto(room.address);
    greeting = await phone.locator(".reached").textContent();
    await phone.context().close();
    asha = await join_("Asha");
    ben = await join_("Ben");
  });
  afterAll(async () => {
    await browser?.close();
    await room?.close();
  });

  it("confirms to an early visitor that their device can reach it", () => {
    expect(greeting).toContain("This device can reach the workshop.");
  });

  it("counts the participants, and removes the instructor key from the URL", async () => {
    await instructor.getByText("2 here").waitFor();
    expect(instructor.url()).toBe(`${room.address}instructor/`);
  });

  it("asks only for a name at the join link, then opens the current step", async () => {
    const page = await (await browser.newContext(withoutOfflineCache)).newPage();
    await page.goto(joinLink(room.address, room.code));
    await page.getByRole("heading", { name: "Monsoon" }).waitFor();
    expect(await page.getByLabel("Code", { exact: true }).count()).toBe(0);
    await page.getByLabel("Your name").fill("Chitra");
    await page.getByRole("button", { name: "Join", exact: true }).click();
    await page.waitForURL(/lessons\/01-bmc-meeting\/#a-majority-vote$/);
    await page.context().close();
  });

  it("lets everybody answer before anybody sees the answers", async () => {
    await instructor.getByRole("button", { name: "“Agree”", exact: true }).click();
    await instructor.getByRole("button", { name: /^Ask the question/ }).click();
    await asha.getByText("Click a choice to submit it").waitFor();
    await answer(asha, "all three");
    await answer(ben, "all three");
    await answer(asha, "only termination");
    await instructor.getByText(/2 of \d answered/).waitFor();
    expect(await instructor.getByRole("rowheader", { name: "all three" }).count()).toBe(0);
    await instructor.getByRole("button", { name: "Close the question and show the answers" }).click();
    await instructor.getByRole("rowheader", { name: "all three" }).waitFor();
    await asha.locator(".room-answer", { hasText: "all three 1" }).waitFor();
  });

  // The question is text: markup in it is shown, and does nothing.
  it("tells the instructor who needs help, and brings people to a section", async () => {
    await asha.getByRole("button", { name: "Raise your hand" }).click();
    await asha.getByLabel("Your question (optional)").fill("What is a <b>quorum</b>?");
    await asha.getByRole("button", { name: "Raise", exact: true }).click();
    await instructor.getByText("What is a <b>quorum</b>?").waitFor();
    await instructor.getByRole("button", { name: "Quorum intersection", exact: true }).click();
    await instructor.getByRole("button", { name: "Bring everyone here" }).click();
    await ben.getByRole("button", { name: "Go there" }).click();
    await ben.waitForURL(/#quorum-intersection$/);
  });

  it("blocks a closed exercise until the instructor brings everyone to it", async () => {
    // The room answers only after the page has loaded and drawn without it.
    const late = async (route: Route): Promise<void> => {
      await ben.waitForLoadState();
      await afterRedraw(ben);
      await route.continue();
    };
    await ben.goto("about:blank");
    await ben.route("**/room/view**", late, { times: 1 });
    // Between the instructor's two clicks, her page receives a view of the room from before the first.
    const stale = Promise.withResolvers<() => Promise<void>>();
    const hold = async (route: Route): Promise<void> => {
      const response = await route.fetch({
        url: route
          .request()
          .url()
          .replace(/after=\d+/, "after=0"),
      });
      stale.resolve(async () => route.fulfill({ response }));
    };
    await instructor.route("**/room/instructor/view**", hold, { times: 1 });
    await ben.goto(`${room.address}exercises/quorum/`);
    await ben.getByText("The instructor has not opened this exercise yet.").waitFor();
    const deliver = await stale.promise;
    await instructor.getByRole("button", { name: "Quorums", exact: true }).click();
    await deliver();
    await afterRedraw(instructor);
    await instructor.getByRole("button", { name: "Bring everyone here" }).click();
    await ben.locator(".cm-content").first().waitFor();
    await instructor.getByRole("button", { name: "Open the solution" }).first().click();
    await ben.getByRole("button", { name: "Show the solution" }).click();
    await ben.getByRole("dialog").getByText("export").first().waitFor();
    await ben.getByRole("button", { name: "Close", exact: true }).click();
  });

  it("queues a participant's action while the server is down, and sends it on reconnection", async () => {
    const { port } = new URL(room.address);
    await room.close();
    await asha.getByText("The room cannot be reached").waitFor();
    await asha.getByRole("button", { name: "Lower your hand" }).click();
    room = await open(Number(port));
    await asha.getByText("The room cannot be reached").waitFor({ state: "detached" });
    await instructor.getByText("What is a <b>quorum</b>?").waitFor({ state: "detached" });
  });

  it("polls again on waking, and outlasts a gateway that refuses every request", async () => {
    for (const page of [asha, instructor]) {
      const wake = async () => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
      const notice = page.getByText("The room cannot be reached");
      await page.route("**/room/**", async (route) =>
        route.fulfill({ status: 401, json: { message: "Sign in" } }),
      );
      await wake();
      await notice.waitFor();
      await page.unroute("**/room/**");
      await wake();
      await notice.waitFor({ state: "detached" });
    }
    await asha.getByRole("button", { name: "Raise your hand" }).waitFor();
  });

  it("opens the same work on another device", async () => {
    await ben.goto(`${room.address}exercises/quorum/`);
    // The editor draws only what can be seen: it has to select the rest itself.
    await ben.locator(".cm-content").first().press("ControlOrMeta+a");
    await ben.keyboard.insertText(await right);
    await ben.getByRole("button", { name: /^Check/ }).click();
    await ben.getByText("All checks passed").first().waitFor();
    await ben.getByText("Another device").click();
    link = (await ben.locator(".personal-link code").textContent())!;
    const device = await (await browser.newContext(withoutOfflineCache)).newPage();
    await device.goto(link);
    const solution = device.locator(".cm-content", { hasText: "Math.floor(count / 2) + 1" });
    await expect
      .poll(async () => {
        await device.goto(`${room.address}exercises/quorum/`);
        // The page is there at once, and follows when the work arrives.
        return solution.waitFor({ timeout: 5_000 }).then(
          () => true,
          () => false,
        );
      })
      .toBe(true);
    await device.context().close();
  });

  it("asks a stale device to choose, and exports the work of both", async () => {
    const phone = await (await browser.newContext(withoutOfflineCache)).newPage();
    await phone.goto(link);
    await phone.getByText("Your work from another device has been loaded.").waitFor();
    const addLine = async (page: Page, line: string): Promise<void> => {
      await page.getByRole("textbox", { name: "Your solution" }).press("ControlOrMeta+Home");
      const sent = page.waitForResponse((response) => response.request().postData()?.includes(line) === true);
      await page.keyboard.insertText(`${line}\n`);
      await sent;
    };
    await phone.goto(`${room.address}exercises/quorum/`);
    await phone.getByRole("textbox", { name: "Your solution" }).click();
    await addLine(ben, "// from the laptop");
    await addLine(phone, "// from the phone");
    await phone.getByRole("region", { name: "Two versions" }).getByText("laptop").waitFor();
    expect(await phone.getByRole("textbox", { name: "Your solution" }).textContent()).toContain(
      "from the phone",
    );

    await addLine(ben, "// later on the laptop");
    await phone.getByRole("link", { name: "Paxos Lab" }).first().click();
    const download = phone.waitForEvent("download");
    await phone.getByRole("button", { name: "Save all work to a file" }).click();
    const file = await readFile(await (await download).path(), "utf8");
    for (const line of ["from the phone", "later on the laptop"]) expect(file).toContain(line);
    await phone.context().close();
  });

  it("records in the lesson a vote that is cast in the bar of another page", async () => {
    const page = await join_("Dev");
    await page.goto(room.address);
    await instructor.getByRole("button", { name: "“Agree”", exact: true }).click();
    await instructor.getByRole("button", { name: /^Ask the question/ }).click();
    await page.locator(".room-choices").getByLabel("all three").check();
    const exported = async (): Promise<string> => {
      const download = page.waitForEvent("download");
      await page.getByRole("button", { name: "Save all work to a file" }).dispatchEvent("click");
      return JSON.parse(await readFile(await (await download).path(), "utf8")).files[
        "lessons/01-bmc-meeting.ipynb"
      ];
    };
    await page.waitForRequest((request) => request.postData()?.includes("01-bmc-meeting.ipynb") === true);
    expect(await exported()).toContain('"choice": "all three"');
    await page.context().close();
  });

  it("loads without waiting for an unresponsive server, and shows a notice", async () => {
    const device = await (await browser.newContext(withoutOfflineCache)).newPage();
    await device.route("**/room/**", () => undefined);
    await device.goto(link);
    await device.getByRole("heading", { name: "Lessons" }).first().waitFor();
    await device.getByText("The room cannot be reached").waitFor();
    await device.context().close();
  });
});
