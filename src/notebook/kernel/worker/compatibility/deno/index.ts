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
function absent(name: string, substitute: string): (...args: readonly unknown[]) => never {
  return function () {
    throw new Error(`Deno.${name} is not supported by this kernel. Use ${substitute} instead.`);
  };
}

export const listen = absent("listen", 'createServer from "node:net"');
export const connect = absent("connect", 'connect from "node:net"');
export const listenTls = absent("listenTls", 'createServer from "node:tls"');
export const connectTls = absent("connectTls", 'connect from "node:tls"');
export const listenDatagram = absent("listenDatagram", 'createSocket from "node:dgram"');
export const resolveDns = absent("resolveDns", 'resolve from "node:dns/promises"');
export const upgradeWebSocket = absent("upgradeWebSocket", 'the package "ws"');
export const createHttpClient = absent("createHttpClient", 'the package "undici"');
export const watchFs = absent("watchFs", 'watch from "node:fs/promises"');
export const openKv = absent("openKv", 'DatabaseSync from "node:sqlite"');
export const dlopen = absent("dlopen", 'the package "koffi"');
export const cron = absent("cron", "setInterval");
export const bench = absent("bench", "%%time on the first line of a cell");
export const networkInterfaces = absent("networkInterfaces", 'networkInterfaces from "node:os"');
export const addSignalListener = absent("addSignalListener", "process.on");
export const removeSignalListener = absent("removeSignalListener", "process.off");
export const refTimer = absent("refTimer", "the timer's ref() method");
export const unrefTimer = absent("unrefTimer", "the timer's unref() method");
