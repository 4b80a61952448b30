import { copyFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { startWorkshop } from "../../../src/workshop/index.ts";
import { fillRoom } from "./busy-room.ts";

export interface Pictures {
  readonly folder: string;
  readonly widths: readonly number[];
  readonly schemes: readonly ("light" | "dark")[];
}

/** The instructor's page of a room with 28 people, and what the projector shows. */
export async function takeWorkshopPictures(
  browser: Browser,
  { folder, widths, schemes }: Pictures,
): Promise<void> {
  const home = await mkdtemp(join(tmpdir(), "paxoslab-screenshots-"));
  const keys = await fillRoom(home);
  const options = { host: "127.0.0.1", port: 8270, name: "Monsoon", plan: "three-hours", tls: undefined };
  const room = await startWorkshop({ ...options, folder: home });
  const reconnect = async (key: string): Promise<unknown> =>
    fetch(`${room.address}room/view`, { headers: { authorization: `Bearer ${key}` } });
  const scenes: Readonly<Record<string, (page: Page) => Promise<void>>> = {
    async instructor(page) {
      await Promise.all(keys.map(reconnect));
      await page.goto(room.instructorAddress);
      await page.getByText("What is a nack for?").waitFor();
    },
    async present(page) {
      await page.goto(room.instructorAddress);
      const link = page.getByRole("link", { name: "Projector" });
      await page.goto(new URL((await link.getAttribute("href"))!, room.address).href);
      await page.locator(".poll li").first().waitFor();
    },
  };
  try {
    for (const colorScheme of schemes) {
      for (const width of widths) {
        const viewport = { width, height: 800 };
        const page = await browser.newPage({ viewport, colorScheme, reducedMotion: "reduce" });
        for (const [name, arrive] of Object.entries(scenes)) {
          await arrive(page);
          await page.evaluate(async () => document.fonts.ready);
          await page.screenshot({ path: join(folder, `${name}-${width}-${colorScheme}.png`) });
        }
        await page.close();
      }
    }
    if (!schemes.includes("light") || !widths.includes(1280)) return;
    for (const name of Object.keys(scenes)) {
      await copyFile(join(folder, `${name}-1280-light.png`), `docs/workshop-${name}.png`);
    }
  } finally {
    await room.close();
    await rm(home, { recursive: true, maxRetries: 5 });
  }
}
