import { Session } from "node:inspector";
import type { ProtocolMapping } from "devtools-protocol/types/protocol-mapping.js";

type Commands = ProtocolMapping.Commands;
type Events = ProtocolMapping.Events;

type Params<Method extends keyof Commands> = Commands[Method]["paramsType"][0];
type Result<Method extends keyof Commands> = Commands[Method]["returnType"];

/** A notification from V8's inspector. */
export type InspectorEvent = {
  [Name in keyof Events]: { readonly method: Name; readonly params: Events[Name][0] };
}[keyof Events];

/** Thrown when V8 rejects a command, with V8's message. */
export class InspectorError extends Error {
  override readonly name = "InspectorError";
}

/** Messages to the inspector in the cell process, which is inactive until the first `open`. */
export type ToInspector =
  | { readonly kind: "open" }
  | { readonly kind: "post"; readonly id: number; readonly method: string; readonly params: object }
  /** Removes all breakpoints and resumes a paused cell. */
  | { readonly kind: "close" };

/** Messages from the inspector in the cell process. */
export type FromInspector =
  | { readonly kind: "answer"; readonly id: number; readonly result: unknown }
  | { readonly kind: "refusal"; readonly id: number; readonly message: string }
  | { readonly kind: "event"; readonly event: InspectorEvent };

/** The group of all V8 objects that the debugger refers to, so that they can be released together. */
export const objectGroup = "debugger";

/**
 * Connects the debugger to V8's inspector. It runs on the watchdog's thread, so that it can respond while a cell is paused
 * or busy. The V8 session is only opened on request, to avoid its overhead.
 */
export class InspectorRelay {
  readonly #send: (message: FromInspector) => void;
  #session: Session | undefined;

  constructor(send: (message: FromInspector) => void) {
    this.#send = send;
  }

  onMessage(message: ToInspector): void {
    if (message.kind === "post") return this.#post(message.id, message.method, message.params);
    this.#session?.disconnect();
    this.#session = message.kind === "open" ? new Session() : undefined;
    this.#session?.connectToMainThread();
    this.#session?.on("inspectorNotification", (event) => {
      this.#send({ kind: "event", event: event as unknown as InspectorEvent });
    });
  }

  #post(id: number, method: string, params: object): void {
    if (!this.#session) return this.#send({ kind: "refusal", id, message: "The inspector is not open." });
    this.#session.post(method, params, (error, result) => {
      if (error) this.#send({ kind: "refusal", id, message: error.message });
      else this.#send({ kind: "answer", id, result: result ?? {} });
    });
  }
}

/** The kernel's side of the {@link InspectorRelay}, which matches responses to commands. */
export class Inspector {
  isOpen = false;
  readonly #send: (message: ToInspector) => void;
  readonly #pending = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;

  constructor(send: (message: ToInspector) => void) {
    this.#send = send;
  }

  open(): void {
    if (!this.isOpen) this.#send({ kind: "open" });
    this.isOpen = true;
  }

  close(): void {
    if (this.isOpen) this.#send({ kind: "close" });
    this.disconnect();
  }

  /** Rejects all pending commands, since nothing will answer them. */
  disconnect(): void {
    this.isOpen = false;
    for (const { reject } of this.#pending.values()) {
      reject(new InspectorError("The thread that runs the cells has exited."));
    }
    this.#pending.clear();
  }

  /** @throws InspectorError if V8 rejects the command or the cell thread has exited. */
  async post<Method extends keyof Commands>(
    method: Method,
    params?: Params<Method>,
  ): Promise<Result<Method>> {
    const id = (this.#lastId += 1);
    const response = Promise.withResolvers<unknown>();
    this.#pending.set(id, response);
    this.#send({ kind: "post", id, method, params: params ?? {} });
    return response.promise as Promise<Result<Method>>;
  }

  /** Sends a command and ignores its result, even if it fails. */
  notify<Method extends keyof Commands>(method: Method, params?: Params<Method>): void {
    this.#send({ kind: "post", id: 0, method, params: params ?? {} });
  }

  onResponse(message: Exclude<FromInspector, { readonly kind: "event" }>): void {
    const pending = this.#pending.get(message.id);
    this.#pending.delete(message.id);
    if (message.kind === "answer") pending?.resolve(message.result);
    else pending?.reject(new InspectorError(message.message));
  }
}
