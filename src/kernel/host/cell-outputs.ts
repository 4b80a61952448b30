// The in-browser kernel also uses this module, so it must not depend on Node.
import type { Envelope, JsonObject } from "../messaging/message.ts";
import type { BarState, FromWorker, ShownBars, StreamName } from "../worker/protocol.ts";
import { escapeHtml } from "../../text/index.ts";

/** How long stream output is buffered, in milliseconds. The delay is too short to notice. */
const flushDelayMs = 10;
/** The buffer is flushed as soon as it holds this many characters. */
const maxTextLength = 64 * 1024;

type PublishForCell = (cellId: number, type: string, content: JsonObject, metadata?: JsonObject) => void;

/** Converts what cells print and display into IOPub messages, preserving their order. */
export class CellOutputs {
  readonly #publish: PublishForCell;
  #buffer: { readonly cellId: number; readonly stream: StreamName; text: string } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The groups of progress bars that have a running bar, by display id. */
  readonly #runningBars = new Map<string, ShownBars>();

  constructor(publish: PublishForCell) {
    this.#publish = publish;
  }

  /**
   * Handles a message from the cell thread. Printed text is buffered, and any other message flushes the buffer first so
   * that outputs keep their order.
   */
  onMessage(message: FromWorker): void {
    if (message.kind === "output") return this.print(message.cellId, message.stream, message.text);
    this.flush();
    if (message.kind === "display") {
      this.#publish(message.cellId, message.isUpdate ? "update_display_data" : "display_data", {
        ...message.bundle,
      });
    } else if (message.kind === "clear")
      this.#publish(message.cellId, "clear_output", { wait: message.wait });
    else if (message.kind === "bars") this.#showBars(message);
    // Frontends show it like any other text, whereas `paxoslab run` finds the mark and fails.
    else if (message.kind === "uncaught")
      this.#publish(message.cellId, "stream", { name: "stderr", text: message.text }, { uncaught: true });
  }

  /** Coalesces text that is printed in quick succession, so that 100,000 lines do not become 100,000 messages. */
  print(cellId: number, stream: StreamName, text: string): void {
    if (this.#buffer?.cellId !== cellId || this.#buffer.stream !== stream) this.flush();
    this.#buffer ??= { cellId, stream, text: "" };
    this.#buffer.text += text;
    if (this.#buffer.text.length >= maxTextLength) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), flushDelayMs);
  }

  /** Publishes the buffered text. Call this before publishing anything else. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const buffer = this.#buffer;
    this.#buffer = undefined;
    if (buffer?.text) this.#publish(buffer.cellId, "stream", { name: buffer.stream, text: buffer.text });
  }

  /** Marks all running progress bars as lost, after the cell process has exited. */
  markLost(): void {
    for (const shown of this.#runningBars.values()) {
      const bars = shown.bars.map((bar): BarState =>
        bar.phase === "running" ? { ...bar, phase: "lost" } : bar,
      );
      this.#showBars({ ...shown, bars, isNew: false });
    }
  }

  #showBars(shown: ShownBars): void {
    const { cellId, id, bars, isNew } = shown;
    if (bars.some(({ phase }) => phase === "running")) this.#runningBars.set(id, shown);
    else this.#runningBars.delete(id);
    const type = isNew ? "display_data" : "update_display_data";
    this.#publish(cellId, type, { data: renderBars(bars), metadata: {}, transient: { display_id: id } });
  }
}

interface CellRequest {
  readonly request: Envelope;
  /** Nothing is published for a silent request. */
  readonly isSilent: boolean;
  /** Whether the cell's code is running in the cell process, or may still run there (in a timer, for example). */
  isAlive: boolean;
  isAnswered: boolean;
}

/**
 * Maps each cell to its request, which is the parent of any output, even if a timer prints it long after the cell has
 * finished. An entry is removed once none of the cell's code can run again, so that memory use does not grow with every
 * cell.
 */
export class CellRequests {
  readonly #requests = new Map<number, CellRequest>();
  #lastId = 0;
  #latest = 0;

  /** Returns an unused cell id. */
  newId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }

  add(request: Envelope, isSilent: boolean): number {
    const id = this.newId();
    this.#requests.set(id, { request, isSilent, isAlive: false, isAnswered: false });
    return id;
  }

  get(id: number): Pick<CellRequest, "request" | "isSilent"> | undefined {
    return this.#requests.get(id);
  }

  /** The request of a cell, if the cell is running. */
  running(id: number): Envelope | undefined {
    const cell = this.#requests.get(id);
    return cell?.isAlive === true && !cell.isAnswered ? cell.request : undefined;
  }

  /** The cell to which output of unknown origin is attributed. Its request is kept until another cell takes over. */
  get latest(): number {
    return this.#latest;
  }

  set latest(id: number) {
    const before = this.#latest;
    this.#latest = id;
    this.#forgetIfFinished(before);
  }

  /** Call this when the cell is sent to the cell process. */
  begin(id: number): void {
    const cell = this.#requests.get(id);
    if (cell) cell.isAlive = true;
  }

  /** Call this once the reply is sent. Later output only needs the request's header, so the rest is dropped. */
  end(id: number): void {
    const cell = this.#requests.get(id);
    if (!cell) return;
    const message = { ...cell.request.message, metadata: {}, content: {}, buffers: [] };
    this.#requests.set(id, { ...cell, request: { identities: [], message }, isAnswered: true });
    this.#forgetIfFinished(id);
  }

  /** Records that no code of these cells can run again. The default is all cells, for when the process has exited. */
  release(ids: Iterable<number> = [...this.#requests.keys()]): void {
    for (const id of ids) {
      const cell = this.#requests.get(id);
      if (cell) cell.isAlive = false;
      this.#forgetIfFinished(id);
    }
  }

  #forgetIfFinished(id: number): void {
    const { isAlive, isAnswered } = this.#requests.get(id) ?? {};
    if (isAnswered === true && isAlive === false && id !== this.#latest) this.#requests.delete(id);
  }
}

