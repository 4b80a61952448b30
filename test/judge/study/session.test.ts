import { array, constantFrom, integer, nat, property } from "fast-check";
import { stripVTControlCharacters } from "node:util";
import { describe, expect, it } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import type { Checked } from "../../../src/judge/study/check-exercise.ts";
import {
  afterAttempt,
  noProgress,
  untouched,
  type Progress,
} from "../../../src/judge/study/progress-record.ts";
import { screen, scrolledIn } from "../../../src/judge/study/screen.ts";
import {
  advance,
  emptySession,
  type Happening,
  type Key,
  type Session,
} from "../../../src/judge/study/session.ts";
import { always } from "../../support/always.ts";

const hints = [1, 2, 3].map((nth) => ({ title: `Hint ${nth}`, text: `Text ${nth}` }));

const begun: Session = advance(emptySession, {
  kind: "begun",
  slug: "acceptor",
  file: "exercises/acceptor/acceptor.ts",
  hints,
}).session;

const press = (session: Session, ...keys: readonly Key[]): Session =>
  keys.reduce((before, key) => advance(before, { kind: "key", key }).session, session);

const passed = (...slugs: readonly string[]): Progress => ({
  ...noProgress,
  exercises: Object.fromEntries(
    slugs.map((slug) => [slug, afterAttempt(untouched, { points: 5, of: 5 }, new Date(0))]),
  ),
});

const shown = (session: Session): string => screen(session, { columns: 100, rows: 40 }).join("\n");

describe("a paxoslab learn session", () => {
  it("checks the file when it is saved", () => {
    const saved = advance({ ...begun, isChecking: false }, { kind: "saved" });
    expect(saved.intents).toEqual([{ kind: "check" }]);
    expect(saved.session.isChecking).toBe(true);
  });

  it("reveals one more hint with each h, but none on returning from another view", () => {
    const first = press(begun, "h");
    expect(shown(first)).toContain("Text 1");
    expect(shown(first)).not.toContain("Text 2");
    expect(shown(press(first, "escape", "h"))).not.toContain("Text 2");
    expect(shown(press(first, "h"))).toContain("Text 2");
    expect(shown(press(first, "h", "h", "h", "h"))).toContain("That was the last hint");
  });

  it.each<Key>(["h", "l", "r", "s"])(
    "shows the verdict after a save, even if %s was pressed before",
    (key) => {
      const checked: Checked = {
        slug: "acceptor",
        file: "",
        printed: "",
        kind: "not judged",
        sentence: "No.",
      };
      const saved = advance(press(begun, key), { kind: "saved" }).session;
      expect(shown(advance(saved, { kind: "checked", checked }).session)).toContain("The acceptor: No.");
    },
  );

  it("begins with the hint that helps with the first mistake", () => {
    const outcome = { kind: "failed", finding: { sentence: "It does not." } };
    const cases = [
      { name: "late", outcome, followsFrom: "cause", hint: 1 },
      { name: "cause", outcome, hint: 3 },
    ];
    const checked = { slug: "acceptor", file: "", printed: "", kind: "judged", verdict: { cases } };
    const known = advance(begun, { kind: "checked", checked: checked as unknown as Checked }).session;
    const first = press(known, "h");
    expect(shown(first)).toContain("Text 3");
    expect(shown(first)).not.toContain("Text 1");
    expect(shown(press(first, "h"))).toContain("Text 1");
  });

  it("asks before a reset, and resets on y but not on n", () => {
    const asked = press(begun, "r");
    expect(shown(asked)).toContain("Start again from the stub?");
    expect(advance(asked, { kind: "key", key: "y" }).intents).toEqual([{ kind: "reset" }]);
    expect(advance(asked, { kind: "key", key: "n" }).intents).toEqual([]);
  });

  it("shows the solution immediately only after a pass", () => {
    expect(advance(begun, { kind: "key", key: "s" }).intents).toEqual([]);
    const able = { ...begun, progress: passed("acceptor") };
    expect(advance(able, { kind: "key", key: "s" }).intents).toEqual([{ kind: "read solution" }]);
  });

  it("normalises the line endings of a module's output", () => {
    const checked = {
      slug: "acceptor",
      file: "",
      printed: "one\r\ntwo\rthree",
      kind: "not judged",
      sentence: "No.",
    };
    const { session } = advance(begun, { kind: "checked", checked: checked as Checked });
    expect(shown(session)).toMatch(/one\ntwo\nthree\n/);
  });

  it("shows type errors before the verdict", () => {
    const checked = { slug: "acceptor", file: "", printed: "", kind: "not judged", sentence: "No." };
    const typeErrors = "Fix the type error first.\n\n";
    const { session } = advance(begun, { kind: "checked", checked: checked as Checked, typeErrors });
    expect(shown(session)).toMatch(/Fix the type error first\.\n\nThe acceptor: No\./);
  });

  it("lists all exercises and begins the one that is chosen", () => {
    const listed = press(begun, "l");
    for (const { title } of catalogue) expect(shown(listed)).toContain(title);
    const up = press(listed, "up");
    expect(advance(up, { kind: "key", key: "enter" }).intents).toEqual([{ kind: "begin", slug: "quorum" }]);
  });

  it("keeps the selected exercise visible in a short terminal", () => {
    const last = press(begun, "l", "page down");
    const lines = screen(last, { columns: 80, rows: 14 }).map((line) => stripVTControlCharacters(line));
    expect(lines.some((line) => line.startsWith("▸") && line.includes(catalogue.at(-1)!.title))).toBe(true);
    expect(lines.join("\n")).toContain("Enter open");
  });

  it("scrolls no further than its last line", () => {
    const text = Array.from({ length: 30 }, (_, nth) => `line ${nth + 1}`).join("\n");
    const opened = advance(begun, { kind: "solution", text }).session;
    const terminal = { columns: 80, rows: 24 };
    const far = scrolledIn(press(opened, ...Array<Key>(20).fill("page down")), terminal);
    expect(screen(far, terminal).join("\n")).toContain("line 30");
    expect(screen(press(far, "up"), terminal).join("\n")).not.toContain("line 30");
  });

  it("shows an error until the next key press", () => {
    const { session } = advance(begun, { kind: "trouble", sentence: "The disk is full." });
    expect(shown(session)).toContain("The disk is full.");
    expect(shown(press(session, "h"))).not.toContain("The disk is full.");
  });

  it("counts the exercises of the path, and marks extra practice in the list", () => {
    expect(shown({ ...begun, slug: "proposer", progress: passed("acceptor", "learner") })).toContain(
      "1 of 6 on the path passed",
    );
    expect(shown(press(begun, "l"))).toMatch(/Quorums \(extra\)[^]*A Paxos server \(project\)/);
  });

  it("fits its terminal, whatever keys are pressed and however small it is", async () => {
    const keys = constantFrom<Key>(
      "h",
      "l",
      "r",
      "s",
      "n",
      "c",
      "y",
      "up",
      "down",
      "page down",
      "enter",
      "escape",
    );
    await always(
      property(array(keys), nat({ max: 200 }), integer({ min: 8, max: 60 }), (pressed, columns, rows) => {
        const happenings = pressed.map((key): Happening => ({ kind: "key", key }));
        const session = happenings.reduce((before, one) => advance(before, one).session, begun);
        const lines = screen(session, { columns, rows });
        expect(lines.length).toBe(rows);
      }),
      50,
    );
  });
});
