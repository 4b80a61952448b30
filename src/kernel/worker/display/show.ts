/**
 * Rich output. There are two ways to produce it.
 *
 * A value can have a method `[Symbol.for("Jupyter.display")]()` that returns, or resolves to, either a MIME bundle such
 * as `{ "text/html": "<b>4</b>", "text/plain": "4" }` (Deno's convention) or `{ data: bundle, metadata }`. Bytes are
 * encoded as base64, and an empty bundle displays nothing.
 *
 * A library can also publish output while a cell runs, by calling the global function stored under
 * `Symbol.for("paxoslab.publish")`, which exists only in this kernel:
 *
 *     type Publish = (
 *       bundle: { data: MimeBundle; metadata?: object; transient?: { display_id?: string } },
 *       options?: { update?: boolean },   // replace the output with this transient.display_id
 *     ) => void;
 *
 *     const publish = globalThis[Symbol.for("paxoslab.publish")];
 *
 * `Symbol.for("paxoslab.display")` likewise holds `display`, whose global name a cell may have taken for itself.
 */
import { randomUUID } from "node:crypto";
import { types } from "node:util";
import { currentCell } from "../current-cell.ts";
import { bundle, renderAllRows, renderSettled, type Rendering } from "./render.ts";
import { displayMethod, isDictionary } from "./properties.ts";
import { describe } from "./text.ts";
import type { MimeBundle } from "../protocol.ts";

export interface DisplayOptions {
  /** Whether the value is a MIME bundle, such as `{ "text/html": "<b>4</b>" }`. */
  readonly raw?: boolean;
  /** An id for the output, by which it can be updated. */
  readonly id?: string;
  /** Replaces the output with this `id`, even if it belongs to another cell. */
  readonly update?: boolean;
  /** Stores all rows of a table in the notebook, even beyond 500,000 values or 5 MB. */
  readonly allRows?: boolean;
}

/** A displayed output. */
export interface DisplayHandle {
  readonly id: string;
  /** Replaces the displayed value. */
  update(value: unknown, options?: Pick<DisplayOptions, "raw" | "allRows">): void;
}

interface DisplaySink {
  readonly emit: (bundle: MimeBundle, isUpdate: boolean) => void;
  /** Called with an error that a value's own display method threw. */
  readonly fail: (error: unknown) => void;
}

/** Implements `display`. Outputs appear in the order of the calls, even if some are rendered asynchronously. */
export class Displays {
  readonly #sink: DisplaySink;
  /** For each cell, a promise that resolves when its last pending display has been emitted. */
  readonly #pending = new Map<number, Promise<void>>();

  /** Also defines the global functions for libraries. */
  constructor(sink: DisplaySink) {
    this.#sink = sink;
    const publish = (shown: unknown, options: { readonly update?: boolean } = {}): void => {
      if (!isDictionary(shown) || !isDictionary(shown["data"])) {
        throw new TypeError(
          `The published value must have the form { data: { "text/plain": "…" } }, not ${describe(shown)}.`,
        );
      }
      const published = bundle(shown);
      this.#inTurn({ bundle: published }, () => sink.emit(published, options.update === true));
    };
    Object.defineProperty(globalThis, Symbol.for("paxoslab.publish"), { value: publish });
    Object.defineProperty(globalThis, Symbol.for("paxoslab.display"), { value: this.display });
  }

  readonly display = (value: unknown, options: DisplayOptions = {}): DisplayHandle => {
    const { id = randomUUID(), update = false } = options;
    if (update && options.id === undefined) {
      throw new TypeError("display(value, { update: true }) needs the id of the output to replace.");
    }
    this.#show(id, value, options, update);
    return {
      id,
      update: (next, updateOptions = {}) => this.#show(id, next, updateOptions, true),
      // As a cell's last expression, the handle shows nothing: the value is already displayed.
      [displayMethod]: () => ({}),
    } as DisplayHandle;
  };

  /** Resolves when all displays of this cell are shown. */
  async whenShown(cellId: number): Promise<void> {
    await this.#pending.get(cellId);
  }

  #show(id: string, value: unknown, { raw, allRows }: DisplayOptions, isUpdate: boolean): void {
    const rendering = raw ? { bundle: rawBundle(value) } : (allRows ? renderAllRows : renderSettled)(value);
    this.#inTurn(rendering, ({ bundle: shown, failure }) => {
      if (failure) this.#sink.fail(failure.error);
      if (shown) this.#sink.emit({ ...shown, transient: { display_id: id } }, isUpdate);
    });
  }

  /** Emits a rendering once it is ready and the cell's earlier ones have been emitted. */
  #inTurn(rendering: Rendering | Promise<Rendering>, emit: (rendering: Rendering) => void): void {
    const cell = currentCell();
    const before = this.#pending.get(cell);
    if (!before && !types.isPromise(rendering)) return emit(rendering);
    const emitInTurn = async (): Promise<void> => {
      await before;
      emit(await rendering);
    };
    const last = emitInTurn().finally(() => {
      if (this.#pending.get(cell) === last) this.#pending.delete(cell);
    });
    this.#pending.set(cell, last);
  }
}

function rawBundle(value: unknown): MimeBundle {
  if (!isDictionary(value)) {
    throw new TypeError(
      `display(…, { raw: true }) needs a MIME bundle such as { "text/html": "…" }, not ${describe(value)}.`,
    );
  }
  return bundle({ data: value });
}
