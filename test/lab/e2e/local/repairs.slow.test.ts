import { expect, onTestFinished, test } from "vitest";
import { rounds } from "../../../../src/course/repair/index.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { correctTables } from "../../../course/repair/support.ts";
import { playOn } from "../board.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { boxes, finale, firstAttack, RepairOnPage, rightCards, wholeGame } from "../opening.ts";
import { laptop, phone, visit } from "./first-visit.ts";
import { describeInBrowser } from "./suite.ts";

/** The results of somebody who has won this many rounds. */
function afterRounds(count: number) {
  const repairs = correctTables(rounds.slice(0, count)).map((table) => ({
    line: "mine",
    table,
    states: 1234,
  }));
  return { 0: { moves: [], best: count === 5 ? 5 : null, repairs } };
}

describeInBrowser("Beat the checker", {}, () => {
  test("stops round 4 at the first lost position, and says when its rule is negated", async () => {
    const { page, game, stored } = await visit({}, afterRounds(3));
    await game.press(...boxes("B1 K1"));
    await game.see("Dead end.");
    expect(await game.board.locator(".item").count()).toBe(0);
    await game.press("Undo");
    await expect.poll(stored).toMatchObject({ 0: { moves: [{ length: 4 }, { length: 2 }] } });
    await page.reload();
    await game.press("Hint");
    await game.see("tap to deliver");
    await game.press(...boxes("K2? A2? K1 K2 A2"), "Try that", ...boxes("K1? K1 B1"), "Number the attempts");
    await game.board.getByRole("cell", { name: "(after answering #2)" }).waitFor({ state: "attached" });
    expect(await game.board.getByRole("cell", { name: "closed" }).count()).toBe(0);
    await game.submit("attempt < answered");
    await game.see("Your line says when to refuse.");
  });

  test("lets the flood, the fund and the checker react to the position", async () => {
    const { game } = await visit({}, afterRounds(1));
    const scene = async () => [
      /high|low/.exec((await game.board.getAttribute("class"))!)?.[0],
      await game.board.locator(".fund").textContent(),
      await game.board.locator(".checker svg").getAttribute("aria-label"),
      await game.board.locator(".sandbags li").count(),
    ];
    await game.press(...boxes("B1"));
    expect(await scene()).toEqual([undefined, "Flood fund ₹500 crore", "The checker, searching", 1]);
    await game.press(...boxes("K2"));
    expect(await scene()).toEqual(["high", "Flood fund, frozen ₹500 crore", "The checker, laughing", 1]);
    await game.press("Repair it", rightCards[1]!, ...boxes("B2"));
    expect(await scene()).toEqual(["low", "Flood fund ₹200 crore", "The checker, sulking", 2]);
  });

  test.each([
    ["laptop", laptop],
    ["phone", phone],
  ])("on a %s, a double click on any button does what one click does", async (_, device) => {
    const { game: single } = await visit(device, afterRounds(2));
    const { page } = await visit(device, afterRounds(2));
    const double = new RepairOnPage(page, undefined, async (button) =>
      (await button.evaluate((one) => one.matches(".item")))
        ? button.click()
        : button.dblclick({ delay: 40 }),
    );
    const said = async ({ board }: RepairOnPage) =>
      board.locator(".stake, .caption, .ring").allTextContents();
    for (const name of wholeGame.slice(wholeGame.indexOf(rightCards[1]!) + 3)) {
      await Promise.all([single.press(name), double.press(name)]);
      if (name !== "Try every order") await expect.poll(async () => said(double)).toEqual(await said(single));
    }
  });

  test("ends with a challenge, whose link opens it for a stranger and leaves their game alone", async () => {
    const { page, game } = await visit(
      { permissions: ["clipboard-read", "clipboard-write"] },
      afterRounds(5),
    );
    await page.getByRole("link", { name: /^0 · / }).click();
    const win = boxes("B1? K1? K2? A2? B1 K1 K2 A2");
    await game.press("More than half.", "no late votes", win[0]!, "Undo", ...win, "Copy");
    await game.see("Copied.");
    const message = await page.evaluate(async () => navigator.clipboard.readText());
    expect(message).toBe(
      `I broke Paxos in 9 moves. Can you? ${new URL("/#without-promise-in-9", page.url()).href}`,
    );

    const stranger = await visit(phone);
    await stranger.open("/#without-promise-in-9");
    await stranger.game.see("Break Paxos in 9 moves.");
    await stranger.game.press(...win);
    await stranger.game.see("You took 8 moves.");
    await stranger.game.press("Invent Paxos yourself");
    await stranger.game.see("round 1 of 5");
  });

  test("offers a stranger the five rounds from a challenge's link that has no score", async () => {
    const { open, game } = await visit();
    await open("/#without-promise");
    await game.press("New here? Invent Paxos in five rounds");
    await game.see("round 1 of 5");
  });

  test("records the win of a player who left after the fifth rule had passed, but before its round had ended", async () => {
    const { game, stored } = await visit({}, { 0: { ...afterRounds(5)[0], best: null } });
    await game.see("Then 227 turned up.");
    await expect.poll(stored).toMatchObject({ 0: { best: 5 } });
  });

  test("asks the sixth question of whoever has won five rounds, and judges a typed answer in the chamber", async () => {
    const { repairs } = afterRounds(5)[0];
    const { page, game, stored } = await visit({}, afterRounds(5));
    await page.getByRole("link", { name: /^0 · .*✓ won/ }).click();
    await game.see("1,234 situations");
    await game.press("All but one.");
    await game.see("0 vote for the drains and 0 vote for the pumps. Nothing is signed.");
    await game.submit("voters.length >= 113");
    await game.see("The drains and the pumps are signed.");
    await game.submit("2 * voters.length > all");
    await game.see("227 vote for the pumps. The pumps are signed.");
    await expect
      .poll(stored)
      .toMatchObject({ 0: { best: 5, repairs: [...repairs, { line: "2 * voters.length > all" }] } });
  });

  test("keeps a typed rule that a card in another tab has replaced", async () => {
    const { page, game, stored } = await visit();
    await game.attack(1);
    const other = await (
      await launchBrowser()
    ).newPage({ storageState: await page.context().storageState() });
    onTestFinished(async () => other.context().close());
    await other.goto(page.url());
    const stale = new RepairOnPage(other);
    await stale.see("round 1 of 5");
    await game.submit("voters.length > 1");
    await expect.poll(stored).toMatchObject({ 0: { repairs: [{ line: "voters.length > 1" }] } });
    await stale.button(/Hint|Repair it/).waitFor();
    if (await stale.button("Hint").isVisible()) await stale.press(...firstAttack);
    await stale.press("Repair it", rightCards[0]!);
    await expect.poll(stored).toMatchObject({ 0: { replaced: [{ line: "voters.length > 1" }] } });
    await page.reload();
    await game.see("Your earlier rule: voters.length > 1");
  });

  test("lets the player finish the attack on a wrong card, and only then gives its verdict", async () => {
    const { game } = await visit();
    await game.attack(1);
    await game.press("Any two, or Bandra’s alone.", ...boxes("K2"));
    expect(await game.board.locator(".stake").textContent()).toBe("Get both plans signed. ");
    await game.press(...boxes("A2"));
    await game.see("Your rule broke.");
    await game.see("Bandra and the other two have nobody in common");
    await game.press("Try another rule");
    expect(await game.board.locator(".defeated").textContent()).toContain("alone. ✕ unsafe");
  });

  test("answers each mistake in a typed line with a sentence, and keeps the line", async () => {
    const { game } = await visit();
    await game.attack(1);
    for (const [line, sentence] of [
      ["voters.length >=", "That is not a complete line of JavaScript."],
      ["voters.lenght > 1", "voters has no property “lenght”."],
      ["voter.length > 1", "your line fails: voter is not defined."],
      ["(voters) => true", "Write only what comes after the arrow."],
      ["Math.random() < 2", "yours draws a random number"],
      ["while (true) {}", "Is there an endless loop?"],
      ["document.title = 1", "document is not defined"],
      ['"<img src=x onerror=alert(1)>"', 'your line gives "<img src=x onerror=alert(1)>"'],
      ["(postMessage({ table: 9 }), true)", "A rule must not send messages."],
      [`true${" || true".repeat(40)}`, "A line can have at most 300 characters."],
    ] as const) {
      await game.submit(line);
      await game.see(sentence);
      expect(await game.board.getByRole("textbox").inputValue()).toBe(line);
    }
    await expect.poll(() => game.board.page().workers()).toEqual([]);
    await game.submit("if (voters.includes(“Kurla”)) return true; return false;");
    await game.see("I’ve crashed Kurla.");
    await game.press(...boxes("A2"));
    await game.see("Dadar has the votes of Bandra and Andheri, and that is not enough.");
  });

  test("passes a correct line that is not ours, searches on from it, and can be stopped", async () => {
    const { page, game } = await visit({}, afterRounds(3));
    await game.attack(4);
    await game.submit("attempt >= answered || vote?.plan === plan");
    await game.press("Stop");
    await expect.poll(() => page.workers()).toEqual([]);
    await game.submit("attempt === answered");
    await game.press(...boxes("K2? A2? B1 K1 K2 A2"));
    await game.see("That is not the usual rule, but it works.");
    await game.press("Next round");
    await game.win(5, 5);
    await game.see("47,649 situations");
  });

  test("shows a stored line without running it, and resumes before a rule that does not fit", async () => {
    const repairs = [
      { line: "<b>while (true) {}</b>", table: "1110000", states: 200 },
      { line: "true", table: "00", states: 1 },
    ];
    const { page, game } = await visit({}, { 0: { moves: [], best: null, repairs } });
    await game.see("round 2 of 5");
    await game.see("enough: <b>while (true) {}</b>");
    expect(page.workers()).toEqual([]);
  });

  test("takes the place of lesson 01's cells, and completes its section when it is won there", async () => {
    const { page, game, open, stored } = await visit();
    await open("/lessons/01-bmc-meeting#cell:beat-the-checker");
    const done = page
      .locator(".contents a", { hasText: "Building a better vote" })
      .locator('[data-progress="done"]');
    await game.win(1, 4);
    expect(await done.count()).toBe(0);
    await game.win(5, 5);
    await done.waitFor({ state: "attached" });
    expect(await page.getByText(/Outside the lab|attackRule/).count()).toBe(0);
    await game.press(...finale, "Clear my rules");
    await expect.poll(stored).toMatchObject({ 0: { best: 5, repairs: [] } });
  });
});