/** The maximum number of progress bars drawn in one output. Any others are summarised as "… and n more". */
const maxBarsShown = 20;
/** The length of a text bar, in characters. */
const textBarLength = 20;

/** Progress bars as HTML and as text, one line each. */
export function renderBars(bars: readonly BarState[]): Readonly<Record<string, string>> {
  const shown = bars.slice(0, maxBarsShown);
  const rest = bars.length > maxBarsShown ? `… and ${bars.length - maxBarsShown} more` : "";
  return {
    "text/html": [...shown.map(barToHtml), ...(rest ? [`<div>${rest}</div>`] : [])].join("\n"),
    "text/plain": [...shown.map(barToText), ...(rest ? [rest] : [])].join("\n"),
  };
}

// Inline styles without colours survive frontends that strip style sheets, and suit every theme.
const rowStyle =
  "display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.75em; margin: 0.15em 0; font-variant-numeric: tabular-nums";

/** Uses a `progress` element, which screen readers understand and which follows the page's colour scheme. */
function barToHtml(bar: BarState): string {
  const label = escapeHtml(bar.label);
  const name = label === "" ? "Progress" : label;
  const value = fractionDone(bar);
  const position = value === undefined ? "" : ` value="${value.toFixed(4)}"`;
  return [
    `<div style="${rowStyle}">`,
    ...(label === "" ? [] : [`<span>${label}</span>`]),
    `<progress aria-label="${name}" max="1"${position} style="flex: 0 1 16em; min-width: 6em"></progress>`,
    `<span>${escapeHtml(formatStatus(bar))}</span>`,
    `</div>`,
  ].join("");
}

function barToText(bar: BarState): string {
  const fraction = fractionDone(bar);
  const filled = Math.floor((fraction ?? 0) * textBarLength);
  const drawn = fraction === undefined ? "" : `${"█".repeat(filled)}${"░".repeat(textBarLength - filled)}`;
  return [bar.label, drawn, formatStatus(bar)].filter((part) => part !== "").join(" ");
}

/** The completed fraction, from 0 to 1, or undefined while the total is unknown. */
function fractionDone({ count, total, phase }: BarState): number | undefined {
  if (total !== undefined && count <= total) return total === 0 ? 1 : count / total;
  if (phase === "running") return undefined;
  return phase === "done" ? 1 : 0;
}

/** Formats a status such as `42/100 · 3.1/s · 13 s, 18 s left`. */
function formatStatus(bar: BarState): string {
  const { count, total, elapsedMs, phase } = bar;
  const tally =
    total === undefined ? formatInteger(count) : `${formatInteger(count)}/${formatInteger(total)}`;
  const rate = elapsedMs > 0 && count > 0 ? [formatRate(count / (elapsedMs / 1_000))] : [];
  const time = formatDuration(elapsedMs);
  switch (phase) {
    case "running":
      return [tally, ...rate, `${time}${formatRemaining(bar)}`].join(" · ");
    case "done":
      return [`${tally} done`, ...rate, time].join(" · ");
    case "lost":
      return `lost at ${tally} or later, when the process ended`;
    case "stopped":
    case "failed":
    case "interrupted":
      return [`${phase} at ${tally}`, ...rate, time].join(" · ");
  }
}

function formatRemaining({ count, total, elapsedMs }: BarState): string {
  if (total === undefined || count === 0 || count > total) return "";
  return `, ${formatDuration((elapsedMs / count) * (total - count))} left`;
}

/** Formats a rate per second, or per minute or hour if it is slow. */
function formatRate(perSecond: number): string {
  if (perSecond >= 1) return `${formatRounded(perSecond)}/s`;
  return perSecond * 60 >= 1
    ? `${formatRounded(perSecond * 60)}/min`
    : `${formatRounded(perSecond * 3_600)}/h`;
}

function formatRounded(value: number): string {
  return value >= 100 ? formatInteger(Math.round(value)) : value.toPrecision(2);
}

function formatInteger(count: number): string {
  return count.toLocaleString("en");
}

/** Formats a duration as `0.7 s`, `27 s`, `12:07` or `1:12:07`. */
function formatDuration(ms: number): string {
  if (ms < 9_950) return `${(ms / 1_000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1_000);
  if (seconds < 60) return `${seconds} s`;
  const twoDigits = (value: number): string => String(value).padStart(2, "0");
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}:${twoDigits(seconds % 60)}`;
  return `${Math.floor(minutes / 60)}:${twoDigits(minutes % 60)}:${twoDigits(seconds % 60)}`;
}
