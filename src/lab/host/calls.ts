import type { NotebookFiles, PageHost, WorkFiles } from "./host.ts";
import type { Language } from "./kernel.ts";

type WithSlug<Method extends (...args: never[]) => unknown> = (
  slug: string,
  ...args: Parameters<Method>
) => ReturnType<Method>;

/** The host methods that are a single JSON request to the server. Checks and kernels stream, so they are excluded. */
export interface Calls extends Omit<
  PageHost,
  | "check"
  | "kernel"
  | "solutionLanguage"
  | "entry"
  | "keepsWorkIn"
  | "work"
  | "notebooks"
  | "isReferenceClosed"
  | "isDeckClosed"
> {
  readonly saveWork: WorkFiles["save"];
  readonly openWork: WorkFiles["open"];
  readonly recentNotebooks: NotebookFiles["recent"];
  readonly completePath: NotebookFiles["complete"];
  readonly openNotebook: NotebookFiles["open"];
  readonly createNotebook: NotebookFiles["create"];
  readonly renameNotebook: NotebookFiles["rename"];
  readonly duplicateNotebook: NotebookFiles["duplicate"];
  readonly notebookText: NotebookFiles["text"];
  readonly complete: WithSlug<Language["complete"]>;
  readonly inspect: WithSlug<Language["inspect"]>;
  readonly problems: WithSlug<Language["problems"]>;
}

export type BodyField = "text" | "revision" | "cells" | "nth" | "cursor" | "path" | "levels" | "id";

export interface Route {
  readonly method: "GET" | "POST" | "PUT";
  /** Relative to `/lab/api/`. The `:name` parameters are the method's leading arguments. */
  readonly path: string;
  /**
   * The fields of the request body that hold the remaining arguments. If this is a single name instead of a list, the
   * whole body is one argument.
   */
  readonly body?: readonly BodyField[] | "save" | "note";
  /** The response field that holds the result. By default the result is the whole response. */
  readonly result?: string;
}

const [lesson, exercise] = ["lessons/:slug", "exercises/:slug"];

/**
 * The HTTP route of each call, from which the client derives its methods and the server its handlers. Routes must not
 * change, because a page that stays open during an update still has to save its work.
 */
export const routes: Readonly<Record<keyof Calls, Route>> = {
  course: { method: "GET", path: "course" },
  searchIndex: { method: "GET", path: "search", result: "text" },
  lesson: { method: "GET", path: lesson },
  storedOutputs: { method: "GET", path: `${lesson}/outputs` },
  slides: { method: "GET", path: `${lesson}/slides` },
  saveLesson: { method: "PUT", path: lesson, body: "save" },
  keepCells: { method: "POST", path: `${lesson}/backups`, body: ["cells"], result: "backup" },
  offerCells: { method: "POST", path: `${lesson}/other`, body: ["cells"] },
  settleLesson: { method: "POST", path: `${lesson}/settled`, body: ["id"] },
  earlierCopy: { method: "GET", path: `${lesson}/backups/:name` },
  definition: { method: "GET", path: `${lesson}/definitions/:name` },
  resetLesson: { method: "POST", path: `${lesson}/reset` },
  recall: { method: "GET", path: "recall/:day" },
  noteRecall: { method: "POST", path: "recall", body: "note" },
  saveLevels: { method: "POST", path: "levels", body: ["levels"] },
  exercise: { method: "GET", path: exercise },
  solution: { method: "GET", path: `${exercise}/solution` },
  saveSolution: { method: "PUT", path: `${exercise}/solution`, body: ["text", "revision"] },
  keepAttempt: { method: "POST", path: `${exercise}/attempts`, body: ["text"] },
  offerAttempt: { method: "POST", path: `${exercise}/other`, body: ["text"] },
  settleSolution: { method: "POST", path: `${exercise}/settled`, body: ["id"] },
  attempt: { method: "GET", path: `${exercise}/attempts/:name`, result: "text" },
  reference: { method: "POST", path: `${exercise}/reference`, result: "text" },
  noteHint: { method: "POST", path: `${exercise}/hints`, body: ["nth"] },
  complete: { method: "POST", path: `${exercise}/completions`, body: ["text", "cursor"], result: "found" },
  inspect: { method: "POST", path: `${exercise}/explanation`, body: ["text", "cursor"], result: "found" },
  problems: { method: "POST", path: `${exercise}/problems`, body: ["text"], result: "found" },
  saveWork: { method: "GET", path: "work" },
  openWork: { method: "POST", path: "work", body: ["text"] },
  recentNotebooks: { method: "GET", path: "notebooks" },
  completePath: { method: "POST", path: "notebooks/paths", body: ["path"] },
  openNotebook: { method: "POST", path: "notebooks/open", body: ["path"], result: "slug" },
  createNotebook: { method: "POST", path: "notebooks/new", body: ["path"], result: "slug" },
  renameNotebook: { method: "POST", path: "notebooks/:slug/name", body: ["path"], result: "slug" },
  duplicateNotebook: {
    method: "POST",
    path: "notebooks/:slug/copies",
    body: ["path", "cells"],
    result: "slug",
  },
  notebookText: { method: "POST", path: "notebooks/:slug/text", body: ["cells"], result: "text" },
};

/** The header in which a page names the work folder that it belongs to, in the form of `encodeURIComponent`. */
export const workHeader = "paxoslab-work";
