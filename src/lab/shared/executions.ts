import type { ExecutionRecord, ExecutionSummary, RecordedMessage } from "../host/lessons.ts";

interface Recording {
  readonly cellId: string;
  readonly requestId: string;
  finished: boolean;
  size: number;
  readonly messages: RecordedMessage[];
  /** The id of the pending `input_request`, if the cell is waiting for input. */
  question: string | null;
  isOld: boolean;
}

/** Maximum characters of output recorded per execution: enough for figures, but a bound on runaway loops. */
const maxSize = 8_000_000;

/** Message types recorded even beyond `maxSize`: they are rare, and a replay needs them. */
const alwaysKept = ["status", "error", "input_request"];

/**
 * Records the messages of each cell's latest execution, so that a page that was reloaded or disconnected while the cell
 * ran can replay them.
 */
export class Executions {
  readonly #byCell = new Map<string, Recording>();
  readonly #byRequest = new Map<string, Recording>();

  begin(cellId: string, requestId: string): void {
    const before = this.#byCell.get(cellId);
    if (before) this.#byRequest.delete(before.requestId);
    const fresh = { finished: false, size: 0, messages: [], question: null, isOld: false };
    const recording: Recording = { cellId, requestId, ...fresh };
    this.#byCell.set(cellId, recording);
    this.#byRequest.set(requestId, recording);
  }

  /** Records a message from the kernel. Messages of unknown executions are ignored. */
  add(requestId: string, message: RecordedMessage): void {
    const recording = this.#byRequest.get(requestId);
    if (!recording) return;
    const { id, type, content } = message;
    if (type === "input_request") recording.question = id;
    if (type === "status" && content["execution_state"] === "idle") finish(recording);
    recording.size += type === "status" ? 0 : JSON.stringify(content).length;
    if (recording.size <= maxSize || alwaysKept.includes(type)) recording.messages.push(message);
  }

  /**
   * Records an `input_reply`. Only one input request is pending at a time, and clients need not say which one they
   * answer.
   */
  answer({ date, content }: Pick<RecordedMessage, "date" | "content">): void {
    for (const recording of this.#byRequest.values()) {
      const { question, messages } = recording;
      if (question === null) continue;
      recording.question = null;
      const isSecret = messages.find(({ id }) => id === question)?.content["password"] === true;
      const kept = isSecret ? { status: content["status"] ?? "ok" } : { status: "ok", ...content };
      messages.push({ id: `answer-${question}`, type: "input_reply", date, content: kept });
    }
  }

  /** Marks all executions as finished and stale: a kernel that died or restarted has lost its variables. */
  kernelEnded(): void {
    for (const recording of this.#byRequest.values()) {
      finish(recording);
      recording.isOld = true;
    }
  }

  list(): readonly ExecutionSummary[] {
    return [...this.#byCell.values()].map(({ cellId, requestId, finished, isOld }) => ({
      cellId,
      requestId,
      finished,
      ...(isOld && { isOld }),
    }));
  }

  get(requestId: string): ExecutionRecord | undefined {
    const recording = this.#byRequest.get(requestId);
    if (!recording) return undefined;
    const { cellId, finished, messages } = recording;
    return { cellId, requestId, finished, messages };
  }

  forget(): void {
    this.#byCell.clear();
    this.#byRequest.clear();
  }
}

function finish(recording: Recording): void {
  recording.finished = true;
  recording.question = null;
}
