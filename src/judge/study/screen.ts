import { stripVTControlCharacters, styleText } from "node:util";
import wrapAnsi from "wrap-ansi";
import { callsOf, catalogue, catalogued, indentedCall, isPass } from "../core/index.ts";
import { isOnPath, nextStepAfter } from "./next-exercise.ts";
import { checkedText } from "./notebook-check.ts";
import { openedHints } from "./progress-record.ts";
import { recheckNotice, stricterTaskNotice } from "./stricter-judges.ts";
import { hasPassed, progressIn, type Session } from "./session.ts";
import { wrapCode } from "./wrap-code.ts";
import { capitalise } from "../../text/index.ts";

export interface Terminal {
  readonly columns: number;
  readonly rows: number;
}

/** Renders the screen, with one line for each row of the terminal. */
export function screen(session: Session, terminal: Terminal): readonly string[] {
  const { top, content, room, bottom } = layout(session, terminal);
  const from = firstShown(session, content, room);
  const shown = content.slice(from, from + room);
  const isMore = from + room < content.length;
  if (isMore)
    shown[shown.length - 1] = styleText("dim", `… ${content.length - from - room + 1} more lines: ↓`);
  const filler = Array.from({ length: room - shown.length }, () => "");
  return [...top, ...shown, ...filler, ...bottom].slice(0, terminal.rows);
}

/** Clamps the scroll offset to the content, so that scrolling back takes effect at once. */
export function scrolledIn(session: Session, terminal: Terminal): Session {
  const { content, room } = layout(session, terminal);
  const max = Math.max(0, content.length - room);
  return session.scrolled <= max ? session : { ...session, scrolled: max };
}

interface Layout {
  readonly top: readonly string[];
  readonly content: readonly string[];
  /** The number of rows available for the content. */
  readonly room: number;
  readonly bottom: readonly string[];
}

function layout(session: Session, { columns, rows }: Terminal): Layout {
  const width = Math.max(20, Math.min(columns, 110));
  const cases = session.checked?.kind === "judged" ? session.checked.verdict.cases : [];
  const code = new Set(cases.flatMap(({ outcome }) => callsOf(outcome)).map(indentedCall));
  const fit = (lines: readonly string[]): readonly string[] =>
    lines.flatMap((line) => (code.has(line) ? wrapCode(line, width) : wrapped(line, width)));
  const whole = fit(header(session));
  const bottom = fit(footer(session));
  // In a terminal with few rows, the verdict matters more than the task.
  const top = rows - whole.length - bottom.length < 6 ? whole.slice(0, 1) : whole;
  return {
    top,
    content: fit(body(session, width)),
    room: Math.max(3, rows - top.length - bottom.length),
    bottom,
  };
}

/** The index of the first visible line. A list scrolls to keep its selection visible. */
function firstShown({ view, scrolled }: Session, content: readonly string[], room: number): number {
  const last = Math.max(0, content.length - room);
  if (view.kind !== "list") return Math.min(scrolled, last);
  const marked = content.findIndex((line) => stripVTControlCharacters(line).startsWith(mark));
  return Math.max(0, Math.min(last, marked - Math.floor(room / 2)));
}

const mark = "▸";

const hasPassedBefore = ({ progress }: Session, slug: string): boolean =>
  (progress.exercises[slug]?.passedAt ?? null) !== null;

/** Wraps a line of prose with a hanging indent. */
function wrapped(line: string, width: number): readonly string[] {
  const indent = /^ */.exec(line)![0];
  const hanging = /^ *(?:\d+\.|[✓✗–▸·]) /.exec(line)?.[0].length ?? indent.length;
  const [first = "", ...others] = wrapAnsi(line, width - hanging, { trim: false, hard: true }).split("\n");
  return [first, ...others.map((other) => " ".repeat(hanging) + other.trimStart())];
}

function header(session: Session): readonly string[] {
  const { title, lesson, minutes, task } = catalogued(session.slug);
  const all = catalogue.filter(({ slug }) => isOnPath(slug) || !isOnPath(session.slug));
  const passed = all.filter(({ slug }) => hasPassedBefore(session, slug)).length;
  const count = `${passed} of ${all.length} ${isOnPath(session.slug) ? "on the path" : "exercises"} passed`;
  return [
    `${styleText("bold", title)}  ${styleText("dim", `${lesson === "" ? "from your course" : `lesson ${lesson}, about ${minutes} min`} · ${count}`)}`,
    ...(task === "" ? [] : [styleText("dim", `${capitalise(task)}.`)]),
    `Edit ${styleText("cyan", session.file)}, which is checked whenever you save. The task is in the README beside it.`,
    "",
  ];
}

