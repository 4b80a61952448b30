// `Deno.errors`: Node's errors are recognised by their codes, so that `error instanceof Deno.errors.NotFound` works.

/** @param codes the equivalent Node error codes, if there are any. */
function errorClass(
  name: string,
  ...codes: readonly string[]
): new (message?: string, options?: ErrorOptions) => Error {
  const [code = name] = codes;
  const isOfClass = ({ code: found = "" }: NodeJS.ErrnoException): boolean =>
    found === code || codes.includes(found);
  const DenoError = class extends Error {
    override readonly name = name;
    readonly code = code;
    static override [Symbol.hasInstance](error: unknown): boolean {
      if (this !== DenoError) return Function.prototype[Symbol.hasInstance].call(this, error);
      return error instanceof Error && isOfClass(error);
    }
  };
  return Object.defineProperty(DenoError, "name", { value: name });
}

export const AddrInUse = errorClass("AddrInUse", "EADDRINUSE");
export const AddrNotAvailable = errorClass("AddrNotAvailable", "EADDRNOTAVAIL");
export const AlreadyExists = errorClass("AlreadyExists", "EEXIST");
export const BadResource = errorClass("BadResource", "EBADF");
export const BrokenPipe = errorClass("BrokenPipe", "EPIPE");
export const Busy = errorClass("Busy", "EBUSY");
export const ConnectionAborted = errorClass("ConnectionAborted", "ECONNABORTED");
export const ConnectionRefused = errorClass("ConnectionRefused", "ECONNREFUSED");
export const ConnectionReset = errorClass("ConnectionReset", "ECONNRESET");
export const FilesystemLoop = errorClass("FilesystemLoop", "ELOOP");
export const Http = errorClass("Http");
export const Interrupted = errorClass("Interrupted", "EINTR");
export const InvalidData = errorClass("InvalidData", "EILSEQ");
export const IsADirectory = errorClass("IsADirectory", "EISDIR", "ERR_FS_EISDIR");
export const NetworkUnreachable = errorClass("NetworkUnreachable", "ENETUNREACH");
export const NotADirectory = errorClass("NotADirectory", "ENOTDIR");
export const NotCapable = errorClass("NotCapable", "ERR_ACCESS_DENIED");
export const NotConnected = errorClass("NotConnected", "ENOTCONN");
export const NotFound = errorClass("NotFound", "ENOENT");
export const NotSupported = errorClass("NotSupported", "ENOTSUP", "ENOSYS");
export const PermissionDenied = errorClass("PermissionDenied", "EACCES", "EPERM");
export const TimedOut = errorClass("TimedOut", "ETIMEDOUT");
export const UnexpectedEof = errorClass("UnexpectedEof", "EOF");
export const WouldBlock = errorClass("WouldBlock", "EAGAIN");
export const WriteZero = errorClass("WriteZero");
