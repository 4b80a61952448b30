import type { RecordedMessage } from "../../host/lessons.ts";
import { applyMessage, noOutputs, withoutQuestion } from "../outputs/reduce.ts";
import { rememberResult, type CodeCellModel } from "./cell.ts";

/** The effect of a kernel message: the outputs changed, the cell threw an error, or the execution ended. */
export type Change = "outputs" | "threw" | "ended";

/** One run of a cell. Applies the kernel's messages to the cell's model. */
export class Execution {
  readonly requestId: string;
  readonly cell: CodeCellModel;
  /** Whether another tab started this run. That tab is responsible for saving its outputs. */
  readonly isForeign: boolean;
  /** The ids of the messages already applied, to drop duplicates after a reconnection. */
  readonly #seen = new Set<string>();
  #buffer: RecordedMessage[] | null = null;

  constructor(requestId: string, cell: CodeCellModel, isForeign: boolean) {
    this.requestId = requestId;
    this.cell = cell;
    this.isForeign = isForeign;
  }

  /** Clears the cell's outputs and marks it as running. */
  begin(): void {
    const { cell, requestId } = this;
    rememberResult(cell);
    cell.outputs.value = noOutputs;
    cell.executionCount.value = null;
    cell.isOld.value = false;
    cell.isOutdated.value = false;
    cell.overrides.value = null;
    cell.run.value = { kind: "running", requestId, startedAt: null };
  }

  /**
   * Starts buffering live messages while the recorded ones are being fetched. The two arrive over different
   * connections, so they could otherwise be applied out of order.
   */
  hold(): void {
    this.#buffer = [];
  }

  /** Stops buffering and returns the buffered messages. */
  release(): readonly RecordedMessage[] {
    const held = this.#buffer ?? [];
    this.#buffer = null;
    return held;
  }

  /** Buffers the message if buffering is on. @returns whether it was buffered. */
  holdBack(message: RecordedMessage): boolean {
    this.#buffer?.push(message);
    return this.#buffer !== null;
  }

  /** Applies a message. @returns null if it changed nothing that needs saving. */
  show(message: RecordedMessage): Change | null {
    if (this.holdBack(message) || this.#seen.has(message.id)) return null;
    this.#seen.add(message.id);
    const { cell } = this;
    if (message.type === "status") return this.#status(message);
    if (message.type === "execute_input") {
      const count = message.content["execution_count"];
      cell.executionCount.value = typeof count === "number" ? count : null;
      return null;
    }
    cell.outputs.value = applyMessage(cell.outputs.peek(), message);
    return message.type === "error" ? "threw" : "outputs";
  }

  /** @param elapsedMs null if the duration is unknown. */
  end(elapsedMs: number | null): Change {
    const { cell, requestId } = this;
    cell.run.value = { kind: "finished", requestId, elapsedMs };
    cell.earlier.value = null;
    cell.outputs.value = withoutQuestion(cell.outputs.peek());
    return "ended";
  }

  #status({ date, content }: RecordedMessage): Change | null {
    const { cell, requestId } = this;
    const at = Date.parse(date);
    const run = cell.run.peek();
    const startedAt = run.kind === "running" ? run.startedAt : null;
    if (content["execution_state"] === "idle") return this.end(startedAt === null ? null : at - startedAt);
    // A kernel reports "busy" again after answering another request, so keep the first start time.
    if (content["execution_state"] === "busy")
      cell.run.value = { kind: "running", requestId, startedAt: startedAt ?? at };
    return null;
  }
}
