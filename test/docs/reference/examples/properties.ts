// Safety properties of consensus and of replicated logs, and the linearizability checker.
import { checkLinearizability, register } from "paxoslab/properties";

// The read begins after the write has returned, but still sees the initial value.
const verdict = checkLinearizability(
  [
    { client: 0, operation: { kind: "write", value: 1 }, invokedAt: 0, returnedAt: 10, result: "ok" },
    { client: 1, operation: { kind: "read" }, invokedAt: 20, returnedAt: 30, result: 0 },
  ],
  register<number>(0),
);
console.log(verdict.kind);
