import { expect, it } from "vitest";
import { displayOf } from "../../../src/figures/index.ts";
import { exampleRuns, exampleText } from "../../../src/tools/verify/index.ts";
import type { Model } from "../../../src/engine/check/index.ts";
import { leaseModel } from "../../engine/mutants/own-protocols/lease.ts";
import { registerModel } from "../../engine/mutants/own-protocols/register.ts";

it("exampleRuns notes the step at which a property's state changes, and the final verdict", () => {
  const examples = exampleRuns(leaseModel(null), { runs: 2 });
  expect(examples.runs).toHaveLength(2);
  const [{ steps, end }] = examples.runs as [(typeof examples.runs)[number]];
  const write = steps.find(({ notes }) => notes.length > 0)!;
  expect(write.text).toMatchInlineSnapshot(
    `"store receives write (lease 2) from Bandra; it writes to disk and decides (lease 2, writer 2)."`,
  );
  expect(write.notes[0]).toMatchInlineSnapshot(
    `"a newer holder's write is the last word: true; its memory is (lease 2, writer 2)"`,
  );
  expect(write.notes[1]).toMatchInlineSnapshot(`"reached for the first time: somebody writes"`);
  expect(end).toHaveLength(1);
});

it("exampleText lists client calls and a count for each kind of step", () => {
  const examples = exampleRuns(registerModel(null), { runs: 1 });
  const text = exampleText(examples);
  expect(text).toMatch(
    /At the end:\n {2}linearizability \(register\): true; a valid linearization is: .*\n {4}Kurla: write 200 \(steps/,
  );
  expect(text).toContain("  200  message stored\n");
});

it("exampleRuns reports kinds of step that never occur", () => {
  const { steps } = exampleRuns({ ...leaseModel(null), timers: "off" });
  expect(steps).toContainEqual({ kind: "timer the lease runs out", runs: 0 });
});

it("exampleRuns' HTML shows each property's status and its reason beside every step", () => {
  const html = String(displayOf(exampleRuns(registerModel(null), { runs: 1 }))!()["text/html"]);
  const cell =
    /<td rowspan="(\d+)" class="true"><span class="property">[^<]+<\/span><strong>✓ true<\/strong>: ([^<]*)/g;
  const truths = [...html.matchAll(cell)];
  expect(truths[0]![2]).toBe("no call has been answered");
  expect(truths.at(-1)![2]).toMatch(/^a valid linearization is: .*Kurla&#39;s write 200/);
  const rows = [...html.matchAll(/<tr><td>\d*<\/td>/g)];
  expect(truths.reduce((sum, [, span]) => sum + Number(span), 0)).toBe(rows.length);
});

it("exampleRuns keeps an `eventually` property satisfied after its condition stops holding", () => {
  const lamp: Model<Lamp> = {
    protocol: {
      name: "a lamp",
      initial: () => "dark",
      step: (state, input) => {
        if (input.kind === "start") return { state, effects: [] };
        if (input.kind !== "message") return { state, effects: [{ kind: "send", to: 0, message: "on" }] };
        const next = input.message === "on" ? "bright" : "off again";
        const effects = next === "bright" ? [{ kind: "send" as const, to: 0, message: "off" as const }] : [];
        return { state: next, effects };
      },
    },
    nodes: 1,
    requests: [{ node: 0, request: "light" }],
    eventually: [
      {
        name: "there is light",
        whenever: ({ inFlight }) => inFlight.some(({ message }) => message === "on"),
        holds: ({ nodes }) => nodes[0]!.state === "bright",
      },
    ],
  };
  const [run] = exampleRuns(lamp, { runs: 1 }).runs;
  expect(run!.beginning).toMatchObject([{ verdict: "true", why: "it has not been triggered yet" }]);
  expect(run!.steps.map(({ truths }) => truths[0]!.verdict)).toEqual(["open", "true", "true"]);
  expect(run!.end).toMatchInlineSnapshot(`
    [
      "there is light: true; it has happened",
    ]
  `);
});

interface Lamp {
  readonly state: "dark" | "bright" | "off again";
  readonly message: "on" | "off";
  readonly request: "light";
  readonly persisted: never;
  readonly timer: never;
  readonly decision: never;
}