function body(session: Session, width: number): readonly string[] {
  const { view } = session;
  switch (view.kind) {
    case "verdict":
      return verdictLines(session);
    case "list":
      return list(session, view.marked, width);
    case "hints":
      return hints(session);
    case "solution":
      return ["The reference solution, and why it is correct:", "", ...view.text.split("\n")];
    case "confirm":
      return [
        view.what === "reset"
          ? "Start again from the stub? Your current attempt will be saved beside it. Press y for yes, or any other key for no."
          : "You have not passed yet, and a hint (h) would give less away. Show the solution anyway? Press y for yes, or any other key for no.",
      ];
  }
}

function verdictLines(session: Session): readonly string[] {
  const { checked, typeErrors, isChecking, ladder = [] } = session;
  if (isChecking && ladder.length > 0) return ["Checking …", "", ...ladder.map(coloured)];
  if (checked === null) return [isChecking ? "Checking …" : ""];
  // A carriage return in the solution's output would overwrite its line.
  const lines = `${typeErrors}${checkedText(checked, { details: "first" })}`.split(/\r\n?|\n/).map(coloured);
  const isDone = checked.kind === "judged" && isPass(checked.verdict);
  const solution = session.isSolutionHidden ? "" : "s shows the reference solution, ";
  const next = isDone ? nextStepAfter(session.slug, session.progress) : null;
  const stricter =
    checked.kind === "judged" && !isDone ? stricterTaskNotice(session.slug, progressIn(session)) : null;
  return [
    ...(isChecking ? [styleText("dim", "Checking again …"), ""] : []),
    ...lines,
    ...(stricter === null ? [] : ["", stricter]),
    ...(isDone ? ["", styleText("green", `Passed. ${solution}n opens the next exercise.`)] : []),
    ...(next === null ? [] : [next.sentence]),
  ];
}

function coloured(line: string): string {
  if (line.startsWith("✓")) return styleText("green", line);
  if (line.startsWith("✗")) return styleText("red", line);
  return line;
}

function list(session: Session, marked: number, width: number): readonly string[] {
  const isNarrow = width < 77;
  return catalogue.map(({ slug, title, lesson, minutes, isProject, isExtra }, index) => {
    const state = session.progress.exercises[slug];
    const sign = hasPassedBefore(session, slug)
      ? styleText("green", "✓")
      : (state?.attempts ?? 0) > 0
        ? "·"
        : " ";
    const best = state !== undefined && state.of > 0 ? `${state.best}/${state.of}` : "";
    const points = state !== undefined && recheckNotice(slug, state) !== null ? "recheck" : best;
    const name = `${title}${isProject ? " (project)" : ""}${isExtra ? " (extra)" : ""}`;
    const line = `${name.padEnd(28)} ${isNarrow ? lesson.slice(0, 2) : lesson.padEnd(24)} ${(minutes === 0 ? "" : `${minutes} min`).padStart(7)}  ${points}`;
    return `${index === marked ? styleText("cyan", mark) : " "} ${sign} ${index === marked ? styleText("bold", line) : line}`;
  });
}

function hints(session: Session): readonly string[] {
  // The hint that was just requested comes first.
  const opened = openedHints(progressIn(session)).toReversed();
  const shown = opened
    .flatMap((nth) => session.hints[nth] ?? [])
    .flatMap(({ title, text }) => [styleText("bold", title), ...text.split("\n"), ""]);
  const left = session.hints.length - opened.length;
  return [
    ...shown,
    left > 0
      ? `h shows the next hint (${left} left); Esc goes back.`
      : "That was the last hint; Esc goes back.",
  ];
}

function footer(session: Session): readonly string[] {
  return [
    "",
    ...(session.notice === null ? [] : [styleText("yellow", session.notice)]),
    styleText("dim", keysIn(session)),
  ];
}

function keysIn(session: Session): string {
  switch (session.view.kind) {
    case "list":
      return "↑↓ select · Enter open · Esc back · q quit";
    case "confirm":
      return "y yes · any other key no";
    case "verdict":
    case "hints":
    case "solution": {
      const solution = hasPassed(session) ? "s solution · " : "s solution (asks first) · ";
      return `h hint · l list · n next · c check again · r reset · ${session.isSolutionHidden ? "" : solution}↑↓ scroll · q quit`;
    }
  }
}
