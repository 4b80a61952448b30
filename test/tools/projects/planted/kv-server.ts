import { referenceText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const bug = plantIn("kv-server", referenceText("kv-server"));

const effects = '[{ kind: "persist", value: next }, reply(result)]';
const onRetry =
  "if (sequence === latest?.sequence) return { state: store, effects: [reply(latest.result)] };";

export const kvServerBugs: readonly PlantedBug[] = [
  bug("safety", "executes a retry again", [onRetry, ""]),
  bug("progress", "ignores a retry", [
    onRetry,
    "if (sequence === latest?.sequence) return unchanged(store);",
  ]),
  bug("safety", "executes a delayed copy of an earlier call", [
    "if (latest !== undefined && sequence < latest.sequence) return unchanged(store);",
    "",
  ]),
  bug(
    "safety",
    "shares one session among all clients",
    ["store.sessions[client];", "store.sessions[0];"],
    ["[client]: {", "0: {"],
  ),
  bug("safety", "never persists", [effects, "[reply(result)]"]),
  bug("safety", "replies, then persists", [effects, '[reply(result), { kind: "persist", value: next }]']),
  bug("safety", "does not persist the sessions", ["value: next }", "value: { data, sessions: {} } }"]),
  bug("safety", "persists the data and the sessions separately", [
    effects,
    '[{ kind: "persist", value: { ...store, data } }, { kind: "persist", value: next }, reply(result)]',
  ]),
  bug("safety", "takes an empty value for a missing key", [
    "? data[operation.key]! : null",
    "? data[operation.key] || null : null",
  ]),
  bug("safety", "finds the keys that every object inherits", [
    "Object.hasOwn(data, operation.key)",
    "operation.key in data",
  ]),
  bug("safety", "adds values that look like numbers", [
    '(old ?? "") + operation.value',
    'old !== null && Number(old) > 0 ? String(Number(old) + Number(operation.value)) : (old ?? "") + operation.value',
  ]),
  bug("storage", "remembers every append", [
    "[client]: { sequence, result }",
    '[client]: { sequence, result }, ...(operation.kind === "append" && { [`${client}:${sequence}`]: result })',
  ]),
  bug("storage", "remembers every call", [
    "[client]: { sequence, result }",
    "[client]: { sequence, result }, [`${client}:${sequence}`]: result",
  ]),
];
