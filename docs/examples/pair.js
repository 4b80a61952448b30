import { withClients } from "paxoslab/check";
import { Process, protocolOf } from "paxoslab/core";
import { linearizability, register } from "paxoslab/properties";

const [head, tail] = [0, 1];

/** The head does what clients ask, and the tail answers: by then, both have it on disk. */
class Pair extends Process {
  static durable = ["version", "value", "latest"];
  version = 0;
  value = 0;
  latest = new Map();

  onCall({ sequence, operation }, client) {
    if (operation.kind === "write" && sequence > (this.latest.get(client) ?? 0)) {
      this.latest.set(client, sequence);
      this.version++;
      this.value = operation.value;
      this.save();
    }
    const reply = { sequence, result: operation.kind === "write" ? "ok" : this.value };
    this.send(tail, "copy", { version: this.version, value: this.value, client, reply });
  }

  onCopy({ version, value, client, reply }) {
    if (version > this.version) {
      this.version = version;
      this.value = value;
      this.save();
    }
    this.send(client, "reply", reply);
  }
}

const server = protocolOf(Pair, 2);

const clients = {
  Bandra: [{ kind: "write", value: 1 }, { kind: "read" }],
  Kurla: [{ kind: "write", value: 2 }],
};

export default {
  ...withClients(server, { servers: ["head", "tail"], clients, attempts: 2, serverFor: () => head }),
  properties: [linearizability(register(0))],
  crashes: { most: 1 },
};
