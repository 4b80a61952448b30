import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { errors as playwright, type Browser, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SimulatedPhone, type Habit } from "../../../bench/workshop/phone.ts";
import { ask } from "../../../bench/workshop/room-client.ts";
import { startRoom, type RunningRoom } from "../../../bench/workshop/running-room.ts";
import type { BoardView, NodeView } from "../../../src/course/evening/views.ts";
import type { GameUpdate } from "../../../src/programs/lab/host/room.ts";
import { joinLink } from "../../../src/programs/lab/shared/room-links.ts";
import { byTheCard } from "../../course/evening/by-the-card.ts";
import { launchBrowser, whyNoBrowser } from "../browser.ts";
import { needs } from "../../needs.ts";

/** A folder for a picture of each screen at each step. */
const pictures = process.env["PAXOSLAB_PICTURES"];
const patience = { timeout: 90_000 };

describe("three evenings with thirty pages, and a server that is killed", needs(whyNoBrowser), () => {
  let folder: string;
  let room: RunningRoom;
  let browser: Browser;
  let [phone, laptop, instructor, projector] = [] as unknown as [Page, Page, Page, Page];
  let others: readonly SimulatedPhone[] = [];
  let step = 0;
  let plansChosen = Promise.withResolvers<void>();
  const errors: string[] = [];

  const right: Habit = async (view) => [byTheCard(view)];
  const odd: readonly Habit[] = [
    async (view) => plansChosen.promise.then(async () => right(view)),
    async (view) => (view.call!.answers.some(([answer]) => answer === "no") ? ["no"] : right(view)),
    async (view) => [byTheCard(view), "no"],
    async () => [],
  ];

  async function open(width: number, height: number, address: string): Promise<Page> {
    const page = await browser.newPage({ viewport: { width, height }, reducedMotion: "reduce" });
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
  const news = async <View>(key: string, screen: string): Promise<View> =>
    (await ask<GameUpdate<View>>(room, key, "GET", `evenings/${step}/${screen}`)).view!;
  const board = async () => news<BoardView>(room.instructorKey, "board");
  const wardOf = async (page: Page) =>
    news<NodeView>(await page.evaluate(() => localStorage.getItem("paxoslab:room:key")!), "ward");

  async function look(name: string): Promise<void> {
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    if (pictures === undefined) return;
    for (const [screen, page] of Object.entries({ phone, projector, instructor }))
      await page.screenshot({ path: join(pictures, `${step}-${name}-${screen}.png`) });
  }

  async function begin(): Promise<void> {
    step++;
    plansChosen = Promise.withResolvers();
    await press(/^Next/);
    for (const page of [phone, laptop]) await page.getByText("You will be assigned a node").waitFor();
    await expect.poll(() => others.every((one) => one.step === step), patience).toBe(true);
    await projector.getByText("The city can fund only one project").waitFor();
    await look("waiting");
    await press("Start the game");
    await phone.locator("[data-call]").waitFor();
    await projector.getByText("28 players · 29 nodes · majority 15").waitFor();
    await look("called");
  }

  /** The two real pages answer until their telephones are quiet, and so many plans are chosen. */
  async function playUntil(plans: number): Promise<void> {
    for (;;) {
      const { tallies, majority } = await board();
      const chosen = new Set(tallies.filter(({ votes }) => votes >= majority).map(({ plan }) => plan));
      const answered = await Promise.all([phone, laptop].map(answerOn));
      if (chosen.size >= plans && !answered.includes(true)) return plansChosen.resolve();
    }
  }

  async function answerOn(page: Page): Promise<boolean> {
    const view = await wardOf(page);
    if (view.call === null) return false;
    const call = page.locator(`[data-call="${view.call.number}"]`);
    const button = call.getByRole("button", { name: new Map(view.call.answers).get(byTheCard(view))! });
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
    await look("asked");
    await press("One value", phone);
    for (const page of [phone, projector]) expect(await page.getByText(verdict).count()).toBe(0);
    await press("Reveal the result");
    for (const page of [phone, projector, instructor]) {
      await page.getByText(verdict).waitFor();
      await page.locator(".player").waitFor();
    }
    await look("told");
    await projector.getByText("Check each step").click();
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

  it("decides two plans without rules", async () => {
    await begin();
    await playUntil(2);
    await end("Two values were chosen");
    await projector.getByText(/correct node prepares ballot 1:0/).waitFor();
  });

  it("decides one with the rules, through a flood, a crash, a reload and the death of the server", async () => {
    await begin();
    while (new Map((await wardOf(phone)).notebook).get("promised") === "nothing") await answerOn(phone);
    for (const name of ["Partition the network", "Drop every third", "Add a rival proposer", "Crash a node"])
      await press(name);
    await projector.locator('[data-down="true"]').waitFor();
    await look("faults");
    const { name } = await wardOf(phone);
    room.kill();
    room = await startRoom(folder, room.port);
    await phone.reload();
    await phone.getByText(`You are ${name}`).waitFor();
    expect(await phone.getByLabel("Your disk").innerText()).toMatch(/promised\s+1:\d+/);
    await press("Heal links");
    await press("Make proposers retry");
    await playUntil(1);
    await end("One value was chosen");
  });

  it("decides two with a liar, whose step the room finds, and finds again at home", async () => {
    await begin();
    await playUntil(2);
    await end("Two values were chosen");
    const found = await projector.getByText(/^Too late at step/).innerText();
    await press("Step through the run", projector);
    await projector.getByText(/^step 1 of/).waitFor();
    await projector.getByRole("slider").fill(/\d+/.exec(found)![0]);
    await press(/breaks a rule here/, projector);
    await projector.getByText(/Yes\. A correct node proposes “drains”/).waitFor();
    await look("found");
    expect(await projector.locator("main").innerText()).not.toMatch(/Asha|Ben|Person/);

    const [download] = await Promise.all([laptop.waitForEvent("download"), press("Save the game", laptop)]);
    const file = join(folder, "saved.json");
    await download.saveAs(file);
    await laptop.close();
    laptop = await open(1280, 900, `${room.address}evening/`);
    await press("Read without joining", laptop);
    await laptop.getByLabel("Open a saved game").setInputFiles(file);
    await laptop.getByText("Check each step").click();
    await laptop.getByText(found).waitFor();
    if (pictures !== undefined) await laptop.screenshot({ path: join(pictures, "home.png"), fullPage: true });
    expect(errors).toEqual([]);
  });
});
