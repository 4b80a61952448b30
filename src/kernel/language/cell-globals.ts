/**
 * Declares the globals available in every cell, with the types and documentation that the user sees. Their values are
 * defined in worker/entry.ts. The type checker reads this file for every notebook.
 */
import type { Comms } from "../worker/comms.ts";
import type { DisplayHandle, DisplayOptions } from "../worker/display/show.ts";
import type { Template } from "../worker/display/templates.ts";
import type { Progress } from "../worker/progress.ts";

/**
 * The subset of Deno's API that notebooks written for Deno's kernel use. It is visible only to cells and local files,
 * because packages would take it as a sign that they run on Deno.
 */
export * as Deno from "../worker/compatibility/deno/index.ts";

/** Displays a value while the cell runs, in the richest representation available. */
export declare function display(value: unknown, options?: DisplayOptions): DisplayHandle;

/**
 * Shows a progress bar for a loop: yields each item and shows the count, the speed and the remaining time.
 */
export declare const progress: Progress;

interface PromptOptions {
  /** Returned if the answer is empty. */
  readonly default?: string;
  /** Hides the typed text. */
  readonly password?: boolean;
}

/**
 * Asks the user for a line of text and waits for it. Returns null if the user cancels, and the default, if any, for an
 * empty answer. `password: true` hides the typed text.
 */
export declare function prompt(message?: string, defaultOrOptions?: string | PromptOptions): string | null;

/** Prints a message. */
export declare function alert(message?: unknown): void;

/** Asks the user a yes-or-no question and waits. */
export declare function confirm(message?: string): boolean;

/** Clears the output of the cell; with `wait`, only when the next output arrives. */
export declare function clearOutput(options?: { readonly wait?: boolean }): void;

/** Jupyter comms: connections to frontend code such as a widget. Either side may open one. */
export declare const comms: Comms;

/** HTML to display. Interpolated text is escaped, but values made by `html` or `svg` are not. */
export declare const html: Template;

/** Markdown to display, with formulas. Interpolated values are not escaped. */
export declare const md: Template;

/** An SVG drawing to display. Values are interpolated as in `html`. */
export declare const svg: Template;
