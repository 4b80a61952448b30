import { createServer, type AddressInfo, type Socket } from "node:net";
import {
  createRandom,
  formatThrown,
  type Execute,
  type Input,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { faultInFile, FileError } from "../../tools/protocol-file/import.ts";
import { NodeFailed } from "../target.ts";
import { guardedNode } from "./guard.ts";
import { Journal, JournalFull } from "./journal.ts";
import { frame, onFrames, Links } from "./links.ts";
import { loadProtocol, services } from "./load-protocol.ts";
import type { FromNode, Hello, NodeSetup, ToNode } from "./messages.ts";
import { NodeRunner } from "./runner.ts";

/** The entry point of a node's process, which exits when its parent does. */
process.on("disconnect", () => process.exit(0));
// Ctrl-C reaches every process in the terminal. Ignore it, because the parent shuts the nodes down.
process.on("SIGINT", () => {});

process.on("message", (message: ToNode) => {
  if (message.kind === "setup") void start(message).catch(fail);
});

function sendToParent(message: FromNode, then = (): void => {}): void {
  process.send?.(message, then);
}

function fail(error: unknown): void {
  if (error instanceof NodeFailed) return fail(error.message);
  const fault = faultInFile(error);
  const stack = error instanceof Error ? (error.stack ?? error.message) : formatThrown(error);
  const message = fault === null ? stack : `The protocol throws ${fault}.`;
  if (error instanceof FileError)
    sendToParent({ kind: "bad file", sentence: error.message }, () => process.exit(1));
  else sendToParent({ kind: "failed", sentence: message }, () => process.exit(1));
}

function journalFailed(error: unknown, { self, journal }: NodeSetup): void {
  if (error instanceof JournalFull) return sendToParent({ kind: "full" }, () => process.exit(0));
  const { message } = error as Error;
  fail(`Node ${self} cannot write its journal ${journal}: ${message}. Set TMPDIR to use another folder.`);
}

async function start(setup: NodeSetup): Promise<void> {
  const { self, nodes, seed, secret, source, service } = setup;
  const { protocol, description } = await loadProtocol(source, nodes, services[service]);
  const links = new Links({ secret, from: self } satisfies Hello);
  /** The connection that all clients share. A client may get its response from a node that it did not contact. */
  let clients: Socket | null = null;
  const journal: Journal = new Journal(setup.journal, {
    onSynced: (writes) => runner.onSynced(writes),
    onStalled: () => sendToParent({ kind: "stalled" }),
    onError: (error) => journalFailed(error, setup),
  });
  const runner = new NodeRunner<ProtocolTypes>({
    protocol: source.kind === "course" ? protocol : guardedNode(protocol),
    self,
    journal,
    random: createRandom(seed),
    send(to, message) {
      sent++;
      links.send(to, message);
    },
    answer: (answer) => void clients?.write(frame(answer)),
    onError: fail,
  });
  let sent = 0;
  setInterval(() => {
    sendToParent({ kind: "sent", messages: sent });
    sent = 0;
  }, 300);
  let isStarted = false;
  /** Inputs that arrive before the node has recovered its state. */
  const early: Input<ProtocolTypes>[] = [];
  const take = (input: Input<ProtocolTypes>): void => {
    if (isStarted) runner.step(input);
    else early.push(input);
  };
  const serve = (socket: Socket): void => {
    let from: Hello["from"] | null = null;
    socket.on("error", () => {});
    onFrames(socket, (packet) => {
      if (from === null) {
        const hello = packet as Hello;
        if (hello.secret !== secret) return void socket.destroy();
        from = hello.from;
        if (from === "clients") clients = socket;
      } else if (from === "clients") {
        take({ kind: "request", request: packet as Execute });
      } else {
        take({ kind: "message", from, message: (packet as { readonly message: unknown }).message });
      }
    });
  };
  const server = createServer({ noDelay: true }, serve);
  server.listen(0, "127.0.0.1", () => {
    sendToParent({ kind: "listening", port: (server.address() as AddressInfo).port, description });
  });
  process.on("message", (message: ToNode) => {
    if (message.kind === "faults") links.faults = message.faults;
    if (message.kind === "sleep")
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, message.duration);
    if (message.kind === "disk") journal.fault = message.state;
    if (message.kind !== "ports") return;
    links.ports = message.ports;
    if (isStarted) return;
    isStarted = true;
    runner.step({ kind: "start", persisted: journal.value });
    for (const input of early.splice(0)) runner.step(input);
  });
}
