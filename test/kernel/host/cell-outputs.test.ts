import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { CellOutputs, CellRequests, renderBars } from "../../../src/kernel/host/cell-outputs.ts";
import { newMessage } from "../../../src/kernel/messaging/message.ts";
import type { BarState } from "../../../src/kernel/worker/protocol.ts";

describe("a cell's stream output", () => {
  let published: string[];
  let outputs: CellOutputs;
  beforeEach(() => {
    vi.useFakeTimers();
    published = [];
    outputs = new CellOutputs((id, _, { name, text }) =>
      published.push(`${id} ${String(name)} ${String(text)}`),
    );
  });
  afterEach(() => vi.useRealTimers());

  it("is joined if it comes in quick succession", () => {
    for (const text of "abc") outputs.print(1, "stdout", text);
    expect(published).toEqual([]);
    vi.advanceTimersByTime(20);
    expect(published).toEqual(["1 stdout abc"]);
  });

  it("keeps the order of the two streams, and is left out if it is empty", () => {
    for (const text of "1234") outputs.print(1, text === "3" ? "stderr" : "stdout", text);
    outputs.print(2, "stdout", "");
    outputs.flush();
    expect(published).toEqual(["1 stdout 12", "1 stderr 3", "1 stdout 4"]);
  });

  it("is not held back until a flood ends", () => {
    for (let line = 0; line < 100; line += 1) outputs.print(1, "stdout", "x".repeat(1_000));
    expect(published.length).toBeGreaterThan(0);
  });
});

const request = (code: string) => ({
  identities: [],
  message: newMessage("execute_request", "s", { code }),
});

/** A cell that has run and was answered. */
function ran(requests: CellRequests, code: string): number {
  const id = requests.add(request(code), false);
  requests.latest = id;
  requests.begin(id);
  requests.end(id);
  return id;
}

it("CellRequests keeps the request header of a finished cell until it is released", () => {
  const requests = new CellRequests();
  const id = ran(requests, "setInterval(tick)");
  ran(requests, "1");
  expect(requests.get(id)?.request.message).toMatchObject({
    header: { msg_type: "execute_request" },
    content: {},
  });
  requests.release([id]);
  expect(requests.get(id)).toBeUndefined();
});

it("CellRequests keeps a released or rejected cell only while it is the latest", () => {
  const requests = new CellRequests();
  const refused = requests.add(request("syntax error"), false);
  requests.latest = refused;
  requests.end(refused);
  expect(requests.get(refused)).toBeDefined();
  const latest = ran(requests, "1");
  expect(requests.get(refused)).toBeUndefined();
  requests.release([latest]);
  expect(requests.get(latest)).toBeDefined();
  ran(requests, "2");
  expect(requests.get(latest)).toBeUndefined();
});

it("CellRequests keeps a cell whose process has died until its request ends", () => {
  const requests = new CellRequests();
  const id = requests.add(request("process.exit()"), false);
  requests.begin(id);
  requests.release();
  expect(requests.get(id)).toBeDefined();
  requests.end(id);
  expect(requests.get(id)).toBeUndefined();
});

const running: BarState = { label: "", count: 0, elapsedMs: 0, phase: "running" };
const text = (bar: Partial<BarState>): string => renderBars([{ ...running, ...bar }])["text/plain"] ?? "";
const html = (bar: Partial<BarState>): string => renderBars([{ ...running, ...bar }])["text/html"] ?? "";

it("renderBars shows count, rate, elapsed time and remaining time", () => {
  expect(text({ label: "Runs", count: 25, total: 100, elapsedMs: 10_000 })).toBe(
    "Runs █████░░░░░░░░░░░░░░░ 25/100 · 2.5/s · 10 s, 30 s left",
  );
  expect(text({ count: 3, total: 7_203, elapsedMs: 3_000 })).toContain(
    "3/7,203 · 1.0/s · 3.0 s, 2:00:00 left",
  );
  expect(text({ count: 3, elapsedMs: 60_000 })).toBe("3 · 3.0/min · 1:00");
  expect(text({ count: 3, elapsedMs: 7_200_000 })).toBe("3 · 1.5/h · 2:00:00");
  expect(text({ count: 100_000, elapsedMs: 500 })).toBe("100,000 · 200,000/s · 0.5 s");
  expect(text({ total: 4 })).toBe("░░░░░░░░░░░░░░░░░░░░ 0/4 · 0.0 s");
});

it("renderBars shows whether a bar is done, stopped, failed, interrupted or lost", () => {
  const bar = { count: 5, total: 10, elapsedMs: 1_000 };
  expect(text({ ...bar, count: 10, phase: "done" })).toBe("████████████████████ 10/10 done · 10/s · 1.0 s");
  for (const phase of ["stopped", "failed", "interrupted"] as const) {
    expect(text({ ...bar, phase })).toBe(`██████████░░░░░░░░░░ ${phase} at 5/10 · 5.0/s · 1.0 s`);
  }
  expect(text({ ...bar, phase: "lost" })).toMatchInlineSnapshot(
    `"██████████░░░░░░░░░░ lost at 5/10 or later, when the process ended"`,
  );
  expect(text({ count: 7, elapsedMs: 1_000, phase: "done" })).toBe(
    "████████████████████ 7 done · 7.0/s · 1.0 s",
  );
  expect(text({ phase: "done", total: 0 })).toBe("████████████████████ 0/0 done · 0.0 s");
});

it("renderBars omits the bar and the remaining time once the count exceeds the total", () => {
  expect(text({ count: 11, total: 10, elapsedMs: 1_000 })).toBe("11/10 · 11/s · 1.0 s");
});

it("renderBars emits a labelled <progress>, without a value while the total is unknown", () => {
  expect(html({ label: `<"a">`, count: 1, total: 4 })).toContain(
    `<progress aria-label="&lt;&quot;a&quot;&gt;" max="1" value="0.2500"`,
  );
  expect(html({ count: 1 })).toMatch(/<progress aria-label="Progress" max="1" style=/);
  expect(html({ count: 1, phase: "interrupted" })).toContain(`value="0.0000"`);
});

it("renderBars shows at most 20 bars and counts the rest", () => {
  const bars = Array.from({ length: 50 }, () => running);
  const view = renderBars(bars);
  expect(view["text/html"]?.match(/<progress/g)).toHaveLength(20);
  expect(view["text/plain"]).toMatch(/… and 30 more$/);
});
