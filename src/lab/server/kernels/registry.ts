import { setTimeout as sleep } from "node:timers/promises";
import {
  findKernelSpec,
  KernelNotFoundError,
  startKernel,
  type JsonObject,
  type Kernel,
  type KernelSpec,
} from "../../../kernel/client/index.ts";
import { notFound, HttpError } from "../http.ts";
import { SharedKernel, type KernelOnDemand } from "./shared-kernel.ts";

/** How long shutdown waits for the kernels. It is long enough for one that has to be killed. */
const timeoutMs = 5_000;
/** The delay before starting the next spare kernel, so that it does not compete with a lesson's first cell for the CPU. */
const spareDelayMs = 10_000;

/** Preloads the modules that nearly every lesson imports. Failures are ignored, since other notebooks may not need them. */
const loadCourse = `await Promise.allSettled([
  import("paxoslab/core"), import("paxoslab/figures"), import("paxoslab/lessons"), import("paxoslab/player"),
  import("paxoslab/scenarios"),
]);`;

export interface RegistryOptions {
  /** The kernels' working directory: the lessons folder, so that imports resolve. */
  readonly folder: string;
  /** The kernel spec to use if a request names none. */
  readonly defaultName: string;
  /** Additional environment variables for kernels. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Every kernel this server started, by id. */
export class KernelRegistry {
  readonly defaultName: string;
  readonly #folder: string;
  readonly #env: Readonly<Record<string, string>>;
  readonly #kernels = new Map<string, SharedKernel>();
  readonly #spare = new SpareKernel(async () => this.#startSpare());
  #isClosed = false;

  constructor(options: RegistryOptions) {
    this.#folder = options.folder;
    this.#env = options.env ?? {};
    this.defaultName = options.defaultName;
  }

  list(): readonly SharedKernel[] {
    return [...this.#kernels.values()];
  }

  has(id: string): boolean {
    return this.#kernels.has(id);
  }

  /** @throws HttpError 404 */
  get(id: string): SharedKernel {
    const shared = this.#kernels.get(id);
    if (!shared) throw notFound(`The kernel ${id}`);
    return shared;
  }

  /** @throws HttpError 404 for an unknown name, 500 if the kernel fails to start. */
  async start(name = this.defaultName, folder = this.#folder): Promise<SharedKernel> {
    const kernel = await this.#startNamed(name, folder);
    return this.#add(kernel.spec, kernel);
  }

  /** Starts a spare kernel in the background. Call this when a page is opened, since a cell may be run right away. */
  prepare(): void {
    if (this.#isClosed) return;
    this.#spare.prepare().catch((error: Error) => {
      if (!this.#isClosed) process.emitWarning(error);
    });
  }

  /** A kernel that gets its process only when the first cell runs. @throws HttpError 500 if no kernel can be started. */
  async open(): Promise<SharedKernel> {
    const info = await this.#spare.info();
    const start = async (): Promise<Kernel> => {
      const kernel = await this.#spare.take();
      setTimeout(() => this.#prepareSpare(), spareDelayMs).unref();
      return kernel;
    };
    return this.#add(await specNamed(this.defaultName), { info, start });
  }

  async stop(id: string): Promise<void> {
    const shared = this.get(id);
    this.#kernels.delete(id);
    await shared.shutdown();
  }

  async #startSpare(): Promise<Kernel> {
    const kernel = await this.#startNamed(this.defaultName);
    // Not awaited: a cell that arrives in the meantime would have to load these modules anyway.
    if (kernel.spec.name === "paxoslab") kernel.execute(loadCourse, { silent: true });
    return kernel;
  }

  async #startNamed(name: string, cwd = this.#folder): Promise<Kernel> {
    const kernel = await startKernel(await specNamed(name), { cwd, env: this.#env });
    if (!this.#isClosed) return kernel;
    await kernel.shutdown();
    throw new HttpError(503, "The lab is shutting down.");
  }

  #add({ name }: KernelSpec, kernel: Kernel | KernelOnDemand): SharedKernel {
    const shared = new SharedKernel(name, kernel);
    this.#kernels.set(shared.id, shared);
    return shared;
  }

  #prepareSpare(): void {
    if (this.list().some((shared) => shared.isUnstarted)) this.prepare();
  }

  /** Shuts down all kernels, with a timeout. One that is still starting exits with this process. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const ended = Promise.all([this.#spare.close(), ...this.list().map((shared) => shared.close())]);
    await Promise.race([ended, sleep(timeoutMs, undefined, { ref: false })]);
    this.#kernels.clear();
  }
}

async function specNamed(name: string): Promise<KernelSpec> {
  try {
    return await findKernelSpec(name);
  } catch (error) {
    if (error instanceof KernelNotFoundError) throw new HttpError(404, error.message);
    throw error;
  }
}

/** A prestarted kernel, which the next lesson to run a cell takes over without waiting for a process to start. */
export class SpareKernel {
  readonly #start: () => Promise<Kernel>;
  #spare: Promise<Kernel> | undefined;
  #info: Promise<JsonObject> | undefined;
  #isClosed = false;

  constructor(start: () => Promise<Kernel>) {
    this.#start = start;
  }

  /** Returns the content of the `kernel_info_reply`. The first call starts a spare kernel to obtain it. */
  async info(): Promise<JsonObject> {
    this.#info ??= this.prepare().then(async (kernel) => kernel.kernelInfo());
    try {
      return await this.#info;
    } catch (error) {
      this.#info = undefined;
      throw error;
    }
  }

  /** Starts a spare, unless there is one. */
  prepare(): Promise<Kernel> {
    this.#spare ??= this.#start().catch((error: unknown) => {
      this.#spare = undefined;
      throw error;
    });
    return this.#spare;
  }

  async take(): Promise<Kernel> {
    const spare = this.prepare();
    const kernel = await spare;
    if (this.#isClosed) throw new Error("The lab is shutting down.");
    // Another lesson took this spare while we were waiting.
    if (this.#spare !== spare) return this.take();
    this.#spare = undefined;
    return kernel.isAlive ? kernel : this.take();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const kernel = await this.#spare?.catch(() => undefined);
    await kernel?.shutdown();
  }
}
