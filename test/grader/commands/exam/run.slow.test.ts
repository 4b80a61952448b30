import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { paxoslab } from "../../../support/cli.ts";
import { folderOfTest } from "../../../support/folders.ts";

async function exam(...args: readonly string[]) {
  const out = join(folderOfTest(), "new", "exam");
  const { code, stderr } = await paxoslab("exam", ...args, "--out", out);
  expect(code).toBe(0);
  const [papers, key] = ["papers.html", "key.html"].map((file) => readFileSync(join(out, file), "utf8"));
  return { stderr, papers: papers!, key: key!, articles: papers!.match(/<article>.*?<\/article>/gs)! };
}

test("by default a paper has the four questions of the core, and the key one row for it", async () => {
  const { articles, key } = await exam("--papers", "1");
  expect(articles[0].match(/<h2>/g)).toHaveLength(4);
  expect(key).toContain("--questions &quot;chosen,adopt,crash,takeover&quot; ");
  expect(key.match(/<tr><th>\d+<\/th>/g)).toHaveLength(1);
});

test("`core` stands for four questions, to which others can be added", async () => {
  const { key } = await exam("--papers", "1", "--questions", "reading,Core,crash");
  expect(key).toContain("--questions &quot;chosen,adopt,crash,takeover,reading&quot; ");
});

test("a seed draws the questions and answers that it drew in 0.4.0", async () => {
  const questions = "chosen,adopt,takeover,election,reading";
  const { key } = await exam("--papers", "1", "--seed", "7", "--questions", questions);
  expect(key.match(/(?<=<td>).*?(?=<\/td>)/g)).toEqual([
    "(a) 5<br>(b) 7",
    "(a) D<br>(b) D<br>(c) F<br>(d) E, F, Z",
    "B, P, H, U, T, D",
    "(a) S1, S2, S3, S4<br>(b) 3<br>(c) S1, S2, S3, S4<br>(d) 3",
    "(a) 3<br>(b) 2, 4",
  ]);
});

test("a guessable seed gets a warning, and a generated one does not", async () => {
  const args = ["--papers", "1", "--questions", "crash"];
  expect((await exam(...args, "--seed", "1")).stderr).toContain("easy to guess");
  expect((await exam(...args)).stderr).not.toContain("guess");
});

test("the title and the date stay text, and the key's command repeats them", async () => {
  const { papers, key } = await exam(
    "--papers",
    "1",
    "--questions",
    "crash",
    "--title",
    "</title><u>R&D",
    "--date",
    "<u>1 May",
  );
  for (const page of [papers, key]) {
    expect(page).toContain("<h1>&lt;/title&gt;&lt;u&gt;R&amp;D");
    expect(page).toContain("&lt;u&gt;1 May</small>");
    expect(page).not.toContain("<u>");
  }
  expect(key).toMatch(/--title \S+R&amp;D\S+ --date \S+1 May/);
});

test("the same seed gives the same papers, and more papers leave the earlier ones as they were", async () => {
  const two = await exam("--papers", "2", "--questions", "adopt,reading", "--seed", "re\u0301sit");
  const three = await exam("--papers", "3", "--questions", "Reading, adopt", "--seed", "résit ");
  expect(three.articles.slice(0, 2)).toEqual([...two.articles]);
  expect(new Set(three.articles.map((article) => article.replaceAll(/paper \d/gi, ""))).size).toBe(3);
});

test("without a seed each exam is new, and the seed on its key draws it again", async () => {
  const args = ["--papers", "1", "--questions", "reading"];
  const [first, second] = [await exam(...args), await exam(...args)];
  const seed = /--seed (\w{24})/.exec(first.key)![1]!;
  expect(second.papers).not.toBe(first.papers);
  expect(first.papers).not.toContain(seed);
  expect((await exam(...args, "--seed", seed)).papers).toBe(first.papers);
});

test("a seed stays text on the key", async () => {
  const { key } = await exam("--papers", "1", "--questions", "reading", "--seed", "<b>mid & final</b>");
  expect(key).toContain("&lt;b&gt;mid &amp; final&lt;/b&gt;");
});

test.each(["papers.html", "key.html"])("an earlier %s is not overwritten", async (file) => {
  const out = folderOfTest();
  mkdirSync(out, { recursive: true });
  writeFileSync(join(out, file), "last year's");
  expect(await paxoslab("exam", "--papers", "1000", "--out", out)).toMatchObject({
    code: 4,
    stderr: expect.stringContaining(`${file} already exists`),
  });
  expect(readFileSync(join(out, file), "utf8")).toBe("last year's");
});

test.each([
  [["--papers", "0"], "from 1 to 1000"],
  [["--papers", "1001"], "from 1 to 1000"],
  [["--papers", "2.5"], "from 1 to 1000"],
  [["--papers", "1", "--questions", "chosen,fast"], "chosen, adopt, crash, takeover, election and reading"],
  [["--papers", "1", "--title", "x".repeat(81)], "1 to 80 characters"],
  [["--papers", "1", "--date", "x".repeat(61)], "1 to 60 characters"],
  [["--papers", "1", "--date", "1\nMay"], "one line"],
  [["--papers", "1", "--seed", " "], "1 to 200 characters"],
])("%j is refused before anything is written", async (args, advice) => {
  const out = join(folderOfTest(), "exam");
  expect(await paxoslab("exam", ...args, "--out", out)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(advice),
  });
  expect(existsSync(out)).toBe(false);
});
