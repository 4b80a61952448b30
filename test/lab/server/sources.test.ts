import { expect, test } from "vitest";
import { resolveSourceLink } from "../../../src/lab/client/address.ts";
import { known, serverOfSuite } from "./server-for-tests.ts";

const server = serverOfSuite();
const hiding = serverOfSuite({ hiddenSolutions: ["proposer"] });
const get = async (url: string, headers = known) => server.ask("GET", url, undefined, headers);

test.each([
  ["../src/protocols/single-decree/acceptor.ts", "onPrepare"],
  ["../docs/glossary.md#paxos", "# Glossary"],
])("the link %s in a lesson opens that file as plain text", async (href, text) => {
  const response = await get(resolveSourceLink(href)!);
  expect(response.headers["content-type"]).toBe("text/plain; charset=utf-8");
  expect(response.body).toContain(text);
});

test.each([
  "package.json",
  "solutions/acceptor/acceptor.ts",
  "src/judge/core/catalogue.ts",
  "src/protocols/..%2F..%2Fsolutions/acceptor/acceptor.ts",
  "src/protocols/missing.ts",
])("/source returns 404 for %s", async (path) => {
  expect((await get(`/source/${path}.txt`)).statusCode).toBe(404);
});

test("a course that hides a solution withholds the sources, but not the manual", async () => {
  expect((await hiding.ask("GET", "/source/src/protocols/single-decree/proposer.ts.txt")).body).toContain(
    "is not shown",
  );
  expect((await hiding.ask("GET", "/source/docs/glossary.md.txt")).body).toContain("# Glossary");
});

test("/source requires the token", async () => {
  const { host } = known;
  expect((await get("/source/docs/glossary.md.txt", { host } as typeof known)).statusCode).toBe(401);
});