describeInBrowser("a level of Raft", {}, () => {
  test.each([
    [
      10,
      "If its last term is at least the voter’s.",
      "ends at index 1 in term 1",
      "(candidate.term - voter.term || candidate.index - voter.index) >= 0",
    ],
    [11, "Unless it is the first entry", "does not commit entry 1", "term >= currentTerm - 1"],
  ])("%i lets its winner supply the rule, and keeps it", async (number, wrongCard, turningPoint, line) => {
    const { page, open, stored } = await visit();
    await open(`/#level-${number}`);
    const level = new RepairOnPage(page, `Level ${number}:`);
    await playOn(level.board, solutions[number]!);
    expect(await level.board.locator(".diff del").count()).toBe(0);
    await level.press("Repair it", wrongCard);
    await level.see(turningPoint);
    await page.clock.install();
    await page.clock.runFor(10_000);
    await level.button("Play").press("ArrowLeft");
    await level.board.getByRole("slider").press("ArrowRight");
    await level.see(turningPoint);
    await level.press("Try another rule");
    await level.submit(line);
    await level.see("✓ Your rule holds.");
    await level.press("Undo");
    await expect
      .poll(stored)
      .toMatchObject({ [number]: { best: solutions[number]!.length, repairs: [{ line }] } });
    await page.reload();
    expect(await level.board.locator(".diff del code").textContent()).toBe(line);
  });
});
