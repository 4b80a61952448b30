// The kernel, with sockets that deliver no cell before the first interrupt has been handled.
import { Socket } from "node:net";
import { pathToFileURL } from "node:url";

const [, , ownKernel, connectionFile] = process.argv;
const { emit } = Socket.prototype;
const interrupted = Promise.withResolvers();

Socket.prototype.emit = function (event, ...details) {
  const isOfType = (type) => event === "data" && details[0].includes(`"msg_type":"${type}"`);
  if (isOfType("interrupt_request")) setImmediate(() => interrupted.resolve());
  if (!isOfType("execute_request")) return emit.call(this, event, ...details);
  void interrupted.promise.then(() => emit.call(this, event, ...details));
  return true;
};

process.argv = [process.argv[0], ownKernel, connectionFile];
await import(pathToFileURL(ownKernel).href);
