import { spawn, type ChildProcess } from "node:child_process";
import { createInterface } from "node:readline";
import type { Envelope } from "../../../src/cluster/commands/cluster/maelstrom.ts";
import type { Random } from "../../../src/protocols/core/index.ts";
import { program } from "../../support/program.ts";

type Body = Envelope["body"];

/** What Maelstrom does for its nodes: it starts them, and carries lines of JSON between them and its clients. */
export class MaelstromNetwork {
  readonly nodes: readonly string[];
  readonly #processes: ReadonlyMap<string, ChildProcess>;
  readonly #waiting = new Map<string, (answer: Body) => void>();
  readonly #random: Random;
  #messages = 0;
  /** Nodes whose messages to and from all others are lost. */
  cut: readonly string[] = [];

  constructor(count: number, args: readonly string[], random: Random) {
    this.#random = random;
    this.nodes = Array.from({ length: count }, (_, nth) => `n${nth + 1}`);
    this.#processes = new Map(
      this.nodes.map((name) => {
        const child = spawn(process.execPath, [program, "cluster", "maelstrom", ...args], {
          stdio: ["pipe", "pipe", "inherit"],
        });
        createInterface({ input: child.stdout }).on("line", (line) =>
          this.#carry(JSON.parse(line) as Envelope),
        );
        return [name, child];
      }),
    );
  }

  async begin(): Promise<void> {
    const answers = this.nodes.map((node) =>
      this.ask("c0", node, { type: "init", node_id: node, node_ids: this.nodes }, 60_000),
    );
    for (const answer of await Promise.all(answers)) {
      if (answer?.type !== "init_ok") throw new Error(`A node answered init with ${JSON.stringify(answer)}.`);
    }
  }

  /** Null if no answer comes in time. */
  ask(client: string, node: string, body: Body, timeoutMs: number): Promise<Body | null> {
    const id = ++this.#messages;
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(null), timeoutMs);
      this.#waiting.set(`${client} ${id}`, (answer) => {
        clearTimeout(timer);
        resolve(answer);
      });
      this.#carry({ src: client, dest: node, body: { ...body, msg_id: id } });
    });
  }

  end(): void {
    for (const child of this.#processes.values()) child.kill("SIGKILL");
  }

  #carry(message: Envelope): void {
    const { src, dest, body } = message;
    const node = this.#processes.get(dest);
    if (node === undefined) return this.#waiting.get(`${dest} ${String(body["in_reply_to"])}`)?.(body);
    const isBetweenNodes = this.#processes.has(src);
    if (isBetweenNodes && this.cut.includes(src) !== this.cut.includes(dest)) return;
    // Messages overtake each other, and those that are in flight at the end are lost.
    setTimeout(
      () => node.killed || node.stdin?.write(`${JSON.stringify(message)}\n`),
      this.#random.integer(0, 5),
    );
  }
}
