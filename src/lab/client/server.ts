import { signal } from "@preact/signals";

/** The server responded with an error status. `message` is its explanation. */
export class RefusedError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.name = "RefusedError";
    this.status = status;
  }
}

/** The request got no response, for example because the server has stopped or the machine was asleep. */
class UnreachableError extends Error {
  constructor(server: string, cause: unknown) {
    super(`${server} is not responding.`, { cause });
    this.name = "UnreachableError";
  }
}

export interface RequestOptions {
  readonly body?: object | undefined;
  /** A bearer token, for servers that do not use a cookie. */
  readonly key?: string | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A client for a JSON API whose error responses carry a `message` for the user. */
export class Server {
  /** Whether the server has responded with 401 since the last successful request. */
  readonly isSignedOut = signal(false);
  readonly #name: string;
  readonly #root: string;
  readonly #unauthorizedText: string | undefined;

  /**
   * @param name the server's name as the subject of a message, such as "The lab".
   * @param root its URL prefix on this origin.
   * @param unauthorizedText the message for a 401 response. Defaults to the server's own message.
   */
  constructor(name: string, root = "/", unauthorizedText?: string) {
    this.#name = name;
    this.#root = root;
    this.#unauthorizedText = unauthorizedText;
  }

  /** @throws RefusedError, UnreachableError */
  async request<T>(method: string, path: string, options?: RequestOptions): Promise<T> {
    return this.read(await this.send(method, path, options));
  }

  /** Returns the raw response, for callers that need its status. @throws UnreachableError */
  async send(
    method: string,
    path: string,
    { body, key, headers: more, signal: abort }: RequestOptions = {},
  ): Promise<Response> {
    const headers = {
      ...more,
      ...(body !== undefined && { "content-type": "application/json" }),
      ...(key !== undefined && { authorization: `Bearer ${key}` }),
    };
    const text = body === undefined ? null : JSON.stringify(body);
    const url = this.#root + path.slice(1);
    try {
      const request = { method, headers, body: text, cache: "no-store", signal: abort ?? null } as const;
      const response = await fetch(url, request);
      // Other error statuses say nothing about authentication.
      if (response.ok || response.status === 401) this.isSignedOut.value = !response.ok;
      return response;
    } catch (error) {
      abort?.throwIfAborted();
      throw new UnreachableError(this.#name, error);
    }
  }

  /** @throws RefusedError */
  async read<T>(response: Response): Promise<T> {
    if (response.ok) return (await response.json()) as T;
    const { status } = response;
    const { message } = (await response.json().catch(() => ({}))) as { readonly message?: string };
    const explanation = (status === 401 ? this.#unauthorizedText : undefined) ?? message;
    throw new RefusedError(status, explanation ?? `${this.#name} responded with status ${status}.`);
  }
}

/** Whether the error is a 401 response. */
export const isUnauthorized = (error: unknown): boolean =>
  error instanceof RefusedError && error.status === 401;
