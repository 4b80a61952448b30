import { textField, type Envelope, type JsonObject, type Publish } from "../messaging/message.ts";
import type { CommEvent } from "../worker/protocol.ts";
import type { CellRequests } from "./cell-outputs.ts";
import type { CellSupervisor } from "./cell-supervisor.ts";
import { log } from "./log.ts";

/**
 * Relays comm messages between frontends and cells, and tracks the open comms and the targets that cells have
 * registered.
 */
export class Comms {
  readonly #cells: CellSupervisor;
  readonly #requests: CellRequests;
  readonly #publish: Publish;
  readonly #targets = new Set<string>();
  /** The target of each open comm, by comm id. */
  readonly #open = new Map<string, string>();

  constructor(cells: CellSupervisor, requests: CellRequests, publish: Publish) {
    this.#cells = cells;
    this.#requests = requests;
    this.#publish = publish;
    cells.listen((event) => {
      if (event.kind === "comm") this.#fromCell(event.event, event.cellId);
      else if (event.kind === "comm-target") this.#targets.add(event.target);
      else if (event.kind === "lost") this.#closeAll();
    });
  }

  /** The `comms` field of a comm_info_reply: the open comms of one target, or all of them. */
  info(target: unknown): JsonObject {
    const matching = [...this.#open].filter(
      ([, commTarget]) => typeof target !== "string" || commTarget === target,
    );
    return Object.fromEntries(matching.map(([id, commTarget]) => [id, { target_name: commTarget }]));
  }

  /**
   * Handles a comm message from a frontend. A comm_open for an unknown target is answered with comm_close.
   *
   * @throws RequestError
   */
  fromFrontend(request: Envelope): void {
    const { header, content, metadata, buffers } = request.message;
    const type = header.msg_type as CommEvent["type"];
    const id = textField(request, "comm_id");
    const kind = type === "comm_open" ? { type, target: textField(request, "target_name") } : { type };
    if (kind.type === "comm_open" && !this.#targets.has(kind.target))
      return this.#publish("comm_close", { comm_id: id, data: {} }, request.message);
    if (kind.type !== "comm_open" && !this.#open.has(id))
      return log(`Ignored a ${type} for a comm that is not open.`);
    const encoded = buffers.map((bytes) => Buffer.from(bytes).toString("base64"));
    const event = { ...kind, id, data: content["data"] ?? {}, metadata, buffers: encoded };
    this.#track(event);
    // The handler gets a cell id of its own, so that its output has this message as its parent.
    const cellId = this.#requests.add(request, false);
    this.#requests.begin(cellId);
    this.#requests.end(cellId);
    this.#cells.send({ kind: "comm", cellId, event });
  }

  #fromCell(event: CommEvent, cellId: number): void {
    this.#track(event);
    const { type, id, data, metadata = {}, buffers = [] } = event;
    const content = { comm_id: id, data, ...(type === "comm_open" && { target_name: event.target }) };
    const attached = { metadata, buffers: buffers.map((text) => Buffer.from(text, "base64")) };
    const { request, isSilent } = this.#requests.get(cellId) ?? {};
    if (isSilent !== true) this.#publish(type, content, request?.message, attached);
  }

  #track(event: CommEvent): void {
    if (event.type === "comm_open") this.#open.set(event.id, event.target);
    if (event.type === "comm_close") this.#open.delete(event.id);
  }

  #closeAll(): void {
    for (const id of this.#open.keys()) this.#publish("comm_close", { comm_id: id, data: {} }, undefined);
    this.#open.clear();
    this.#targets.clear();
  }
}
