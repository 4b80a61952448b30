import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { root } from "../../../dev/places.ts";
import type { Solution } from "../../../src/lab/host/exercises.ts";

it("npm run dev serves the lab and the site from the web UI's sources", async () => {
  const dev = spawn(process.execPath, [join(import.meta.dirname, "../../../dev/index.ts")], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(() => void dev.kill());
  let printed = "";
  dev.stdout.setEncoding("utf8").on("data", (text: string) => (printed += text));
  await expect.poll(() => printed).toContain("Ctrl-C");
  const [, lab = "", site = ""] = /The lab +(\S+)\s+The site +(\S+)/.exec(printed)!;

  const lesson = await (await fetch(`${site}lessons/01-bmc-meeting/`)).text();
  expect(lesson).toContain("227 corporators must agree");
  expect(lesson).toContain('src="/site/main.tsx"');

  const welcome = await fetch(lab, { redirect: "manual" });
  const cookie = welcome.headers.get("set-cookie")!.split(";", 1)[0]!;
  expect(await (await fetch(new URL("/", lab), { headers: { cookie } })).text()).toContain("/main.tsx");
  expect((await fetch(new URL("/", lab))).status, "without the token").toBe(401);
  const exercise = "acceptor";
  const solution = join(root, "exercises", exercise, `${exercise}.ts`);
  const before = await readFile(solution, "utf8");
  const url = new URL(`/lab/api/exercises/${exercise}/solution`, lab);
  const authorization = `token ${new URL(lab).searchParams.get("token")}`;
  const { revision } = (await (await fetch(url, { headers: { authorization } })).json()) as Solution;
  const saved = await fetch(url, {
    method: "PUT",
    headers: { authorization, "content-type": "application/json" },
    body: JSON.stringify({ text: "// typed in the page\n", revision }),
  });
  expect(saved.status).toBe(200);
  expect(await readFile(solution, "utf8"), "the course's own file").toBe(before);
  const program = await fetch(new URL("/main.tsx", lab));
  expect(program.headers.get("content-type")).toContain("javascript");

  dev.kill("SIGINT");
  expect(await once(dev, "close")).toEqual([0, null]);
});
