import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { loadModel } from "../../src/tools/protocol-file/exported-model.ts";
import type { ProtocolTypes } from "../../src/protocols/core/index.ts";
import {
  families,
  familyNamed,
  outcomeOf,
  resultText,
  resolveSettings,
  verify,
  type VerificationResult,
} from "../../src/tools/verify/index.ts";
import { boardPlayback } from "../../src/tools/board/playback.ts";
import { runOf } from "../../src/tools/board/run.ts";
import { displayOf } from "../../src/figures/index.ts";
import { explorer, messageSetExplorer } from "../../src/engine/check/index.ts";
import { verifyExitCode } from "../../src/tools/commands/exit-codes.ts";

const page = await readFile(new URL("../../docs/checker.md", import.meta.url), "utf8");
const modelling = await readFile(new URL("../../docs/modelling.md", import.meta.url), "utf8");

const example = async (name: string): Promise<string> =>
  readFile(new URL(`../../docs/examples/${name}`, import.meta.url), "utf8");
const [lock, desks, lease] = await Promise.all([
  example("lock.ts"),
  example("desks.ts"),
  example("lease.ts"),
]);
/** The code that the two pages print. */
const excerpts = Array.from((page + modelling).matchAll(/```ts\n(.*?)```/gs), ([, code = ""]) => code);
const excerpt = (start: string): string => excerpts.find((code) => code.startsWith(start))!;

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "checker-page-"));
});
afterAll(async () => rm(folder, { recursive: true }));

async function verifyCode(name: string, code: string): Promise<VerificationResult<ProtocolTypes>> {
  const path = join(folder, name);
  await writeFile(path, code);
  const { model } = await loadModel(path);
  return verify(model);
}

describe("the lock in docs/checker.md", () => {
  it("violates “one holder” in the stated number of steps", async () => {
    const { outcome, counterexample } = await verifyCode("my-lock.ts", lock);
    expect(outcome).toEqual({ kind: "violated", property: "one holder" });
    expect(page).toContain(` ${counterexample?.script.length} steps`);
  });

  it("holds once `save` is uncommented", async () => {
    const mended = lock.replace("// this.save()", "this.save()");
    expect(mended).not.toBe(lock);
    const { outcome, vacuous } = await verifyCode("mended-lock.ts", mended);
    expect(outcome).toEqual({ kind: "held" });
    expect(vacuous).toEqual([]);
  });
});

it("the pages' excerpts match the example files, and their invariants work in the lock's model", async () => {
  expect(lock).toContain(excerpt("export default {"));
  expect(desks).toContain(excerpt("  eventually: ["));
  const { properties } = await verifyCode(
    "invariants.ts",
    lock.replace("  crashes: {", `${excerpt("  invariants: [")}  crashes: {`),
  );
  expect(properties).toContain("few messages are in flight");
});

describe("the snippets in docs/modelling.md", () => {
  /** One node, whose state changes whenever its timer fires. */
  const ticking = (initial: string, next: string, keys: string): string => `
    const effects = [{ kind: "set-timer", timer: "tick", after: { min: 1, max: 1 } }];
    const step = (state, input) => ({ state: input.kind === "timer" ? ${next} : state, effects });
    export default { protocol: { name: "ticks", initial: () => (${initial}), step }, nodes: ["Kurla"], ${keys} };`;

  it("explain a violated invariant", async () => {
    const model = ticking("1", "state - 1", excerpt("  invariants: [{"));
    const result = await verifyCode("explain.ts", `const isOverdrawn = ({ state }) => state < 0; ${model}`);
    expect(resultText(result)).toContain("after 2 steps: Kurla is overdrawn");
  });

  it.each([
    ["ballot", "state.ballot + 1", 3],
    ["log", "[...state.log, 0]", 4],
  ])("bound a %s that keeps growing", async (field, next, states) => {
    const keys = `invariants: [() => true], ${excerpt("  within: {")}`;
    const model = ticking("{ ballot: 0, log: [] }", `{ ...state, ${field}: ${next} }`, keys);
    expect(await verifyCode(`within-${field}.ts`, model)).toMatchObject({
      outcome: { kind: "held" },
      report: { states },
    });
  });

  it.each([
    ["Echo", "held"],
    ["WithLiar", "violated"],
  ])("make a sender equivocate: with `%s`, agreement is %s", async (name, kind) => {
    const model = `
      import { Process, protocolOf } from "paxoslab/core";
      import { agreement } from "paxoslab/properties";
      class Echo extends Process<Echo> {
        hasDecided = false;
        onStart() {
          if (this.id === 0) this.broadcast("echo", { value: "a" });
        }
        onEcho({ value }: { value: string }) {
          if (!this.hasDecided) this.decide({ value });
          this.hasDecided = true;
        }
      }
      ${excerpt("class WithLiar")}
      export default { protocol: protocolOf(${name}, 4), nodes: 4, network: { kind: "set" }, properties: [agreement()] };`;
    expect((await verifyCode(`byzantine-${kind}.ts`, model)).outcome.kind).toBe(kind);
  });
});

