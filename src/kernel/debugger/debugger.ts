import type { CellSupervisor } from "../host/cell-supervisor.ts";
import { log } from "../host/log.ts";
import type { Publish } from "../messaging/message.ts";
import type { Cell } from "../worker/protocol.ts";
import { scriptName } from "../worker/stack.ts";
import { DebugRequestError } from "./dap.ts";
import { Inspector, type FromInspector } from "./inspector.ts";
import { pathOfCell, Scripts } from "./scripts.ts";
import { debuggingFlag, DebugSession } from "./session.ts";
import { Variables } from "./variables.ts";

/**
 * The debugger for cells and the files they import. It serves one client at a time, and while none is attached it only
 * records which cells have run.
 */
export class Debugger {
  readonly scripts = new Scripts();
  readonly inspector: Inspector;
  readonly variables: Variables;
  /** Interrupts the running cell. */
  readonly interrupt: () => void;
  /** Set while a client is attached. */
  attached: DebugSession | undefined;
  readonly #publish: Publish;
  /** Resolves once all breakpoints are set again in a restarted cell process. Cells wait for it before they run. */
  #whenReady: Promise<void> = Promise.resolve();
  #lastSeq = 0;

  constructor(cells: CellSupervisor, publish: Publish, interrupt: () => void) {
    this.interrupt = interrupt;
    this.#publish = publish;
    this.inspector = new Inspector((message) => cells.sendToWatchdog({ kind: "inspect", message }));
    this.variables = new Variables(this.inspector);
    cells.listen((event) => {
      if (event.kind === "inspected") this.#onMessage(event.message);
      else if (event.kind === "lost") this.#onProcessReplaced();
      else if (event.kind === "finalized")
        this.scripts.forgetRuns(event.cellIds.map((id) => scriptName({ id })));
    });
  }

  /** @throws DebugRequestError */
  get session(): DebugSession {
    if (this.attached) return this.attached;
    throw new DebugRequestError("The debugger is not attached.");
  }

  /** Call this before each cell runs; the cell must wait for the returned promise. */
  beforeCell(cell: Cell): Promise<void> | undefined {
    const url = scriptName(cell);
    this.scripts.addRun(url, cell);
    const breakpoints = this.attached?.breakpoints;
    // The cell must run even if its breakpoints cannot be set.
    return (
      breakpoints &&
      this.#whenReady.then(async () => breakpoints.beforeCell(pathOfCell(cell.source), url)).catch(log)
    );
  }

  async attach(isJustMyCode: boolean): Promise<void> {
    // An earlier client may have gone away without sending a disconnect request.
    if (this.attached) this.#close();
    this.attached = new DebugSession(this, isJustMyCode);
    await this.attached.start();
    this.publish("initialized");
  }

  /** Removes all breakpoints and resumes a paused cell. */
  detach(): void {
    this.#close();
    this.variables.withTypes = true;
  }

  publish(event: string, body: object = {}): void {
    this.#publish("debug_event", { type: "event", seq: this.nextSeq(), event, body }, undefined);
  }

  /** The DAP sequence number for the next message to the client. */
  nextSeq(): number {
    return (this.#lastSeq += 1);
  }

  #onMessage(message: FromInspector): void {
    if (message.kind === "event") this.attached?.onEvent(message.event);
    else this.inspector.onResponse(message);
  }

  #onProcessReplaced(): void {
    const wasOpen = this.inspector.isOpen;
    this.inspector.disconnect();
    this.#forgetThread();
    this.scripts.forgetRuns();
    if (wasOpen) this.inspector.open();
    if (this.attached) this.#whenReady = this.attached.start().catch(log);
  }

  #close(): void {
    if (this.attached)
      this.inspector.notify("Runtime.evaluate", { expression: `delete ${debuggingFlag}`, silent: true });
    this.inspector.close();
    this.#forgetThread();
    this.attached = undefined;
  }

  #forgetThread(): void {
    this.attached?.forgetThread();
    this.scripts.forgetIds();
    this.variables.containers.clear();
  }
}
