// @ts-check
import { withClients } from "paxoslab/check";
import { Process, protocolOf } from "paxoslab/core";
import { linearizability, register } from "paxoslab/properties";

// A server keeps a number. Clients write it and read it. A client that gets no reply in time calls again.
// Question: does a client always read what was written last?

/** @import { Model, WithClients } from "paxoslab/check" */
/** @import { NodeId, ProcessTypes } from "paxoslab/core" */
/** @typedef {{ readonly kind: "read" } | { readonly kind: "write", readonly value: number }} Operation */

/**
 * A server's fields are its state, and a message of the kind `call` is handled by its method `onCall`.
 *
 * @extends {Process<Server>}
 */
class Server extends Process {
  /** The fields that `this.save()` writes to disk. A restart resets whatever has not been saved. */
  static durable = ["value"];
  value = 0;

  /**
   * @param {{ sequence: number, operation: Operation }} call
   * @param {NodeId} client
   */
  onCall({ sequence, operation }, client) {
    if (operation.kind === "write") this.value = operation.value;
    const result = operation.kind === "write" ? "ok" : this.value;
    this.send(client, "reply", { sequence, result });
  }
}

const server = { ...protocolOf(Server, 1), name: "store" };

/** @satisfies {Model<WithClients<ProcessTypes<Server>>>} */
const model = {
  ...withClients(server, {
    servers: 1,
    clients: {
      Bandra: [{ kind: "write", value: 1 }, { kind: "write", value: 2 }, { kind: "read" }],
    },
    attempts: 2,
  }),
  properties: [linearizability(register(0))],
  crashes: { most: 0 },
};

export default model;