describe("the phrases in docs/modelling.md", () => {
  const phrases = excerpt("  phrases: {");

  it("narrate a run when they are a key of the model", async () => {
    const said = await verifyCode("said-lock.ts", lock.replace("  crashes: {", `${phrases}  crashes: {`));
    const text = resultText(said);
    expect(text).toContain("A client asks Bandra to get the lock; Bandra sends the question → the clerk.");
    const drawn = String(displayOf(said)!()["text/html"]);
    expect(drawn).toContain('"text":"the question"');
    expect(drawn).toContain('"mark":"enters"');
  });

  it("narrate a run when they are a named export", async () => {
    const named = `export const phrases = ${phrases.replace("phrases:", "").trim().replace(/,$/, "")};`;
    const text = resultText(
      await verifyCode(
        "named-lock.ts",
        `${lock}\n${named.replace("(message)", "(message: { kind: string })")}`,
      ),
    );
    expect(text).toContain("Bandra sends the question → the clerk.");
  });
});

describe("the picture in docs/modelling.md", () => {
  const picture = excerpt("const picture");

  /** Both clients ask for the lock, and the clerk ignores the second. */
  async function contend(name: string, code: string) {
    const path = join(folder, name);
    await writeFile(path, code + lock.replace("  crashes: {", "  phrases: { picture },\n  crashes: {"));
    const { model } = await loadModel(path);
    const script = [1, 2].flatMap(
      (node) =>
        [
          { kind: "request", node, request: { kind: "access" } },
          { kind: "deliver", from: node, to: 0, message: { kind: "claim" } },
        ] as const,
    );
    const { cards, letters, situations } = boardPlayback(runOf(model, script));
    const last = situations.at(-2)!.moves[0]!;
    const words = letters.map(({ face }) => face?.word);
    return { clerk: cards[last.cards![0]![1]]!, words, refusal: last.refusal };
  }

  it("draws the holder and the messages, and explains the refusal", async () => {
    expect(await contend("pictured-lock.ts", picture)).toMatchObject({
      clerk: { picture: { memory: [["holder", { token: "Bandra" }]] } },
      words: ["request", "grant"],
      refusal: { reason: "The lock is taken.", label: "holder" },
    });
  });

  it("gives the quoted clue if removing the obstacle does not help", async () => {
    const { refusal } = await contend("clue-lock.ts", picture.replace("holder: null", "holder: 2"));
    expect(refusal?.isClue).toBe(true);
    expect(modelling.replaceAll("\n", " ")).toContain(`“${refusal?.reason}”`);
  });

  it("falls back on the raw fields if it throws", async () => {
    const { clerk } = await contend("throwing-lock.ts", picture.replace("({})", "{ throw new Error(); }"));
    expect(clerk.picture).toBeUndefined();
    expect(clerk.memory).toEqual([["holder", "1"]]);
  });
});

describe("the two desks in docs/modelling.md", () => {
  it("violate liveness with the cycle that the page shows", async () => {
    const found = await verifyCode("desks.ts", desks);
    expect(found.outcome).toEqual({ kind: "violated", property: "who waits is served" });
    const [, shown = ""] = /```text\n( {3}1\. A client asks Kurla.*?)```/s.exec(modelling)!;
    expect(resultText(found)).toContain(shown);
  });

  it("serve the client once the second one is open", async () => {
    const mended = desks.replace("// if (this.id === 2)", "if (this.id === 2)");
    expect(mended).not.toBe(desks);
    expect((await verifyCode("mended-desks.ts", mended)).outcome).toEqual({ kind: "held" });
  });
});

describe("the lease in docs/modelling.md", () => {
  it("satisfies its properties, and not vacuously", async () => {
    const { outcome, vacuous } = await verifyCode("lease.ts", lease);
    expect([outcome, vacuous]).toEqual([{ kind: "held" }, []]);
  });

  it("fails as shown if a worker measures it from the arrival of the grant", async () => {
    const wrong = lease.replace("const left = this.askedAt", "const left = this.now");
    const [, shown = ""] = /```text\n(Violated: one worker at a time.*?)```/s.exec(modelling)!;
    expect(resultText(await verifyCode("wrong-lease.ts", wrong))).toContain(shown);
  });
});

it("docs/checker.md names the exit code of each verdict", () => {
  const { ok: held, violated, boundReached, vacuous } = verifyExitCode;
  const codes = { held, violated, "bound reached": boundReached, vacuous, "not decided": vacuous };
  for (const [verdict, code] of Object.entries(codes)) expect(page).toContain(`| ${verdict} | ${code} |`);
});

const protocols = await readFile(new URL("../../src/protocols/README.md", import.meta.url), "utf8");
const rows = Array.from(
  protocols.matchAll(/^\| `(?<name>[\w-]+)` \|.*\| (?<states>[\d,]+) \| (?<verdict>held|violated) \|$/gm),
  ({ groups }) => ({
    name: groups!["name"]!,
    states: Number(groups!["states"]!.replaceAll(",", "")),
    verdict: groups!["verdict"]!,
  }),
);

describe("the models in src/protocols/README.md", () => {
  it("include every built-in model, in the order of the help", () => {
    expect(rows.map(({ name }) => name)).toEqual(families.map(({ name }) => name));
  });

  for (const { name, states, verdict } of rows) {
    it(`${name} has the number of states and the verdict that the page says`, () => {
      const family = familyNamed(name)!;
      const subject = family.subject(resolveSettings(family, {}));
      const search = subject.kind === "protocol" ? explorer(subject.model) : messageSetExplorer(subject.spec);
      while (search.advance(10_000));
      const report = search.report();
      expect([report.states, outcomeOf(report).kind]).toEqual([states, verdict]);
    });
  }
});
