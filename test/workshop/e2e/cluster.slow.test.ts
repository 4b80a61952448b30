import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { errors as playwright, type Browser, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SimulatedPhone, type Habit } from "../../../bench/workshop/phone.ts";
import { ask } from "../../../bench/workshop/room-client.ts";
import { startRoom, type RunningRoom } from "../../../bench/workshop/running-room.ts";
import type { BoardView, NodeView } from "../../../src/course/evening/views.ts";
import type { GameUpdate } from "../../../src/lab/host/room.ts";
import { joinLink } from "../../../src/lab/shared/room-links.ts";
import { answerByProtocol } from "../../course/evening/by-the-card.ts";
import { flawsOn } from "../../lab/e2e/deck/slides.ts";
import { launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { needs } from "../../support/needs.ts";

/** A folder for a picture of each screen at each step. */
const pictures = process.env["PAXOSLAB_PICTURES"];
const pollOptions = { timeout: 90_000 };

describe("three workshop games with thirty browser pages and a server crash", needs(whyNoBrowser), () => {
  let folder: string;
  let room: RunningRoom;
  let browser: Browser;
  let [phone, laptop, instructor, projector] = [] as unknown as [Page, Page, Page, Page];
  let others: readonly SimulatedPhone[] = [];
  let step = 0;
  let plansChosen = Promise.withResolvers<void>();
  const errors: string[] = [];

  const right: Habit = async (view) => [answerByProtocol(view)];
  const odd: readonly Habit[] = [
    async (view) => plansChosen.promise.then(async () => right(view)),
    async (view) => (view.call!.answers.some(([answer]) => answer === "no") ? ["no"] : right(view)),
    async (view) => [answerByProtocol(view), "no"],
    async () => [],
  ];

  async function open(width: number, height: number, address: string): Promise<Page> {
    const page = await browser.newPage({
      ...withoutOfflineCache,
      viewport: { width, height },
      reducedMotion: "reduce",
    });
    page.on("pageerror", ({ message }) => errors.push(message));
    await page.goto(address);
    return page;
  }

  async function joinAs(name: string, width: number): Promise<Page> {
    const page = await open(width, 844, joinLink(room.address, room.code));
    await page.getByLabel("name").first().fill(name);
    await page.keyboard.press("Enter");
    await page.locator(".room-bar").getByText(name).waitFor();
    return page;
  }

  const press = async (name: string | RegExp, page = instructor) =>
    page.getByRole("button", { name }).first().click();
  const fetchView = async <View>(key: string, screen: string): Promise<View> =>
    (await ask<GameUpdate<View>>(room, key, "GET", `evenings/${step}/${screen}`)).view!;
  const board = async () => fetchView<BoardView>(room.instructorKey, "board");
  const nodeViewOf = async (page: Page) =>
    fetchView<NodeView>(await page.evaluate(() => localStorage.getItem("paxoslab:room:key")!), "ward");

  async function checkLayout(name: string): Promise<void> {
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    // The words of a sheet with many rows are smaller than those of a slide.
    const flaws = (await flawsOn(projector)).filter((flaw) => !/ has 2\.\d%$/.test(flaw));
    expect(flaws, `${step} ${name}`).toEqual([]);
    if (pictures === undefined) return;
    for (const [screen, page] of Object.entries({ phone, projector, instructor }))
      await page.screenshot({ path: join(pictures, `${step}-${name}-${screen}.png`) });
    await projector.setViewportSize({ width: 1920, height: 1080 });
    await projector.screenshot({ path: join(pictures, `${step}-${name}-projector-1080.png`) });
    await projector.setViewportSize({ width: 1280, height: 720 });
  }

  async function begin(): Promise<void> {
    step++;
    plansChosen = Promise.withResolvers();
    await press(/^Next/);
    for (const page of [phone, laptop])
      await page.getByText("until the instructor starts the game").waitFor();
    await expect.poll(() => others.every((one) => one.step === step), pollOptions).toBe(true);
    await projector.getByText("The city has money for one project").waitFor();
    await checkLayout("waiting");
    await press("Start the game");
    await phone.locator("[data-call]").waitFor();
    await projector.getByText("28 players · 29 acceptors · majority 15").waitFor();
    expect(
      (await projector.getByRole("img", { name: /^A vote sheet/ }).boundingBox())!.height,
    ).toBeGreaterThan(280);
    await checkLayout("called");
  }

  /** The two real pages answer, and then bots answer for the slow, until so many ballots have won a majority. */
  async function playUntil(ballots: number): Promise<void> {
    for (let answeredBefore = -1; ;) {
      const { tallies, majority, answered, wards } = await board();
      if ((await Promise.all([phone, laptop].map(answerOn))).includes(true)) continue;
      if (tallies.filter(({ votes }) => votes >= majority).length >= ballots) return plansChosen.resolve();
      const kind = wards.some(({ isCalled }) => isCalled) ? "hurry" : "retry";
      if (answered === answeredBefore)
        await ask(room, room.instructorKey, "POST", `evenings/${step}/board`, { kind });
      answeredBefore = answered;
    }
  }

  async function answerOn(page: Page): Promise<boolean> {
    const view = await nodeViewOf(page);
    if (view.call === null) return false;
    const call = page.locator(`[data-call="${view.call.number}"]`);
    const button = call.getByRole("button", {
      name: new Map(view.call.answers).get(answerByProtocol(view))!,
    });
    // A caller's question goes away by itself when its ward goes on. Then the next look finds another.
    await button.click({ timeout: 2_000 }).catch((error: unknown) => {
      if (!(error instanceof playwright.TimeoutError)) throw error;
    });
    await page.locator('[data-call] [aria-disabled="true"]').first().waitFor({ state: "detached" });
    return true;
  }

  async function end(verdict: string): Promise<void> {
    await press("End the game");
    await press("I cannot know", laptop);
    await projector.getByText("27 of 28 have guessed").waitFor();
    await checkLayout("asked");
    await press("One value", phone);
    for (const page of [phone, projector]) expect(await page.getByText(verdict).count()).toBe(0);
    await press("Reveal the result");
    for (const page of [phone, projector, instructor]) await page.getByText(verdict).waitFor();
    await checkLayout("told");
  }

  /** Steps through the replay from the instructor's page, and returns the decisive scene as the projector shows it. */
  async function replay(): Promise<string> {
    const { scenes } = (await board()).result!;
    let decisive = "";
    for (const index of scenes.keys()) {
      await press(index === 0 ? "Replay the game" : "Step forward");
      for (const page of [projector, instructor])
        await page
          .getByLabel("Replay")
          .getByText(`Step ${index + 1} of ${scenes.length}`)
          .waitFor();
      await checkLayout(`scene-${index + 1}`);
      const text = await projector.getByLabel("Replay").innerText();
      expect(text).not.toMatch(/Asha|Ben|Person/);
      if (text.includes("the decisive moment")) decisive = text;
    }
    await press("Back to the result");
    await projector.getByLabel("All acceptors").waitFor();
    return decisive;
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "paxoslab-cluster-"));
    [room, browser] = await Promise.all([startRoom(folder, 0, "--plan", "20-minutes"), launchBrowser()]);
    instructor = await open(1280, 900, `${room.address}instructor/#${room.instructorKey}`);
    const link = await instructor.getByRole("link", { name: "Projector" }).getAttribute("href");
    projector = await open(1280, 720, new URL(link!, room.address).href);
    [phone, laptop] = [await joinAs("Asha", 390), await joinAs("Ben", 1280)];
    others = await Promise.all(
      Array.from({ length: 26 }, async (_, nth) =>
        SimulatedPhone.join(room, `Person ${nth}`, odd[nth >> 1] ?? right),
      ),
    );
  }, 300_000);

  afterAll(async () => {
    for (const one of others) one.switchOff();
    await browser.close();
    room.kill();
    await rm(folder, { recursive: true, maxRetries: 5 });
  });

  it("the projector shows a large QR code, and a participant sees which node they are", async () => {
    expect((await projector.locator(".how-to-join svg").boundingBox())!.width).toBeGreaterThan(450);
    await phone.getByText("That is you.").waitFor();
    expect(await phone.getByText("Start the first lesson").first().isVisible()).toBe(false);
    await checkLayout("joined");
  });

  it("the game without rules chooses two values", async () => {
    await begin();
    await playUntil(2);
    await end("Two values were chosen");
    expect(await projector.locator(".stamp").count()).toBe(2);
    expect(await replay()).toMatch(/voted for both values, which no rule forbade/);
  });

  it("Paxos chooses one value despite a partition, a lost disk, a reload and a server crash", async () => {
    await begin();
    while (new Map((await nodeViewOf(phone)).notebook).get("promised") === "nothing") await answerOn(phone);
    for (const name of ["Partition the network", "Wipe an acceptor’s disk"]) await press(name);
    await projector.getByText("lost its disk").waitFor();
    await checkLayout("faults");
    const { name, notebook } = await nodeViewOf(phone);
    room.kill();
    room = await startRoom(folder, room.port);
    await phone.reload();
    await phone.getByText(`You are ${name}`).waitFor();
    expect(await phone.getByLabel("Your disk").innerText()).toContain(new Map(notebook).get("promised"));
    await press("Repair the network");
    await playUntil(2);
    await end("One value was chosen");
    expect(await replay()).toMatch(/wanted the pumps but had to propose the drains/);
  });

  it("a liar gets two values chosen, and both the replay and the saved game show the faulty step", async () => {
    await begin();
    await playUntil(2);
    await end("Two values were chosen");
    expect(await replay()).toMatch(/breaks the value-selection rule/);

    const [download] = await Promise.all([laptop.waitForEvent("download"), press("Save the game", laptop)]);
    const file = join(folder, "saved.json");
    await download.saveAs(file);
    await laptop.close();
    laptop = await open(1280, 900, `${room.address}evening/`);
    await press("Read without joining", laptop);
    await laptop.getByLabel("Open a saved game").setInputFiles(file);
    await laptop.getByText("Check each step").click();
    await laptop.getByText(/^Too late at step/).waitFor();
    if (pictures !== undefined) await laptop.screenshot({ path: join(pictures, "home.png"), fullPage: true });
    expect(errors).toEqual([]);
  });
});
