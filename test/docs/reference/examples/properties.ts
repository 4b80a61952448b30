// Safety properties of consensus and of replicated logs, and the linearizability checker.
import { checkLinearizability, register, type History, type RegisterOperation } from "paxoslab/properties";

// The read begins after the write has returned, but still sees the initial value.
const history: History<RegisterOperation<string>, string | boolean> = [
  { client: 0, operation: { kind: "write", value: "pumps" }, invokedAt: 0, returnedAt: 10, result: "ok" },
  { client: 1, operation: { kind: "read" }, invokedAt: 20, returnedAt: 30, result: "drains" },
];
console.log(checkLinearizability(history, register<string>("drains")).kind);
