import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "vitest";
import { labLink } from "../../../support/browser.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

describeLab("signing in to the lab", (visit) => {
  test("another local server receives the cookie, but cannot start a kernel or read a lesson with it", async () => {
    await using other = createServer(({ headers }, response) =>
      response.setHeader("connection", "close").end(headers.cookie),
    );
    const { hostname, origin } = new URL(visit.lab.url);
    await once(other.listen(0, hostname), "listening");
    const page = await visit.open(`http://${hostname}:${(other.address() as AddressInfo).port}/`);
    const headers = { cookie: await page.locator("body").innerText(), origin };
    other.closeAllConnections();
    const statusOf = async (method: string, path: string) =>
      (await fetch(visit.address(path), { method, headers })).status;
    expect(await statusOf("GET", "/")).toBe(200);
    expect(await statusOf("POST", "/api/kernels")).toBe(401);
    expect(await statusOf("GET", "/lab/api/lessons/00-first-steps")).toBe(401);
  });

  test("a link keeps its anchor, and leaves no secret in the address bar", async () => {
    const page = await visit.open(`${labLink(visit.lab.url, "/")}#anchor`);
    expect(page.url()).toBe(visit.address("/#anchor"));
  });

  test("a bookmark opens the lab after the cookie has expired, and a link with a wrong key changes nothing", async () => {
    const page = await visit.open("/?key=wrong");
    await page.context().clearCookies();
    await new LessonOnPage(await visit.open("/lessons/00-first-steps")).kernelIs("idle");
    // The new cookie outlives the browser's process.
    const [cookie] = await page.context().cookies();
    expect(cookie?.expires).toBeGreaterThan(Date.now() / 1000);
  });
});
