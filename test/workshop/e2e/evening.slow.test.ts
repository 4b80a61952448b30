import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { ParticipantAction, Joined } from "../../../src/lab/host/room.ts";
import { startWorkshop, type Workshop } from "../../../src/workshop/index.ts";
import { retiredQuestions } from "../../../src/workshop/plan-references.ts";
import { RoomStore, databasePath } from "../../../src/workshop/store.ts";
import { launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { needs } from "../../support/needs.ts";

const plan = `
title: An evening about quorums
releases: true
steps:
  - { minutes: 10, lesson: 01-bmc-meeting, section: what-does-agree-mean, question: ask-agree }
  - { title: From an old plan, minutes: 3, lesson: 01-bmc-meeting, question: ask-highest-wins }
  - { title: One word, minutes: 3, question: A quorum in one word? }
  - { minutes: 25, exercise: quorum }
  - { title: Coffee, minutes: 15 }
  - title: How was it?
    minutes: 3
    question: { ask: How clear was that?, scale: 5, ends: [foggy, clear], anonymous: true }
`;

describe("a workshop on three screens: instructor, projector and phone", needs(whyNoBrowser), () => {
  let folder: string;
  let room: Workshop;
  let browser: Browser;
  let instructor: Page;
  let projector: Page;
  let phone: Page;
  /** The keys of people without a browser. */
  let others: readonly string[];
  let sent = 0;

  const post = async (path: string, body: object, key = ""): Promise<unknown> => {
    const headers = { "content-type": "application/json", authorization: `Bearer ${key}` };
    const response = await fetch(`${room.address}room/${path}`, {
      method: "POST",
      headers,
      body: JSON.stringify(body),
    });
    expect(response.status).toBe(200);
    return response.json();
  };
  const enter = async (name: string) => ((await post("join", { code: room.code, name })) as Joined).key;
  const othersDo = async (deeds: readonly ParticipantAction[]) =>
    Promise.all(
      deeds.map(async (deed, nth) =>
        post("reports", { reports: [{ page: "p", number: ++sent, deed }] }, others[nth]),
      ),
    );
  const othersVote = async (poll: number, choices: readonly string[]) =>
    othersDo(choices.map((choice) => ({ kind: "voted", poll, choice })));
  const press = async (name: string | RegExp, page = instructor) =>
    page.getByRole("button", { name, exact: true }).first().click();
  const shows = async (page: Page | Locator, text: string | RegExp) => page.getByText(text).first().waitFor();
  const barOfPhone = async () => (await phone.locator(".room-bar").boundingBox())!.height;
  /** Nothing lies beside the screen. */
  const allFit = async (): Promise<void> => {
    const beyond = (parts: Element[]) =>
      Math.max(...parts.map((part) => part.scrollWidth - part.clientWidth));
    for (const page of [instructor, projector, phone])
      expect(await page.locator("html, .instructor main, .room-bar").evaluateAll(beyond)).toBe(0);
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "workshop-"));
    await writeFile(join(folder, "plan.yaml"), plan);
    // As version 0.1.0 left a room that had no name.
    const store = new RoomStore(databasePath(folder));
    store.setSetting("name", "Paxos Lab workshop");
    store.close();
    room = await startWorkshop({ host: "127.0.0.1", port: 0, folder, plan: join(folder, "plan.yaml") });
    browser = await launchBrowser();
    const pageOf = async (width: number, height: number) =>
      (await browser.newContext({ ...withoutOfflineCache, viewport: { width, height } })).newPage();
    [instructor, projector, phone] = [
      await pageOf(1280, 900),
      await pageOf(1280, 720),
      await pageOf(390, 844),
    ];
    await instructor.goto(room.instructorAddress);
    const link = await instructor.getByRole("link", { name: "Projector" }).getAttribute("href");
    await projector.goto(new URL(link!, room.address).href);
  });
  afterAll(async () => {
    await browser?.close();
    await room?.close();
    await rm(folder, { recursive: true, maxRetries: 5 });
  });

  it("starts with a large QR code on the projector and the workshop's title on the phone", async () => {
    await press("Show how to join");
    expect((await projector.locator(".how-to-join svg").boundingBox())!.width).toBeGreaterThan(500);
    await phone.goto(room.link);
    await phone.getByRole("heading", { name: "An evening about quorums" }).waitFor();
    await phone.getByLabel("Your name").fill("Asha");
    await allFit();
    await press("Join", phone);
    others = await Promise.all(["Ben", "Chitra", "Dev", "Esha", "Farid", "Gita"].map(enter));
  });

  it("lets the instructor remove 100 spam participants with three clicks", async () => {
    await Promise.all(Array.from({ length: 100 }, async (_, nth) => enter(`Troll ${nth}`)));
    await instructor.getByText("People (107)").click();
    await instructor.getByLabel("Search by name").fill("troll");
    await press("Remove these 100");
    await allFit();
    await press("Really remove 100 people");
    await instructor.getByText("People (7)").click();
  });

  it("marks the right answer for the instructor, and then on the projector", async () => {
    await press(/^Ask the question/);
    await othersVote(1, ["all three", "all three", "only termination"]);
    await phone.locator(".room-bar").getByRole("radio", { name: "all three" }).check();
    await press("Show it in the lesson", phone);
    await phone
      .locator(".lesson-question")
      .getByRole("radio", { name: "all three", checked: true })
      .waitFor();
    const wordsOf = async (rows: Locator) =>
      (await rows.allTextContents()).map((row) => row.replaceAll(/\s/g, ""));
    const projected = await wordsOf(projector.locator(".poll li"));
    expect(projected[0]).toMatch(/^A./);
    for (const rows of [".room-choices label", '[data-cell="ask-agree"] .choice'])
      expect(await wordsOf(phone.locator(rows))).toEqual(projected);
    const answer = phone.locator(".explanation, .choice[data-right=true], #safety-and-liveness");
    expect(await answer.count()).toBe(0);
    await press("Close the question and show the answers");
    await shows(phone, "The instructor will reveal the answer.");
    expect(await answer.count()).toBe(0);
    await shows(instructor, "✓ correct");
    await projector
      .getByRole("listitem")
      .filter({ hasText: /all three *3/ })
      .waitFor();
    expect(await projector.getByText("✓ correct").count()).toBe(0);
    await press("Reveal the correct answer");
    await projector
      .getByRole("listitem")
      .filter({ hasText: /only termination.*correct/ })
      .waitFor();
    await shows(phone, "The question is closed.");
    await expect.poll(async () => answer.count()).toBe(3);
    await allFit();
    expect(await barOfPhone()).toBeLessThan(844 / 4);
    await press("Dismiss the results");
  });

  it("asks a question that has left its lesson, and the phone shows it", async () => {
    const { text, choices, right } = retiredQuestions.find(({ id }) => id === "ask-highest-wins")!;
    await press("Next: From an old plan");
    await press(/^Ask the question/);
    for (const page of [projector, phone]) await shows(page, text.slice(-20));
    await phone.locator(".room-question").getByRole("radio").nth(right).check();
    await allFit();
    await shows(instructor, /1 of \d answered/);
    await press("Close the question and show the answers");
    await phone.locator(".room-answer").first().waitFor();
    expect(await phone.locator(".room-question").textContent()).not.toContain("correct");
    await press("Reveal the correct answer");
    await shows(phone.locator(".room-answers"), `${choices[right]} 1 ✓ correct`);
    await press("Dismiss the results");
  });

  it("lets the instructor moderate free-text answers, and wraps a long word", async () => {
    await press("Next: One word");
    await press(/^Ask the question/);
    await shows(phone, "The instructor sees your answer with your name.");
    expect(await phone.getByText(/click(ing)? a choice/i).count()).toBe(0);
    await phone.getByLabel("A quorum in one word?").fill("Majority");
    await press("Send", phone);
    await othersVote(3, ["majority", "idiots", "w".repeat(2_000), "overlap"]);
    await shows(instructor, /5 of \d answered/);
    await instructor.getByLabel("Show “idiots”").uncheck();
    await allFit();
    await press("Close the question");
    await press("Show the ticked answers");
    await projector
      .getByRole("listitem")
      .filter({ hasText: /majority *2/i })
      .waitFor();
    await shows(phone, "overlap");
    for (const page of [projector, phone]) expect(await page.getByText("idiots").count()).toBe(0);
    await allFit();
    await instructor.getByLabel("Show “overlap”").uncheck();
    await projector.getByText("overlap").waitFor({ state: "detached" });
  });

  it("hides an answer that the instructor unticks before the server has confirmed showing it", async () => {
    await press("Dismiss the results");
    await press(/^Ask the question/);
    await shows(instructor, /0 of \d answered/);
    await othersVote(4, ["intersection", "fools"]);
    await shows(instructor, /2 of \d answered/);
    await press("Close the question");
    await shows(instructor, "Show the ticked answers");

    const network = Promise.withResolvers<void>();
    await instructor.route("**/moves", async (route) => network.promise.then(async () => route.continue()));
    await press("Show the ticked answers");
    await instructor.getByLabel("Show “fools”").uncheck();
    network.resolve();

    await expect
      .poll(async () => projector.locator(".poll li > span").allInnerTexts())
      .toEqual(["intersection"]);
  });

  it("counts who has solved the exercise, and shows an incorrect solution on the projector", async () => {
    await press("Next: Quorums");
    await shows(instructor, "The exercise is still closed.");
    await press("Open the exercise");
    await shows(projector, /2[45]:\d\d/);
    await phone.goto(`${room.address}exercises/quorum/`);
    await phone.locator(".cm-content").first().press("ControlOrMeta+a");
    await phone.keyboard.insertText(
      await readFile(join(import.meta.dirname, "../../../solutions/quorum/quorum.ts"), "utf8"),
    );
    await press(/^Check/, phone);
    await shows(phone, "All checks passed");
    const compare = phone.getByRole("button", { name: "Compare with the reference" });
    expect(await compare.count()).toBe(0);
    const wrong = {
      exercise: "quorum",
      points: 1,
      of: 2,
      failing: "a case",
      idea: "takes half for a majority",
    };
    await othersDo(
      Array.from({ length: 4 }, () => ({ kind: "checked", ...wrong, text: "const size = count / 2;" })),
    );
    for (const count of ["1 solved", "4 in progress", "2 not started"]) await shows(instructor, count);
    await press("View an example");
    await press("Show it anonymously on the projector");
    await shows(projector, "What is wrong with it?");
    await shows(projector, "1 solved");
    await press("Open the solution");
    await compare.first().waitFor();
    await allFit();
    expect(await barOfPhone()).toBeLessThan(844 / 10);
    await press("Reveal the mistake");
    await shows(projector, wrong.idea);
  });

  it("shows when a break ends, after the instructor jumps to it in the agenda", async () => {
    await press("Coffee");
    for (const page of [projector, phone]) await shows(page, /We resume at \d/);
    expect(await phone.getByText("has released the solution").count()).toBe(0);
    await allFit();
  });

  it("shows labels and the average for a rating scale", async () => {
    await press("Next: How was it?");
    await press(/^Ask the question/);
    await shows(phone, "without your name");
    await phone.getByRole("radio", { name: "5 (clear)" }).check();
    await othersVote(5, ["2"]);
    await shows(instructor, /2 of \d answered/);
    await allFit();
    await press("Close the question and show the answers");
    await shows(projector, "Average: 3.5");
  });

  it("ends with downloads of the results and of each participant's work", async () => {
    await press("Next: end the workshop");
    await press("Really end it");
    await shows(projector, "Take your work home");
    for (const [page, name, part] of [
      [phone, "Save all work to a file", "Math.floor(count / 2) + 1"],
      [instructor, "Save the results", "\n,,,,,,How clear was that?,5"],
    ] as const) {
      const [file] = await Promise.all([page.waitForEvent("download"), press(name, page)]);
      expect(await readFile(await file.path(), "utf8")).toContain(part);
    }
    await allFit();
  });

  it("reuses its --address after a restart, until other options are given", async () => {
    const again = async (options: { readonly host?: string; readonly address?: string }) => {
      await room.close();
      room = await startWorkshop({ folder, plan: undefined, ...options });
      return room.address;
    };
    await again({ host: "127.0.0.1", address: "https://lab.example.org" });
    expect(await again({})).toBe("https://lab.example.org/");
    expect(room.warnings.join()).toContain("--host 127.0.0.1 --address https://lab.example.org");
    expect(await again({ host: "127.0.0.1" })).toMatch(/^http:\/\/127\.0\.0\.1:/);
  });
});
