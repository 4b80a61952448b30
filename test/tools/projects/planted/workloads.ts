// Bugs that need a certain size or input, or a retry at a server that has installed a snapshot.
import { referenceText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const server = plantIn("kv-server", referenceText("kv-server"));
const store = plantIn("replicated-store", referenceText("replicated-store"));

const write = "{ ...data, [operation.key]: value }";
const persist = '{ kind: "persist", value: next }';
const install = "this.update({ machine });";
const snapshot = '{ kind: "snapshot", ballot: disk.promised, machine }';
const promise = "ballot, disk: this.state.disk }";

const sliced = (record: string, range: string): string =>
  `Object.fromEntries(Object.entries(${record}).slice(${range}))`;
const withoutResults =
  'Object.fromEntries(Object.entries(machine.sessions).map(([client, { sequence }]) => [client, { sequence, result: "ok" }]))';
const changingKeys = (name: string, change: string): PlantedBug =>
  server("safety", name, [
    "execute(store.data, operation)",
    `execute(store.data, { ...operation, key: operation.key.${change} })`,
  ]);

export const workloadBugs: readonly PlantedBug[] = [
  server("safety", "assigns to __proto__", [write, "Object.assign({ ...data }, { [operation.key]: value })"]),
  changingKeys("ignores the case of keys", "toLowerCase()"),
  changingKeys("cuts keys at 255 characters", "slice(0, 255)"),
  changingKeys("replaces punctuation in keys", String.raw`replaceAll(/\W/g, "_")`),
  server("safety", "cuts values at 1,024 characters", [
    write,
    "{ ...data, [operation.key]: value.slice(0, 1024) }",
  ]),
  ...Object.entries({
    "an empty value": 'operation.value === ""',
    "an append to the empty key": 'operation.kind === "append" && operation.key === ""',
    "a long value": "operation.value?.length > 4096",
  }).map(([what, condition]) =>
    server("safety", `does not persist ${what}`, [persist, `...(${condition} ? [] : [${persist}])`]),
  ),
  server("safety", "keeps 100 sessions", ["...store.sessions,", `...${sliced("store.sessions", "-99")},`]),
  server("safety", "keeps 256 keys", [write, sliced(write, "-256")]),
  ...[64, 256].map((cap) =>
    store("safety", `a promise reports ${cap} slots`, [
      promise,
      `ballot, disk: { ...this.state.disk, log: ${sliced("this.state.disk.log", `0, ${cap}`)} } }`,
    ]),
  ),
  store("safety", "a restart reads 128 slots", [
    "recover(input.persisted ?? blank)",
    `recover(input.persisted ? { ...input.persisted, log: ${sliced("input.persisted.log", "0, 128")} } : blank)`,
  ]),
  store("safety", "installs 100 keys of a snapshot", [
    install,
    `this.update({ machine: { ...machine, data: ${sliced("machine.data", "0, 100")} } });`,
  ]),
  store("safety", "a snapshot keeps 32 sessions", [
    "snapshot: machine,",
    `snapshot: { ...machine, sessions: ${sliced("machine.sessions", "0, 32")} },`,
  ]),
  store("safety", "installs a snapshot but keeps its own sessions", [
    install,
    "this.update({ machine: { ...machine, sessions: this.state.machine.sessions } });",
  ]),
  store("safety", "prefers its own sessions to those of a snapshot", [
    install,
    "this.update({ machine: { ...machine, sessions: { ...machine.sessions, ...this.state.machine.sessions } } });",
  ]),
  store("safety", "sends a snapshot without the results", [
    snapshot,
    `{ kind: "snapshot", ballot: disk.promised, machine: { ...machine, sessions: ${withoutResults} } }`,
  ]),
  store("safety", "saves a snapshot without the results", [
    "snapshot: machine,",
    `snapshot: { ...machine, sessions: ${withoutResults} },`,
  ]),
  store("safety", "merges a snapshot's data by assignment", [
    install,
    "this.update({ machine: { ...machine, data: Object.assign({}, machine.data) } });",
  ]),
];
