// The `Deno` global of cells: the subset of Deno's API that notebooks use, implemented on top of Node.
import * as errors from "./errors.ts";
import * as jupyter from "./jupyter.ts";

export {
  type WriteFileOptions,
  type ReadFileOptions,
  readTextFile,
  readTextFileSync,
  readFile,
  readFileSync,
  writeTextFile,
  writeTextFileSync,
  writeFile,
  writeFileSync,
  type RemoveOptions,
  remove,
  removeSync,
  copyFile,
  copyFileSync,
  renameSync,
  rename,
  truncateSync,
  truncate,
  chmodSync,
  chmod,
  chownSync,
  chown,
  utimeSync,
  utime,
  type FileInfo,
  statSync,
  stat,
  lstatSync,
  lstat,
  infoOf,
  type DirEntry,
  readDirSync,
  readDir,
  type MkdirOptions,
  mkdirSync,
  mkdir,
  type MakeTempOptions,
  makeTempDirSync,
  makeTempDir,
  makeTempFileSync,
  makeTempFile,
  realPathSync,
  realPath,
  readLinkSync,
  readLink,
  linkSync,
  link,
  type SymlinkOptions,
  symlinkSync,
  symlink,
} from "./files.ts";
export { type OpenOptions, SeekMode, FsFile, openSync, open, createSync, create } from "./open-files.ts";
export {
  env,
  args,
  pid,
  ppid,
  exitCode,
  noColor,
  mainModule,
  cwd,
  chdir,
  umask,
  consoleSize,
  execPath,
  exit,
  hostname,
  osRelease,
  osUptime,
  loadavg,
  uid,
  gid,
  memoryUsage,
  kill,
  isatty,
  systemMemoryInfo,
  build,
  version,
  type InspectOptions,
  inspect,
  stdout,
  stderr,
  stdin,
  permissions,
} from "./system.ts";
export {
  type CommandOptions,
  type CommandStatus,
  type CommandOutput,
  Command,
  spawn,
  spawnAndWait,
  spawnAndWaitSync,
  ChildProcess,
  type SubprocessReadableStream,
} from "./command.ts";
export { type NetAddress, type ServeOptions, type HttpServer, serve } from "./serve.ts";
export { type TestContext, type TestBody, type TestOptions, type TestDefinition, test } from "./test.ts";
export { errors, jupyter };

/** Creates a stand-in for an unsupported function, which throws an error that names an alternative. */
function unsupported(name: string, substitute: string): (...args: readonly unknown[]) => never {
  return function () {
    throw new Error(`Deno.${name} is not supported by this kernel. Use ${substitute} instead.`);
  };
}

export const listen = unsupported("listen", 'createServer from "node:net"');
export const connect = unsupported("connect", 'connect from "node:net"');
export const listenTls = unsupported("listenTls", 'createServer from "node:tls"');
export const connectTls = unsupported("connectTls", 'connect from "node:tls"');
export const listenDatagram = unsupported("listenDatagram", 'createSocket from "node:dgram"');
export const resolveDns = unsupported("resolveDns", 'resolve from "node:dns/promises"');
export const upgradeWebSocket = unsupported("upgradeWebSocket", 'the package "ws"');
export const createHttpClient = unsupported("createHttpClient", 'the package "undici"');
export const watchFs = unsupported("watchFs", 'watch from "node:fs/promises"');
export const openKv = unsupported("openKv", 'DatabaseSync from "node:sqlite"');
export const dlopen = unsupported("dlopen", 'the package "koffi"');
export const cron = unsupported("cron", "setInterval");
export const bench = unsupported("bench", "%%time on the first line of a cell");
export const networkInterfaces = unsupported("networkInterfaces", 'networkInterfaces from "node:os"');
export const addSignalListener = unsupported("addSignalListener", "process.on");
export const removeSignalListener = unsupported("removeSignalListener", "process.off");
export const refTimer = unsupported("refTimer", "the timer's ref() method");
export const unrefTimer = unsupported("unrefTimer", "the timer's unref() method");
