import { randomUUID } from "node:crypto";
import { displayMethod } from "./display/properties.ts";
import { sendFromCell } from "./kernel-link.ts";
import type { CommEvent } from "./protocol.ts";

/** ipywidgets and anywidget create a widget for each comm with this target. */
const widgetTarget = "jupyter.widget";

/** The version of the widget protocol, without which frontends ignore the comm. */
const widgetMetadata = { version: "2.1.0" } as const;

/**
 * Fills in the data of a widget's comm_open: an empty `buffer_paths`, and anywidget's model and view names if the state
 * has an `_esm` module.
 */
export function widgetData(data: unknown): unknown {
  if (!isUpdate(data)) return data;
  const isForAnywidget = "_esm" in data.state && !("_model_module" in data.state);
  const state = isForAnywidget ? { ...anywidget, ...data.state } : data.state;
  return { buffer_paths: [], ...data, state };
}

const anywidget = {
  _model_module: "anywidget",
  _model_name: "AnyModel",
  _model_module_version: "*",
  _view_module: "anywidget",
  _view_name: "AnyView",
  _view_module_version: "*",
  _anywidget_id: "cell",
} as const;

type Path = readonly (string | number)[];
type Buffers = readonly Uint8Array[];

/** A message that changes state. Binary values are sent as buffers; `buffer_paths` holds their positions. */
interface Update {
  readonly method?: unknown;
  readonly state: Readonly<Record<string, unknown>>;
  readonly buffer_paths?: readonly Path[];
}

interface Attribute {
  readonly value: unknown;
  /** The binary parts of the value, each with its position. */
  readonly parts: readonly { readonly path: Path; readonly buffer: Uint8Array }[];
}

/**
 * The current state of one widget. After a page reload, a frontend requests the state of every widget, and shows none
 * until all of them have replied.
 */
export class WidgetState {
  readonly #attributes = new Map<string, Attribute>();

  /**
   * Applies a message from either side.
   *
   * @returns whether it was a state update.
   */
  apply(data: unknown, buffers: Buffers): boolean {
    if (!isUpdate(data)) return false;
    const parts = (data.buffer_paths ?? []).map((path, index) => ({ path, buffer: buffers[index] }));
    const names = new Set([...Object.keys(data.state), ...parts.map(({ path }) => String(path[0]))]);
    for (const name of names) {
      const own = parts.flatMap(({ path, buffer }) =>
        buffer && String(path[0]) === name ? [{ path, buffer }] : [],
      );
      this.#attributes.set(name, { value: data.state[name], parts: own });
    }
    return true;
  }

  /** The whole state as one message. */
  get update(): { readonly data: object; readonly buffers: Buffers } {
    const entries = [...this.#attributes];
    const parts = entries.flatMap(([, attribute]) => attribute.parts);
    const state = Object.fromEntries(entries.map(([name, { value }]) => [name, value]));
    return {
      data: { method: "update", state, buffer_paths: parts.map(({ path }) => path) },
      buffers: parts.map(({ buffer }) => buffer),
    };
  }
}

/** Whether the data is a state update. The message that opens a widget counts as one, although it has no `method`. */
function isUpdate(data: unknown): data is Update {
  if (typeof data !== "object" || data === null) return false;
  const { method = "update", state } = data as Partial<Update>;
  return method === "update" && typeof state === "object" && state !== null;
}

/** Optional parts of a sent message, besides its data. */
export interface CommExtras {
  readonly metadata?: Readonly<Record<string, unknown>>;
  /** Binary data, which JSON cannot hold. */
  readonly buffers?: readonly Binary[];
}

/** The parts of a received message besides its data. */
export interface CommMessage {
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly buffers: readonly Uint8Array[];
}

export type CommHandler = (data: unknown, message: CommMessage) => void;

/** A Jupyter comm: a connection to frontend code. Data must be JSON, so send binary data as buffers. */
export interface Comm {
  readonly id: string;
  readonly target: string;
  send(data: unknown, extras?: CommExtras): void;
  /** Sets the message handler, replacing any earlier one. */
  onMessage(handler: CommHandler): void;
  /** Sets the handler that runs when the frontend closes the comm. */
  onClose(handler: CommHandler): void;
  close(data?: unknown, extras?: CommExtras): void;
}

/** Connects code in cells to frontend code, such as a widget. */
export interface Comms {
  /** Sets the handler for comms that the frontend opens with this target, replacing any earlier one. */
  register(target: string, handler: (comm: Comm, data: unknown, message: CommMessage) => void): void;
  /**
   * Opens a comm to the frontend code registered for this target. If there is none, the frontend closes the comm. A
   * comm with the target "jupyter.widget" is a widget: it is displayed when it is a cell's last expression, and its
   * state is restored after a page reload.
   */
  open(target: string, data?: unknown, extras?: CommExtras): Comm;
}

interface OpenComm {
  readonly widget: WidgetState | undefined;
  onMessage: CommHandler;
  onClose: CommHandler;
}

/** The cell process's side of all comms. */
export class CommRegistry implements Comms {
  readonly #targets = new Map<string, Parameters<Comms["register"]>[1]>();
  readonly #open = new Map<string, OpenComm>();

