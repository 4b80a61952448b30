import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { joinLink } from "../../../src/lab/shared/room-links.ts";
import { questionsIn } from "../../../src/workshop/plan.ts";
import { shownOn } from "../../../src/lab/shared/deck/slide.ts";
import { courseDeck } from "../../lab/shared/deck/course-decks.ts";
import { needs } from "../../support/needs.ts";
import { coursePlan, lessonsOfCourse } from "../course.ts";
import { insecureHost, launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { flawsOn, settled, slideOf } from "../../lab/e2e/deck/slides.ts";
import { Server } from "./server.ts";

/** A room with the instructor's page and the projector in one browser, and three phones, whose pages are not secure contexts. */
async function openRoom(plan: string | undefined) {
  const folder = await mkdtemp(join(tmpdir(), "workshop-"));
  const room = new Server(folder);
  await room.start("--host", "127.0.0.1", "--port", "0", ...(plan ? ["--plan", plan] : []));
  const browser = await launchBrowser();
  onTestFinished(async () => {
    await browser.close();
    await room.kill();
    await rm(folder, { recursive: true, maxRetries: 5 });
  });
  const contextOf = async (width: number, height: number) =>
    browser.newContext({ ...withoutOfflineCache, reducedMotion: "reduce", viewport: { width, height } });
  const laptop = await contextOf(1280, 720);
  const instructor = await laptop.newPage();
  await instructor.goto(room.instructor);
  const [projector] = await Promise.all([
    laptop.waitForEvent("page"),
    instructor.getByRole("link", { name: "Projector" }).click(),
  ]);
  const phones = await Promise.all(
    ["Asha", "Ben", "Chitra"].map(async (name) => {
      const phone = await (await contextOf(390, 844)).newPage();
      await phone.goto(joinLink(room.address.replace("127.0.0.1", insecureHost), room.code));
      expect(await phone.evaluate(() => isSecureContext)).toBe(false);
      await phone.getByLabel("Your name").fill(name);
      await phone.getByRole("button", { name: "Join", exact: true }).click();
      await phone.getByRole("button", { name: "Raise your hand" }).waitFor();
      return phone;
    }),
  );
  const deck = async () => (await (await projector.locator("iframe").elementHandle()).contentFrame())!;
  return { room, instructor, projector, phones, deck, contextOf };
}

const hintOn = async (instructor: Page): Promise<string> =>
  instructor.locator(".lecture [role=status]").innerText();

/** Presses the key on a slide. After the step's last slide, it waits until the instructor's page has moved on. */
async function pressOnSlide(instructor: Page, projector: Page): Promise<void> {
  const stateOf = async () => [
    await instructor.locator(".present-step h2").allInnerTexts(),
    await hintOn(instructor),
  ];
  const before = await stateOf();
  // Most presses get no reply, so this asks the deck for its cue, which it sends after any reply to the press.
  const listener = await projector.evaluateHandle(() => ({
    reply: new Promise<string>((resolve) => {
      const channel = new BroadcastChannel("paxoslab:deck");
      let isTurned = false;
      channel.onmessage = ({ data: { kind } }) => {
        if (kind === "turn") channel.postMessage({ kind: "instructor", isOpen: (isTurned = true) });
        if (!isTurned || (kind !== "edge" && kind !== "cue")) return;
        channel.close();
        resolve(kind);
      };
    }),
  }));
  await instructor.keyboard.press("PageDown");
  if ((await listener.evaluate(async ({ reply }) => reply)) === "edge")
    await expect.poll(stateOf, { timeout: 30_000 }).not.toEqual(before);
}

const isInWindow = async (phone: Page, name: string): Promise<boolean> => {
  const { x, width } = (await phone.getByRole("button", { name }).boundingBox())!;
  return x >= 0 && x + width <= 390;
};

describe("a lecture in a workshop", { timeout: 400_000, ...needs(whyNoBrowser) }, () => {
  it("goes through the ninety-minute plan with PageDown, although the server is killed", async () => {
    const { steps } = await coursePlan("90-minutes");
    const asked = steps.flatMap(({ place, question }) => (question ? { lesson: place!.slug, question } : []));
    const questions = questionsIn(await lessonsOfCourse());
    const { room, instructor, projector, phones, deck } = await openRoom("90-minutes");
    const [titles, polls, slides] = [new Set<string>(), [] as string[], new Set<string>()];
    /** What the key will do. */
    const next = async (): Promise<string> => {
      let hint = "";
      await expect
        .poll(async () => (hint = await hintOn(instructor)), { timeout: 30_000 })
        .toMatch(/^PageDown will (?!open the slides|wait for the (?:game|room))/);
      return hint;
    };
    await instructor.getByText("PageDown will go to “The meeting”.").waitFor();
    const vote = async (): Promise<void> => {
      const { lesson, question } = asked[polls.length]!;
      const { right, choices } = questions.get(`${lesson}#${question}`)!;
      for (const [index, phone] of phones.entries())
        await phone
          .locator(".room-bar")
          .getByRole("radio")
          .nth((right + Math.min(index, 1)) % choices.length)
          .check();
      await (await pollScreen()).getByText("3 of 3 have answered.").waitFor();
      expect(await flawsOn(await pollScreen())).toEqual([]);
      polls.push(await slideOf(await deck()));
    };
    /** A poll about a figure stays on its slide. */
    const pollScreen = async () =>
      (await slideOf(await deck())) === "cell:when-final/2" ? deck() : projector;
    /** While the server is down, the instructor moves on and a participant checks a solution for the first time. */
    const exerciseInOutage = async (): Promise<void> => {
      const phone = phones[0]!;
      await phone.locator(".room-place a").click();
      await phone.waitForFunction(() => performance.getEntriesByName("check prepared").length > 0);
      await room.kill();
      await instructor.keyboard.press("PageDown");
      await instructor.getByText(/Waiting for the room to confirm: go to step \d+/).waitFor();
      expect(await instructor.locator(".present-step h2").innerText()).toBe("Ballots");
      await phone.getByRole("button", { name: /^Check/ }).click();
      await phone.getByText("0 of 14 points").first().waitFor();
      await room.start();
    };
    const play = async (): Promise<void> => {
      for (const phone of phones) {
        const answers = phone.locator(".ward-page [data-call] button:enabled");
        if ((await answers.count()) > 0) await answers.first().click();
      }
    };

    for (let hint = await next(); !hint.includes("Really end it"); hint = await next()) {
      for (const title of await instructor.locator(".present-step h2").allInnerTexts()) titles.add(title);
      if (hint.includes("wait for the players")) {
        await play();
        continue;
      }
      if (hint.includes("close the question")) await vote();
      if (hint.includes("dismiss"))
        await (
          await pollScreen()
        )
          .locator('li[data-right="true"]', { hasText: /✓ correct 1$|1✓$/ })
          .waitFor();
      if (hint.includes("go to “When is a value final?”")) {
        await exerciseInOutage();
        continue;
      }
      if (hint.includes("slides")) {
        await settled(await deck());
        slides.add(await slideOf(await deck()));
        expect(await isInWindow(phones[0]!, "Raise your hand")).toBe(true);
        // The hint may have been that of the slide before a poll.
        if ((await hintOn(instructor)) === hint) await pressOnSlide(instructor, projector);
        continue;
      }
      await instructor.keyboard.press("PageDown");
      if (!hint.includes("replay"))
        await expect.poll(async () => hintOn(instructor), { timeout: 30_000 }).not.toBe(hint);
    }

    for (const key of ["PageDown", "Tab", "Enter"]) await instructor.keyboard.press(key);

    await projector.getByText("Take your work home").waitFor();
    expect([...titles]).toEqual(steps.map(({ title }) => title));
    const slideAsking = async ({ lesson, question }: (typeof asked)[number]) =>
      (await courseDeck(lesson)).slides.find((slide) => shownOn(slide, "poll")?.cell === question)!.id;
    expect(polls).toEqual(await Promise.all(asked.map(slideAsking)));
    expect([...slides]).toEqual(expect.arrayContaining(["cell:title", "cell:better-vote/5", "cell:summary"]));
    expect([...slides]).not.toContain("cell:price");
  });

  it("puts any lesson on the projector without a plan, and takes the keys from either window", async () => {
    const { instructor, projector, phones, deck } = await openRoom(undefined);

    await instructor.getByLabel("On the projector").selectOption("04-duels");
    await phones[0]!.getByText("The instructor is at").waitFor();
    await instructor.locator(".slide-notes").getByText("1 /").waitFor();
    await projector.keyboard.press("PageDown");

    await instructor.locator(".slide-notes").getByText("there is no monsoon to blame").waitFor();
    expect(await slideOf(await deck())).toBe("cell:title/2");
    await instructor.close({ runBeforeUnload: true });
    await expect
      .poll(async () => {
        await projector.keyboard.press("ArrowUp");
        return slideOf(await deck());
      })
      .toBe("cell:title");
  });

  it("ends the workshop only on “Really end it”, and not on a repeated click or key", async () => {
    const { instructor, projector } = await openRoom("90-minutes");
    const button = (name: string) => instructor.getByRole("button", { name, exact: true });
    const question = instructor.getByRole("alertdialog", { name: "End the workshop?" });
    await instructor.locator(".steps").getByRole("button").last().click();
    await button("Next: end the workshop").waitFor();
    const moves: unknown[] = [];
    instructor.on("request", (request) => {
      if (request.url().endsWith("/instructor/moves")) moves.push(request.postDataJSON());
    });

    await button("Next: end the workshop").dblclick();
    await button("Keep going").click();
    await button("End the workshop").press("Enter");
    for (const key of ["Enter", "PageDown", "PageDown"]) await instructor.keyboard.press(key);
    // The second click of a double click, which lands on the button that the first has brought up.
    await button("Really end it").dispatchEvent("click", { detail: 2 });
    await question.waitFor();
    await instructor.keyboard.press("PageUp");
    await question.waitFor({ state: "detached" });
    expect(moves).toEqual([]);

    await button("End the workshop").press("Enter");
    for (const key of ["Tab", "Enter"]) await instructor.keyboard.press(key);

    await projector.getByText("Take your work home").waitFor();
    expect(moves).toEqual([{ kind: "end workshop" }]);
  });

  it("takes End, Home and B on the instructor's page", async () => {
    const { instructor, projector } = await openRoom(undefined);
    const position = instructor.locator(".slide-notes h2 .soft");
    await instructor.getByLabel("On the projector").selectOption("04-duels");
    await position.click();

    await instructor.keyboard.press("End");
    await position.getByText(/^(\d+) \/ \1$/).waitFor();
    await instructor.keyboard.press("Home");
    await position.getByText(/^1 \//).waitFor();
    await instructor.keyboard.press("b");

    await expect.poll(async () => projector.locator(".projector").getAttribute("data-blank")).toBe("true");
  });

  it("only brings the picture back at the first key after blanking, and returns to its slide after a reload", async () => {
    const { room, instructor, projector, deck } = await openRoom("90-minutes");
    const willDo = async (words: string) => instructor.getByText(`PageDown will ${words}`).waitFor();
    await instructor.getByRole("button", { name: "What does “agree” mean?", exact: true }).click();
    await willDo("go on with the slides");
    await instructor.keyboard.press("ArrowDown");
    await willDo("ask the question");
    await instructor.keyboard.press("PageDown");
    await willDo("close the question");

    await instructor.keyboard.press("b");
    await willDo("bring the picture back");
    await projector.keyboard.press("PageDown");
    await willDo("close the question");
    for (const next of ["reveal the correct answer", "dismiss the question", "go on with the slides"]) {
      await instructor.keyboard.press("PageDown");
      await willDo(next);
    }

    await expect.poll(async () => slideOf(await deck())).toBe("cell:two-kinds");
    await Promise.all([instructor.reload(), projector.reload()]);
    await willDo("go on with the slides");
    expect(await slideOf(await deck())).toBe("cell:two-kinds");
    // The poll's slide is passed over, since the room has had it.
    await instructor.keyboard.press("ArrowUp");
    await expect.poll(async () => slideOf(await deck())).toBe("cell:meaning");

    await room.kill();
    await instructor.getByRole("button", { name: "Bring everyone here" }).click();
    await instructor.getByRole("button", { name: "Withdraw" }).click();
    await instructor.getByRole("button", { name: "Show how to join" }).click();
    await room.start();
    await instructor.getByRole("button", { name: "Hide how to join" }).waitFor();
    expect(await instructor.getByText("Invitation sent").count()).toBe(0);
  });

  it("keeps a planned question's answer back, and a reader's place across a game", async () => {
    const { instructor, phones } = await openRoom("90-minutes");
    const phone = phones[0]!;
    const goTo = async (name: string | RegExp) =>
      instructor.locator(".steps").getByRole("button", { name }).click();
    await phone.goto(new URL("/lessons/01-bmc-meeting/#cell:ask-agree", phone.url()).href);
    const question = phone.locator('[data-cell="ask-agree"]');
    await question.getByText("The instructor will put this question to the room.").waitFor();
    expect(await question.locator("input:enabled").count()).toBe(0);
    await phone.mouse.wheel(0, -50);
    await instructor.locator(".places", { hasText: "(1)" }).waitFor();
    await goTo("Why your rules work");
    await question.locator("input:enabled").first().waitFor();
    const top = async () => await question.evaluate((element) => element.getBoundingClientRect().top);
    const before = await top();

    await instructor.getByRole("button", { name: /^Next: / }).click();
    await phone.locator(".ward-page").waitFor();
    await goTo("The five rules");

    await question.waitFor();
    expect(await top()).toBeCloseTo(before, -1);
  });

  it("gives the deck only to the instructor and the projector, and holds back the open poll's answer", async () => {
    const { room, instructor, phones, contextOf } = await openRoom(undefined);
    const [phone, visitor] = [phones[0]!, await (await contextOf(1280, 720)).newPage()];
    const slides = `${room.address}lessons/01-bmc-meeting/?present#cell:ask-agree`;
    await fetch(`${room.address}room/instructor/moves`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${new URL(room.instructor).hash.slice(1)}`,
        "content-type": "application/json",
      },
      body: JSON.stringify({ kind: "ask", lesson: "01-bmc-meeting", question: "ask-agree" }),
    });
    // The projector's page alone, without its key, makes nobody a presenter.
    await visitor.goto(`${room.address}projector/#wrong`);
    await visitor.getByRole("alert").waitFor();

    for (const page of [visitor, instructor]) await page.goto(slides);
    await phone.goto(slides.replace("127.0.0.1", insecureHost));

    expect(await slideOf(instructor)).toBe("cell:meaning/2");
    const statusOf = async (path: string) => (await fetch(room.address + path)).status;
    expect(await statusOf("notebooks/01-bmc-meeting.slides.json")).toBe(404);
    expect(await statusOf("room/slides/01-bmc-meeting")).toBe(401);
    for (const page of [phone, visitor]) {
      await page.getByText("only the instructor can present").waitFor();
      expect(await page.locator(".deck").count()).toBe(0);
    }
    await phone.setViewportSize({ width: 1280, height: 720 });
    await phone.getByRole("button", { name: "Show it in the lesson" }).click();
    const poll = phone.locator('[data-cell="ask-agree"]');
    await poll.getByText("The poll is open.").waitFor();
    expect(await phone.locator("a.present").count()).toBe(0);
    await poll.press("Enter");
    await phone.evaluate(async () => new Promise(requestAnimationFrame));
    expect(await poll.getAttribute("class")).not.toContain("writing");
  });

  it("shows the instructor which round of the opening game each participant has reached", async () => {
    const { instructor, phones } = await openRoom(undefined);

    await phones[0]!.locator(".board button.item").first().click();

    await instructor.getByText("1 in round 1").click();
    await instructor.locator("details[open]", { hasText: "Asha" }).waitFor();
    await instructor.getByText("2 not started").waitFor();
  });
});
