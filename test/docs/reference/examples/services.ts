// A key-value store, as a state machine that any of the replicated logs can run.
import { keyValueStore } from "paxoslab/protocols/services";

const { state } = keyValueStore.apply(keyValueStore.initial, { kind: "put", key: "fund", value: "drains" });
console.log(keyValueStore.apply(state, { kind: "get", key: "fund" }).result);