  register(target: string, handler: Parameters<Comms["register"]>[1]): void {
    this.#targets.set(target, handler);
    sendFromCell({ kind: "comm-target", target });
  }

  open(target: string, initialData: unknown = {}, extras: CommExtras = {}): Comm {
    const id = randomUUID();
    const widget = target === widgetTarget ? new WidgetState() : undefined;
    const data = widget ? widgetData(initialData) : initialData;
    const metadata = { ...(widget && widgetMetadata), ...extras.metadata };
    sendComm({ type: "comm_open", id, target, data, ...encodeExtras({ ...extras, metadata }) });
    widget?.apply(data, (extras.buffers ?? []).map(asBytes));
    return this.#add(id, target, widget);
  }

  /** Handles a comm message from a frontend. */
  onEvent(event: CommEvent): void {
    const open = this.#open.get(event.id);
    const message = decodeExtras(event);
    if (event.type === "comm_open") this.#accept(event.id, event.target, event.data, message);
    else if (event.type === "comm_msg") {
      if (open?.widget) this.#updateWidget(event.id, open.widget, event.data, message);
      open?.onMessage(event.data, message);
    } else {
      this.#open.delete(event.id);
      open?.onClose(event.data, message);
    }
  }

  /** If the handler throws, the comm is closed. */
  #accept(id: string, target: string, data: unknown, message: CommMessage): void {
    const widget = target === widgetTarget ? new WidgetState() : undefined;
    widget?.apply(data, message.buffers);
    const comm = this.#add(id, target, widget);
    try {
      this.#targets.get(target)?.(comm, data, message);
    } catch (error) {
      comm.close();
      throw error;
    }
  }

  /** Echoes an update from one frontend to all others that show the widget, or answers a request for its state. */
  #updateWidget(id: string, widget: WidgetState, data: unknown, { buffers }: CommMessage): void {
    const send = (sent: object, extras: CommExtras): void =>
      sendComm({ type: "comm_msg", id, data: sent, ...encodeExtras(extras) });
    if (widget.apply(data, buffers)) send({ ...(data as object), method: "echo_update" }, { buffers });
    else if ((data as { readonly method?: unknown } | null)?.method === "request_state") {
      const { update } = widget;
      send(update.data, update);
    }
  }

  #add(id: string, target: string, widget: WidgetState | undefined): Comm {
    const open: OpenComm = { widget, onMessage: () => undefined, onClose: () => undefined };
    this.#open.set(id, open);
    const view = { version_major: 2, version_minor: 0, model_id: id };
    return {
      id,
      target,
      send: (data, extras = {}) => {
        if (!this.#open.has(id)) throw new Error(`The comm for "${target}" is closed.`);
        widget?.apply(data, (extras.buffers ?? []).map(asBytes));
        sendComm({ type: "comm_msg", id, data, ...encodeExtras(extras) });
      },
      onMessage: (handler) => void (open.onMessage = handler),
      onClose: (handler) => void (open.onClose = handler),
      close: (data = {}, extras = {}) => {
        if (this.#open.delete(id)) sendComm({ type: "comm_close", id, data, ...encodeExtras(extras) });
      },
      ...(widget && { [displayMethod]: () => ({ "application/vnd.jupyter.widget-view+json": view }) }),
    };
  }
}

export const sendComm = (event: CommEvent): void => sendFromCell({ kind: "comm", event });

function encodeExtras({ metadata, buffers = [] }: CommExtras): Pick<CommEvent, "metadata" | "buffers"> {
  return { ...(metadata && { metadata }), ...(buffers.length > 0 && { buffers: buffers.map(asBase64) }) };
}

function decodeExtras({ metadata = {}, buffers = [] }: CommEvent): CommMessage {
  return { metadata, buffers: buffers.map((text) => Buffer.from(text, "base64")) };
}

/** Any of JavaScript's binary data types. */
type Binary = ArrayBuffer | ArrayBufferView;

function asBytes(binary: Binary): Uint8Array {
  if (!ArrayBuffer.isView(binary)) return new Uint8Array(binary);
  return new Uint8Array(binary.buffer, binary.byteOffset, binary.byteLength);
}

function asBase64(binary: Binary): string {
  const { buffer, byteOffset, byteLength } = asBytes(binary);
  return Buffer.from(buffer, byteOffset, byteLength).toString("base64");
}
