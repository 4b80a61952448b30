import { catalogue, catalogued, isPass, mendFirst } from "../core/index.ts";
import { nextToDo } from "./next-exercise.ts";
import type { Checked } from "./solution-runner.ts";
import type { Hint } from "./hints.ts";
import { noProgress, openedHints, untouched, withHint, type Progress } from "./progress-record.ts";

/** The state of `paxoslab learn`. */
export interface Session {
  readonly slug: string;
  /** The learner's file, as it is shown. */
  readonly file: string;
  readonly progress: Progress;
  readonly hints: readonly Hint[];
  readonly isSolutionHidden?: boolean;
  /** The latest result of the judge; null until there is one. */
  readonly checked: Checked | null;
  /** The formatted type errors of the version that was judged. */
  readonly typeErrors: string;
  readonly isChecking: boolean;
  /** While a project is being checked, a line for each of its stages. */
  readonly ladder?: readonly string[];
  readonly view: View;
  /** A message that is shown until the next key is pressed. */
  readonly notice: string | null;
  /** The scroll offset, in lines. */
  readonly scrolled: number;
}

export type View =
  | { readonly kind: "verdict" }
  | { readonly kind: "list"; readonly marked: number }
  | { readonly kind: "hints" }
  | { readonly kind: "solution"; readonly text: string }
  | { readonly kind: "confirm"; readonly what: "reset" | "solution" };

export type Key =
  | "h"
  | "l"
  | "r"
  | "s"
  | "n"
  | "c"
  | "q"
  | "y"
  | "up"
  | "down"
  | "page up"
  | "page down"
  | "enter"
  | "escape";

/** An input event for {@link advance}. */
export type Happening =
  | { readonly kind: "key"; readonly key: Key }
  | ({ readonly kind: "begun" } & Pick<Session, "slug" | "file" | "hints" | "isSolutionHidden">)
  | { readonly kind: "saved" }
  | { readonly kind: "checked"; readonly checked: Checked; readonly typeErrors?: string }
  | { readonly kind: "progress"; readonly progress: Progress }
  | { readonly kind: "reset"; readonly kept: string }
  /** An error that does not end the session. */
  | { readonly kind: "trouble"; readonly sentence: string }
  | { readonly kind: "solution"; readonly text: string };

/** An effect that the caller of {@link advance} has to carry out. */
export type Intent =
  | { readonly kind: "begin"; readonly slug: string }
  | { readonly kind: "check" }
  | { readonly kind: "reset" }
  | { readonly kind: "read solution" }
  | { readonly kind: "note hint"; readonly nth: number }
  | { readonly kind: "quit" };

export interface SessionStep {
  readonly session: Session;
  readonly intents: readonly Intent[];
}

export const emptySession: Session = {
  slug: "",
  file: "",
  progress: noProgress,
  hints: [],
  checked: null,
  typeErrors: "",
  isChecking: false,
  view: { kind: "verdict" },
  notice: null,
  scrolled: 0,
};

/** The session's pure transition function: returns the state after an event, and the effects to carry out. */
export function advance(session: Session, happening: Happening): SessionStep {
  switch (happening.kind) {
    case "key":
      return onKey({ ...session, notice: null }, happening.key);
    case "begun": {
      const { kind: _, ...exercise } = happening;
      const fresh: Session = {
        ...emptySession,
        progress: session.progress,
        notice: session.notice,
        ...exercise,
      };
      return { session: { ...fresh, isChecking: true }, intents: [{ kind: "check" }] };
    }
    case "saved":
      return checking(session);
    case "checked": {
      const { checked, typeErrors = "" } = happening;
      return withoutIntents({ ...session, checked, typeErrors, isChecking: false, scrolled: 0 });
    }
    case "progress":
      return withoutIntents({ ...session, progress: happening.progress });
    case "reset":
      return withoutIntents({
        ...verdictView(session),
        notice: `Reset to the stub. Your previous attempt is saved as ${happening.kept}.`,
      });
    case "trouble":
      return withoutIntents({ ...session, notice: happening.sentence });
    case "solution":
      return withoutIntents({ ...session, view: { kind: "solution", text: happening.text }, scrolled: 0 });
  }
}

/** Starts a check, and leaves any other view so that its verdict is seen. */
const checking = (session: Session): SessionStep => ({
  session: { ...verdictView(session), isChecking: true },
  intents: [{ kind: "check" }],
});

