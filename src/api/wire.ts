// Supported
export { type Encoding, json, messagePack } from "../engine/wire/index.ts";
