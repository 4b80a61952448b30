import type { Browser, Locator } from "playwright-core";
import sharp from "sharp";
import { boxes, firstAttack, RepairOnPage, rightCards } from "../opening.ts";

/** The film advances the stage's animations by this much for each frame, and plays them at two thirds of their speed. */
const frameMs = 40;

/** Shows the board's animations at this time, and returns whether any of them goes on after it. */
const seek = async (board: Locator, ms: number): Promise<boolean> =>
  board.evaluate((element, time) => {
    const animations = element.getAnimations({ subtree: true });
    for (const animation of animations) animation.currentTime = time;
    return animations.some(({ effect }) => {
      const end = Number(effect!.getComputedTiming().endTime);
      return time < end && end < Infinity;
    });
  }, ms);

/** Films the start page's game up to the defeat of a wrong rule, so that no correct rule is given away. */
export async function takeGamePicture(browser: Browser, lab: string, file: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1200, height: 770 } });
  await page.clock.install();
  await page.goto(lab);
  const board = page.locator(".board");
  await board.locator(".stage").waitFor();
  await page.evaluate(async () => document.fonts.ready);
  // Screenshots are slow, so the page's animations and timers advance only when the film does.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Animation.setPlaybackRate", { playbackRate: 0 });
  await page.clock.pauseAt(Date.now() + 60_000);

  const frames: { image: Buffer; delay: number }[] = [];
  const hold = async (delay: number): Promise<void> => {
    const clip = (await board.boundingBox())!;
    frames.push({ image: await page.screenshot({ clip }), delay });
  };
  const game = new RepairOnPage(page, undefined, async (button) => {
    await button.evaluate(({ style }) => (style.outline = "3px solid #dd6b00"));
    await hold(700);
    await button.evaluate(({ style }) => (style.outline = ""));
    await button.click();
    await page.clock.runFor(100);
    for (let ms = 0; await seek(board, ms); ms += frameMs) await hold(1.5 * frameMs);
    await hold(1200);
  });
  await hold(1500);
  await game.press(...firstAttack, "Repair it", rightCards[0]!, ...boxes("B1 K1 A2 K2"));
  await hold(4000);
  await page.close();

  await sharp(
    frames.map(({ image }) => image),
    { join: { animated: true, background: "white" } },
  )
    .gif({ delay: frames.map(({ delay }) => delay), colours: 128, dither: 0, interFrameMaxError: 4 })
    .toFile(file);
}