function onKey(session: Session, key: Key): SessionStep {
  if (session.view.kind === "list") return onListKey(session, session.view.marked, key);
  if (session.view.kind === "confirm") return onAnswer(session, session.view.what, key);
  switch (key) {
    case "q":
      return { session, intents: [{ kind: "quit" }] };
    case "h":
      return anotherHint(session);
    case "l":
      return withoutIntents(listView(session));
    case "r":
      return withoutIntents({ ...session, view: { kind: "confirm", what: "reset" }, scrolled: 0 });
    case "s":
      if (session.isSolutionHidden)
        return withoutIntents({ ...session, notice: "This course does not show the solution." });
      return hasPassed(session)
        ? { session, intents: [{ kind: "read solution" }] }
        : withoutIntents({ ...session, view: { kind: "confirm", what: "solution" }, scrolled: 0 });
    case "n": {
      const next = nextToDo(session.progress, session.slug);
      if (next === null) return withoutIntents({ ...session, notice: "You have passed all exercises." });
      return { session, intents: [{ kind: "begin", slug: next }] };
    }
    case "c":
      return checking(session);
    case "escape":
      return withoutIntents(verdictView(session));
    case "up":
      return withoutIntents(scrolledBy(session, -1));
    case "down":
      return withoutIntents(scrolledBy(session, 1));
    case "page up":
      return withoutIntents(scrolledBy(session, -10));
    case "page down":
      return withoutIntents(scrolledBy(session, 10));
    case "enter":
    case "y":
      return withoutIntents(session);
  }
}

function onListKey(session: Session, marked: number, key: Key): SessionStep {
  const last = catalogue.length - 1;
  const mark = (index: number): SessionStep =>
    withoutIntents({ ...session, view: { kind: "list", marked: Math.max(0, Math.min(last, index)) } });
  switch (key) {
    case "up":
      return mark(marked - 1);
    case "down":
      return mark(marked + 1);
    case "page up":
      return mark(0);
    case "page down":
      return mark(last);
    case "enter":
      return { session: verdictView(session), intents: [{ kind: "begin", slug: catalogue[marked]!.slug }] };
    case "q":
      return { session, intents: [{ kind: "quit" }] };
    default:
      return withoutIntents(verdictView(session));
  }
}

/** Anything but yes means no. */
function onAnswer(session: Session, what: "reset" | "solution", key: Key): SessionStep {
  const back = verdictView(session);
  if (key !== "y") return withoutIntents(back);
  return { session: back, intents: [{ kind: what === "reset" ? "reset" : "read solution" }] };
}

/** Shows the hints, and opens the next one if there is one. */
function anotherHint(session: Session): SessionStep {
  const opened = openedHints(progressIn(session));
  const nth = nextHint(session, opened);
  const shown: Session = { ...session, view: { kind: "hints" }, scrolled: 0 };
  // From another view, the first press only returns to the hints that are already open.
  const isMore = session.view.kind === "hints" || opened.length === 0;
  if (nth === undefined || !isMore) return withoutIntents(shown);
  const exercises = { ...session.progress.exercises, [session.slug]: withHint(progressIn(session), nth) };
  return {
    session: { ...shown, progress: { ...session.progress, exercises } },
    intents: [{ kind: "note hint", nth }],
  };
}

/** The next hint to open: an unopened one for the first failing check that has one, or else the first unopened hint. */
function nextHint({ checked, hints }: Session, opened: readonly number[]): number | undefined {
  const cases = checked?.kind === "judged" ? mendFirst(checked.verdict.cases) : [];
  const fitting = cases.flatMap(({ hint }) => (hint === undefined ? [] : [hint - 1]));
  return [...fitting, ...hints.keys()].find((nth) => hints[nth] !== undefined && !opened.includes(nth));
}

export const progressIn = ({ progress, slug }: Session) => progress.exercises[slug] ?? untouched;

export const hasPassed = (session: Session): boolean =>
  progressIn(session).passedAt !== null ||
  (session.checked?.kind === "judged" && isPass(session.checked.verdict));

const listView = (session: Session): Session => ({
  ...session,
  view: { kind: "list", marked: catalogue.indexOf(catalogued(session.slug)) },
  scrolled: 0,
});

const verdictView = (session: Session): Session => ({ ...session, view: { kind: "verdict" }, scrolled: 0 });

const scrolledBy = (session: Session, lines: number): Session => ({
  ...session,
  scrolled: Math.max(0, session.scrolled + lines),
});

const withoutIntents = (session: Session): SessionStep => ({ session, intents: [] });
