// Encodings with which to measure the size of messages.
import { json, messagePack } from "paxoslab/wire";

const message = { kind: "prepare", ballot: { round: 1, node: 0 } };
for (const encoding of [json, messagePack])
  console.log(`${encoding.name}: ${encoding.encode(message).length} bytes`);
