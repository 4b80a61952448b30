import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Papa from "papaparse";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { joinLink } from "../../../src/lab/shared/room-links.ts";
import {
  afterRedraw,
  fillEditor,
  launchBrowser,
  whyNoBrowser,
  withoutOfflineCache,
} from "../../support/browser.ts";
import { needs } from "../../support/needs.ts";
import { Server } from "./server.ts";

const course = join(import.meta.dirname, "../../../docs/example-course");

const plan = `
title: An evening about tickets
releases: true
steps:
  - title: Quorum intersection
    minutes: 13
    lesson: 01-bmc-meeting
    section: quorum-intersection
  - title: A majority vote
    minutes: 14
    lesson: 01-bmc-meeting
    section: a-majority-vote
  - title: Coffee
    minutes: 10
  - title: Your databases
    minutes: 3
    question: { ask: Which one do you run?, choices: [PostgreSQL, MySQL, another] }
  - minutes: 25
    exercise: tickets
`;

/** Two answer before the server is killed and two while it is down. cluster.slow.test.ts has a full room. */
const names = Array.from({ length: 4 }, (_, nth) => `Laptop ${nth + 1}`);

/** Notes each error that the page shows, however short: a later look would miss it. */
function noteErrors(): void {
  const errors = /.*(?:could not be loaded|cannot be loaded|have not joined this room).*\n?.*/;
  new MutationObserver(() => {
    const found = errors.exec(document.body?.innerText ?? "")?.[0];
    if (found) sessionStorage.setItem("seen errors", `${location.pathname}: ${found}`);
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

describe("a workshop whose server is killed and restarted", needs(whyNoBrowser), () => {
  let folder: string;
  let server: Server;
  let browser: Browser;
  let instructor: Page;
  let people: readonly Page[];

  const all = async <T>(deed: (page: Page, nth: number) => Promise<T>): Promise<readonly T[]> =>
    Promise.all(people.map(deed));
  const press = async (name: string | RegExp): Promise<void> =>
    instructor
      .getByRole("button", { name, exact: typeof name === "string" })
      .first()
      .click();
  const answer = async (page: Page, choice: string): Promise<void> =>
    page.getByRole("radio", { name: new RegExp(`^[A-Z] ${choice}$`) }).check();
  const results = async (): Promise<readonly Record<string, string>[]> => {
    const headers = { authorization: `Bearer ${server.instructor.split("#")[1]}` };
    const response = await fetch(`${server.address}room/instructor/results.csv`, { headers });
    const text = (await response.text()).replace(/^\uFEFF/, "").trimEnd();
    return Papa.parse<Record<string, string>>(text, { header: true }).data;
  };
  /** What somebody finds who opens the exercise's address. */
  const exerciseAccess = async (page: Page): Promise<"open" | "closed"> => {
    // The page that is left must not be the one that hears from the room.
    await page.goto("about:blank");
    const view = page.waitForResponse("**/room/view**");
    await page.goto(`${server.address}exercises/tickets/`);
    const closed = page.getByText("The instructor has not opened this exercise yet.");
    const open = page.locator(".cm-content").first();
    await (await view).finished();
    await afterRedraw(page);
    await closed.or(open).waitFor();
    return (await open.count()) > 0 ? "open" : "closed";
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "workshop-"));
    await writeFile(join(folder, "plan.yaml"), plan);
    server = new Server(folder);
    await server.start(
      "--host",
      "127.0.0.1",
      "--port",
      "0",
      "--plan",
      join(folder, "plan.yaml"),
      "--course",
      join(course, "course.yaml"),
    );
    browser = await launchBrowser();
    instructor = await (await browser.newContext(withoutOfflineCache)).newPage();
    await instructor.goto(server.instructor);
    people = await Promise.all(
      names.map(async (name, nth) => {
        // Browsers have an offline cache over HTTPS, but not in a room with plain HTTP. Both must survive the restart.
        const page = await (await browser.newContext(nth === 3 ? {} : withoutOfflineCache)).newPage();
        await page.addInitScript(noteErrors);
        await page.goto(joinLink(server.address, server.code));
        await page.getByLabel("Your name").fill(name);
        await page.getByRole("button", { name: "Join", exact: true }).click();
        return page;
      }),
    );
  });
  afterAll(async () => {
    await browser?.close();
    await server?.kill();
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  it("takes every participant to the current step", async () => {
    await all(async (page) => page.waitForURL(/#quorum-intersection$/));
    await instructor.getByText("4 here").waitFor();
  });

  it("keeps a closed exercise closed at each visit", async () => {
    for (let visit = 0; visit < 2; visit++)
      expect(await all(exerciseAccess), `visit ${visit + 1}`).toEqual(names.map(() => "closed"));
  });

  it("shows the current section on the projector, and advances within the same lesson", async () => {
    const projector = await (await browser.newContext(withoutOfflineCache)).newPage();
    const link = instructor.getByRole("link", { name: "Projector" });
    await projector.goto(new URL((await link.getAttribute("href"))!, server.address).href);
    const heading = (name: RegExp) =>
      projector.frameLocator("iframe").getByRole("heading", { name }).waitFor();
    await heading(/^The council is cut in two/);
    await press("Next: A majority vote");
    await heading(/^A majority vote/);
    await projector.context().close();
  });

  it("announces the break to every participant", async () => {
    await press("Next: Coffee");
    await all(async (page) => page.getByText("Coffee", { exact: true }).waitFor());
  });

  it("counts each answer once, including those given while the server is down", async () => {
    await press("Next: Your databases");
    await press("Ask the question of “Your databases”");
    await all(async (page, nth) =>
      nth < 2 ? answer(page, "PostgreSQL") : page.locator(".room-question").waitFor(),
    );
    await instructor.getByText("2 of 4 answered").waitFor();

    // Until then, a page still needs the server for its code.
    await all(async (page) =>
      page.waitForFunction(() => performance.getEntriesByName("prefetched").length > 0),
    );
    await server.kill();
    const { address } = server;
    // One of the first changes her mind.
    await all(async (page, nth) => (nth === 0 || nth >= 2 ? answer(page, "MySQL") : undefined));
    // Another one reads on.
    await people[3]!.getByRole("link", { name: "All lessons" }).click();
    // The room remembers its plan, its course, its host and its port.
    await server.start();
    expect(server.address).toBe(address);
    await people[3]!.getByRole("heading", { name: "Lessons", exact: true }).waitFor();

    const choices = async (): Promise<readonly string[]> =>
      (await results())
        .filter(({ question }) => question === "Which one do you run?")
        .map(({ participant, answer: choice }) => `${participant}: ${choice}`)
        .toSorted();
    const expected = names
      .map((name, nth) => `${name}: ${nth === 0 || nth >= 2 ? "MySQL" : "PostgreSQL"}`)
      .toSorted();
    await instructor.getByText("4 of 4 answered").waitFor();
    // Her first answer is among the four. Her second one may still be on its way, and a closed question takes no change.
    await expect.poll(choices).toEqual(expected);
    await press("Close the question and show the answers");
    await all(async (page) => page.locator(".room-answer", { hasText: "MySQL 3" }).waitFor());
    expect(await choices()).toEqual(expected);
  });

  it("keeps the exercise closed after the restart, and lets everybody in when the instructor opens it", async () => {
    expect(await all(exerciseAccess)).toEqual(names.map(() => "closed"));
    await press(/^Next: Tickets/);
    await press("Open the exercise");
    await all(async (page) => page.locator(".cm-content").first().waitFor());
    expect(await all(exerciseAccess)).toEqual(names.map(() => "open"));
  });

  it("judges a custom exercise in the browsers, and groups identical mistakes", async () => {
    const right = await readFile(join(course, "tickets/solution.ts"), "utf8");
    const counting = "export const nextTicket = (drawn: readonly number[]): number => drawn.length + 1;";
    const some = people.slice(0, 3);
    await Promise.all(
      some.map(async (page, nth) => {
        await fillEditor(page.locator(".cm-content").first(), nth === 0 ? right : counting);
        await page.getByRole("button", { name: /^Check/ }).click();
        await page
          .getByText(nth === 0 ? "All checks passed" : "a solution that counts the tickets")
          .first()
          .waitFor();
      }),
    );
    await instructor.getByText("2 people").waitFor();
    const checked = (await results()).filter(({ exercise }) => exercise === "tickets");
    const points = checked.map(({ participant, points: got, of }) => `${participant}: ${got} of ${of}`);
    expect(points.toSorted()).toEqual(["Laptop 1: 10 of 10", "Laptop 2: 0 of 10", "Laptop 3: 0 of 10"]);
  });

  it("shows no error to any participant", async () => {
    const seen = await all(async (page) => page.evaluate(() => sessionStorage.getItem("seen errors")));
    expect(seen).toEqual(names.map(() => null));
  });
});
