import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { enabledActions } from "../../../src/engine/check/index.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import {
  replay,
  replayText,
  suspects,
  type SuspectName,
} from "../../../src/course/systems/find-the-bug/index.ts";
import { formatStep } from "../../../src/course/systems/find-the-bug/steps.ts";

const root = join(import.meta.dirname, "../../..");
const names = Object.keys(suspects) as readonly SuspectName[];

describe.each(names)("the implementation “%s”", (name) => {
  it("is quoted verbatim in the exercise's README", async () => {
    const source = await readFile(join(root, `src/course/systems/find-the-bug/suspects/${name}.ts`), "utf8");
    const readme = await readFile(join(root, "exercises/find-the-bug/README.md"), "utf8");
    expect(readme).toContain(source.slice(source.indexOf("/** The ")).trim());
  });
});

describe.each(names)("in random runs of the implementation “%s”", (name) => {
  it("replay accepts every step that the model enables and every step that it suggests", () => {
    const { model } = suspects[name];
    const random = createRandom(7);
    for (let run = 0; run < 3; run++) {
      const lines: string[] = [];
      for (let step = 0; step < 30; step++) {
        const { state, next, broken } = replay(name, lines.join("\n"));
        if (broken !== null) break;
        const known = enabledActions(model, state)
          // The clerk is a listener, which the search never crashes. What arrives at a ward that is down is lost without a word.
          .filter((action) => action.kind !== "drop" && (action.kind !== "crash" || action.node !== 3))
          .map((action) => formatStep(action, model.nodes));
        for (const line of [...next, ...known]) {
          expect(replay(name, [...lines, line].join("\n")).impossible, line).toBeNull();
        }
        expect(next.length).toBeGreaterThanOrEqual(new Set(known).size);
        lines.push(random.pick(next));
      }
    }
  });
});

describe("replay of a typed schedule", () => {
  it("explains an impossible step and lists the possible ones", () => {
    const run = replay("acceptor", "ask Bandra\ndeliver accept from Bandra to Kurla");
    expect(run.impossible).toMatchInlineSnapshot(
      `"Step 2, “deliver accept from Bandra to Kurla”: no such message is in flight (from Bandra to Kurla: prepare 1:0)."`,
    );
    expect(run.next).toContain("deliver prepare from Bandra to Kurla");
  });

  it("asks for the ballot if a step matches two messages", () => {
    const run = replay("acceptor", "ask B\ntimer B\ndeliver prepare from B to K");
    expect(run.impossible).toMatchInlineSnapshot(
      `"Step 3, “deliver prepare from B to K”: several such messages are in flight; write “deliver prepare 1:0 from Bandra to Kurla” or “deliver prepare 2:0 from Bandra to Kurla”."`,
    );
  });

  it("replayText shows each acceptor's state", () => {
    const text = replayText(
      replay("disk", "ask Bandra\ndeliver prepare from Bandra to Kurla\ncrash Andheri"),
    );
    expect(text).toContain("Kurla: promised 1:0, accepted nothing");
    expect(text).toContain("Andheri is down");
    expect(text).toContain("\n  restart Andheri");
  });
});
