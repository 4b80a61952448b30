import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { exerciseScript } from "../../../src/grader/inside/bundle.ts";
import { ChildPool, Spawner } from "../../../src/grader/linux/spawner.ts";
import { JudgingThread, type JudgingResult } from "../../../src/grader/judging/thread.ts";
import { defaultLimits } from "../../../src/judge/submission/limits.ts";
import { loadExercise } from "../../../src/judge/core/index.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { firstMessage } from "./harness.ts";
import { confinedProcesses } from "./processes.ts";
import { needs } from "../../support/needs.ts";

/**
 * What if a submission did get out of its realm? Here it has: these programs are all that runs in the process, with
 * Node's modules and both pipes in their hands. They can still only talk to a judge that believes nothing.
 */
interface Escaped {
  readonly name: string;
  readonly script: string;
  readonly told: RegExp;
}

const prelude = `
  const fs = require("node:fs");
  const chunk = Buffer.alloc(1e6);
  const hear = () => {
    for (let line = ""; ;) {
      const length = fs.readSync(0, chunk);
      line += chunk.toString("utf8", 0, length);
      if (length === 0 || line.endsWith("\\n")) return line;
    }
  };
  const token = (line) => line.slice(0, line.indexOf(" "));
  const say = (text) => fs.writeSync(1, text);
  const loaded = () => say(token(hear()) + ' {"answer":null}\\n');
  say("ready\\n");
`;

const escaped: readonly Escaped[] = [
  { name: "leaves at once", script: "process.exit(0);", told: /exits its process \(exit code 0\)/ },
  {
    name: "leaves when it is asked",
    script: "loaded(); hear(); process.exit(3);",
    told: /initial exits its process \(exit code 3\)/,
  },
  {
    name: "crashes",
    script: "loaded(); hear(); throw new Error('x');",
    told: /initial exits its process \(exit code 1\)/,
  },
  // The first process of a namespace is not reached by its own signals.
  {
    name: "kills itself",
    script: "try { process.kill(process.pid, 9) } catch {}; loaded(); for (;;);",
    told: /no answer within/,
  },
  {
    name: "stops itself",
    script: "process.kill(process.pid, 'SIGSTOP'); loaded(); for (;;);",
    told: /no answer within/,
  },
  {
    name: "hangs up and stays",
    script: "loaded(); fs.closeSync(1); fs.closeSync(0); for (;;);",
    told: /no answer within/,
  },
  {
    name: "answers before it is asked",
    script: `loaded(); say('{"answer":{}}\\n'); for (;;) hear();`,
    told: /belongs to a different call|is not an answer/,
  },
  {
    name: "makes up a token",
    script: `loaded(); hear(); say('0123456789abcdef01234567 {"answer":{}}\\n'); for (;;) hear();`,
    told: /belongs to a different call/,
  },
  {
    name: "uses a token twice",
    script: `const t = token(hear()); say(t + ' {"answer":null}\\n'); hear(); say(t + ' {"answer":{}}\\n'); for (;;);`,
    told: /belongs to a different call/,
  },
  {
    name: "answers twice",
    script: `loaded(); const t = token(hear()); say((t + ' {"answer":{}}\\n').repeat(2)); for (;;) hear();`,
    told: /expected "state"|is not an answer/,
  },
  {
    name: "never ends its line",
    script: "loaded(); hear(); for (;;) say('x'.repeat(1e4));",
    told: /answers with more than 262144 bytes/,
  },
  {
    name: "says nothing but line ends",
    script: "loaded(); hear(); for (;;) say('\\n'.repeat(1e4));",
    told: /belongs to a different call/,
  },
  {
    name: "floods standard error",
    script: "loaded(); hear(); for (;;) fs.writeSync(2, 'x'.repeat(1e5));",
    told: /no answer within/,
  },
  {
    name: "says what is no JSON",
    script: "loaded(); say(token(hear()) + ' {{{\\n'); for (;;) hear();",
    told: /is not an answer/,
  },
  {
    name: "says a hundred thousand brackets",
    script: `loaded(); say(token(hear()) + ' {"answer":' + '['.repeat(3e4) + ']'.repeat(3e4) + '}\\n'); for (;;) hear();`,
    told: /nested more than 60 levels deep|is not an answer/,
  },
  {
    name: "says infinity",
    script: `loaded(); say(token(hear()) + ' {"answer":1e999}\\n'); for (;;) hear();`,
    // State may hold it, so the next question comes.
    told: /expected "state"|no answer within/,
  },
  {
    name: "says __proto__",
    script: `loaded(); say(token(hear()) + ' {"answer":{"__proto__":{"state":1}}}\\n'); for (;;) hear();`,
    told: /a field called __proto__/,
  },
  {
    name: "accuses itself of what only the judge can know",
    script: `loaded(); say(token(hear()) + ' {"threw":{"kind":"is gone","sentence":"x"}}\\n'); for (;;) hear();`,
    told: /is not an answer/,
  },
  {
    name: "claims a verdict",
    script: `loaded(); say(token(hear()) + ' {"answer":{},"points":13,"kind":"verdict"}\\n'); for (;;) hear();`,
    told: /is not an answer/,
  },
  {
    name: "says bytes that are no text",
    script: "loaded(); hear(); fs.writeSync(1, Buffer.from([255, 254, 0, 10])); for (;;) hear();",
    told: /belongs to a different call/,
  },
  {
    name: "fills buffers",
    script: "loaded(); const all = []; for (;;) all.push(Buffer.alloc(1e6, 1));",
    // On a busy machine it gets that far only in more time than it has.
    told: /exits its process \(exit code 1\)|needs more memory|no answer within/,
  },
];

const limits = { ...defaultLimits, call: 300, asleep: 3_000, heap: 16 };
const spawner = new Spawner();
const judged = new Map<Escaped, JudgingResult>();

/** Judges one after the other by one and the same thread, as in a class. */
async function judgeSome(list: Escaped[]): Promise<void> {
  const start = { script: "", heap: limits.heap, sandbox: "bubblewrap" as const };
  const pool = new ChildPool(spawner, start);
  const thread = new JudgingThread({ isolation: { kind: "bubblewrap" }, pool });
  const exercise = await exerciseScript(await loadExercise("acceptor"));
  for (let one = list.shift(); one !== undefined; one = list.shift()) {
    start.script = prelude + one.script;
    judged.set(
      one,
      await thread.judge({
        slug: "acceptor",
        seed: 1,
        sandboxCode: { exercise, submission: "", file: "acceptor.ts" },
        outside: [],
        limits,
      }),
    );
    // The one that has been starting meanwhile has the script of the last.
    await pool.close();
  }
  await thread.end();
}

describe("a submission that has escaped its realm", needs(whyNoBubblewrap()), () => {
  beforeAll(async () => {
    const list = [...escaped];
    await Promise.all([judgeSome(list), judgeSome(list)]);
  });

  afterAll(() => spawner.close());

  it.each(escaped)("gets no points if it $name", (one) => {
    const judging = judged.get(one);
    expect(judging).toMatchObject({ kind: "verdict", verdict: { points: 0 } });
    if (judging?.kind === "verdict") expect(firstMessage(judging.verdict)).toMatch(one.told);
  });

  it("leaves no process behind", () => {
    expect(confinedProcesses()).toEqual([]);
  });
});
