/** Requests to the workshop server, over a network that may answer in its place or drop a connection silently. */
import { roomHeader } from "../../host/room.ts";
import { type RequestOptions, Server } from "../server.ts";

/** Something other than the room responded, so the room has neither accepted nor refused the request. */
export class GatewayError extends Error {
  override readonly name = "GatewayError";
  readonly status: number;

  constructor(status: number) {
    super(`The room cannot be reached: a proxy or a sign-in page responded instead (status ${status}).`);
    this.status = status;
  }
}

class RoomServer extends Server {
  /** @throws GatewayError, UnreachableError */
  override async send(method: string, path: string, options?: RequestOptions): Promise<Response> {
    const response = await super.send(method, path, options);
    if (!response.headers.has(roomHeader)) throw new GatewayError(response.status);
    return response;
  }
}

/** The workshop server. Lessons and exercises work without it. */
export const room: Server = new RoomServer("The room");

interface TimedOptions extends RequestOptions {
  /** The default exceeds the 20 seconds for which the server holds a long poll. */
  readonly timeoutMs?: number;
}

/** Sends a request, which fails if it times out or the device goes offline. */
export async function requestOnce<T>(
  method: string,
  path: string,
  { timeoutMs = 30_000, ...options }: TimedOptions,
): Promise<T> {
  const lost = new AbortController();
  const abort = (): void => lost.abort(new Error("The room did not respond."));
  const timer = setTimeout(abort, timeoutMs);
  addEventListener("offline", abort);
  try {
    return await room.request<T>(method, path, { ...options, signal: either(lost.signal, options.signal) });
  } finally {
    clearTimeout(timer);
    removeEventListener("offline", abort);
  }
}

/** Like `requestOnce`, but starts over whenever the device wakes, since the connection may have died in the meantime. */
export async function requestIdempotent<T>(
  method: string,
  path: string,
  options: TimedOptions = {},
): Promise<T> {
  for (;;) {
    const woken = new AbortController();
    const stop = onWake(() => woken.abort());
    try {
      return await requestOnce<T>(method, path, { ...options, signal: either(woken.signal, options.signal) });
    } catch (error) {
      if (!woken.signal.aborted) throw error;
    } finally {
      stop();
    }
  }
}

/** Waits between two requests, but only until the device wakes. */
export async function pause(ms: number): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, ms);
  const stop = onWake(resolve);
  await promise;
  clearTimeout(timer);
  stop();
}

/** Calls `wake` when the page becomes visible or the device comes online. Returns a function that stops listening. */
function onWake(wake: () => void): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener("online", () => wake(), { signal });
  document.addEventListener("visibilitychange", () => document.hidden || wake(), { signal });
  return () => listening.abort();
}

const either = (first: AbortSignal, second: AbortSignal | undefined): AbortSignal =>
  second ? AbortSignal.any([first, second]) : first;

/** Where a tab, with its frames, keeps the instructor's or the projector's key in sessionStorage, once the room has accepted it. */
export const presenterMark = "paxoslab:room:presenter";

/** 192 random bits. `crypto.randomUUID` is missing over plain HTTP. */
export const randomKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint32Array(6)), (part) => part.toString(36).padStart(7, "0")).join(
    "",
  );
