import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer, type AddressInfo } from "node:net";
import { homedir, tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";

const root = join(import.meta.dirname, "../../../..");

/** Where .ci/install-programs puts JupyterHub 5, and then the path. The proxy is installed beside the Hub. */
const folders = [
  join(homedir(), ".cache/paxoslab/jupyterhub/bin"),
  ...(process.env["PATH"] ?? "").split(delimiter),
];
const programs = folders.find((folder) => existsSync(join(folder, "jupyterhub"))) ?? "";

/** A key of the Hub's administrator. */
const adminToken = "the-administrator-of-this-test";

/** A real JupyterHub with its proxy on loopback. It starts the lab as the example in the docs says. */
export class RunningHub {
  /** Where browsers go. */
  readonly address: string;
  readonly #process: ChildProcess;
  readonly #proxy: ChildProcess;
  readonly #folder: string;

  private constructor(address: string, process: ChildProcess, proxy: ChildProcess, folder: string) {
    this.address = address;
    this.#process = process;
    this.#proxy = proxy;
    this.#folder = folder;
  }

  static async start(): Promise<RunningHub> {
    const folder = await mkdtemp(join(tmpdir(), "jupyterhub-"));
    const [port, api, hub] = await freePorts(3);
    const address = `http://127.0.0.1:${port}/`;
    const config = join(folder, "config.py");
    await writeFile(config, configuration(folder, { port: port!, api: api!, hub: hub! }));
    await mkdir(join(folder, "bin"));
    const command = `#!/bin/sh\nexec node "${join(root, "dist/cli/bin.js")}" "$@"\n`;
    await writeFile(join(folder, "bin/paxoslab"), command, { mode: 0o755 });
    const log = createWriteStream(join(folder, "log"));
    const start = (program: string, ...args: readonly string[]): ChildProcess => {
      const child = spawn(join(programs, program), args, {
        cwd: folder,
        stdio: ["ignore", "pipe", "pipe"],
        env: {
          PATH: `${folder}/bin:${dirname(process.execPath)}:/usr/bin:/bin`,
          HOME: folder,
          CONFIGPROXY_AUTH_TOKEN: "the-proxy-of-this-test",
          // Only Debian's own Node looks for Debian's modules there, and this machine may have another one.
          NODE_PATH: "/usr/share/nodejs",
        },
      });
      child.stdout.pipe(log, { end: false });
      child.stderr.pipe(log, { end: false });
      return child;
    };
    const where = ["--ip=127.0.0.1", `--port=${port}`, "--api-ip=127.0.0.1", `--api-port=${api}`];
    const proxy = start("configurable-http-proxy", ...where, `--default-target=http://127.0.0.1:${hub}`);
    // The Hub would wait for it for ten seconds only, however busy the machine is.
    while (proxy.exitCode === null && !(await isThere(address))) await pause();
    const running = new RunningHub(address, start("jupyterhub", "--config", config), proxy, folder);
    await running.#answers();
    return running;
  }

  /** What the Hub's programs ask, as its administrator. */
  async ask<Answer>(method: string, path: string): Promise<Answer> {
    const response = await fetch(`${this.address}hub/api/${path}`, {
      method,
      headers: { authorization: `token ${adminToken}` },
    });
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    return (response.status === 204 || response.status === 202 ? null : await response.json()) as Answer;
  }

  /** What the Hub, its proxy and the labs have written. */
  async log(): Promise<string> {
    return readFile(join(this.#folder, "log"), "utf8");
  }

  async stop(): Promise<void> {
    const ended = once(this.#process, "exit");
    this.#process.kill("SIGTERM");
    await ended;
    this.#proxy.kill();
    await rm(this.#folder, { recursive: true, maxRetries: 5 });
  }

  async #answers(): Promise<void> {
    while (this.#process.exitCode === null) {
      if (await isThere(`${this.address}hub/api/`, 200)) return;
      await pause();
    }
    throw new Error(`JupyterHub has ended:\n${await this.log()}`);
  }
}

const pause = async (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 300));

/** @param status that the answer must have; without it, any will do. */
const isThere = async (address: string, status?: number): Promise<boolean> =>
  fetch(address).then(
    (response) => status === undefined || response.status === status,
    () => false,
  );

/**
 * The file of the docs. Its rules decide who may log in, and only the check of the password is replaced, so that the users
 * need no account on this machine. JupyterHub's dummy authenticator would not do, because it admits everybody by default.
 */
function configuration(folder: string, ports: Readonly<Record<"port" | "api" | "hub", number>>): string {
  return `
load_subconfig(${JSON.stringify(join(root, "docs/jupyterhub/jupyterhub_config.py"))})

from importlib.util import find_spec
from jupyterhub.auth import Authenticator

class OnePassword(Authenticator):
    async def authenticate(self, handler, data):
        return data["username"] if data["password"] == "monsoon" else None

# Neither Debian nor conda-forge has the culler. The Hub still checks its service and role.
if find_spec("jupyterhub_idle_culler") is None:
    c.JupyterHub.services[0]["command"] = ["sleep", "infinity"]
c.JupyterHub.bind_url = "http://127.0.0.1:${ports.port}"
c.JupyterHub.hub_bind_url = "http://127.0.0.1:${ports.hub}"
c.ConfigurableHTTPProxy.should_start = False
c.ConfigurableHTTPProxy.api_url = "http://127.0.0.1:${ports.api}"
c.JupyterHub.db_url = "sqlite:///${folder}/hub.sqlite"
c.JupyterHub.cookie_secret_file = "${folder}/cookie_secret"
c.JupyterHub.authenticator_class = OnePassword
c.JupyterHub.spawner_class = "simple"
c.SimpleLocalProcessSpawner.home_dir_template = "${folder}/{username}"
c.Spawner.environment = {
    "JUPYTERHUB_ACTIVITY_INTERVAL": "1",
    "PAXOSLAB_WORK": lambda spawner: f"${folder}/{spawner.user.name}/work",
}
c.Spawner.http_timeout = 90
c.Spawner.start_timeout = 90
c.JupyterHub.services += [{"name": "administrator", "api_token": "${adminToken}"}]
c.JupyterHub.load_roles += [
    {"name": "administrator", "scopes": ["admin:users", "admin:servers"], "services": ["administrator"]}
]
`;
}

async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer().listen(0, "127.0.0.1");
      await once(server, "listening");
      return server;
    }),
  );
  return Promise.all(
    servers.map(async (server) => {
      const { port } = server.address() as AddressInfo;
      server.close();
      await once(server, "close");
      return port;
    }),
  );
}
