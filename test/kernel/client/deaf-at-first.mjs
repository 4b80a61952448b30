// A kernel whose first process stops reading its sockets, as tslab does when a request comes too early.
import { existsSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const [, , marker, ownKernel, connectionFile] = process.argv;
if (existsSync(marker)) {
  process.argv = [process.argv[0], ownKernel, connectionFile];
  await import(pathToFileURL(ownKernel).href);
} else {
  writeFileSync(marker, "");
  console.error("Error: Socket is blocked by a bind or unbind operation");
  setInterval(() => undefined, 1_000);
}
