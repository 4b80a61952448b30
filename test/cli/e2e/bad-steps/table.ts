// Mistakes in a `step`, and the commands that run one. The tests check the messages, and `npm run bench -- bad-steps` measures
// time and memory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { program } from "../../../support/program.ts";

/** Each is a statement that runs in every step. `isNow` is true in one of the first steps, and `junk` is a field of the state. */
export const mistakes = {
  "loops forever": "while (isNow);",
  "hangs in a built-in function": `if (isNow) /^(a+)+$/.test("a".repeat(60) + "!");`,
  "allocates in a loop": "for (const all = []; isNow;) all.push(new Array(1000).fill(1));",
  "keeps its earlier states": "junk = [...junk, state];",
  "prints a gigabyte": `for (let i = 0; isNow && i < 1000; i++) console.log("x".repeat(1e6));`,
  "prints forever": `while (isNow) console.log("again");`,
  "throws an object": `if (isNow) throw { code: 7, why: "no leader" };`,
} as const;

/** A correct solution of the project `kv-server`, apart from the mistake. */
export const serverWith = (mistake: string, when = "sequence === 2"): string => `
export function server() {
  const empty = { data: {}, last: {}, junk: [] };
  return {
    name: "key-value server",
    initial: () => empty,
    step(state: any, input: any) {
      if (input.kind === "start") return { state: input.persisted ?? empty, effects: [] };
      const { sequence, operation: { kind, key, value } } = input.message;
      const reply = (result: unknown) => ({ kind: "send", to: input.from, message: { kind: "reply", sequence, result } });
      const last = state.last[input.from];
      const isNow = ${when};
      let { junk } = state;
      ${mistake}
      if (last && sequence <= last.sequence) return { state, effects: sequence === last.sequence ? [reply(last.result)] : [] };
      const old = Object.hasOwn(state.data, key) ? state.data[key] : null;
      const data = kind === "get" ? state.data : { ...state.data, [key]: kind === "put" ? value : (old ?? "") + value };
      const result = kind === "get" ? old : "ok";
      const next = { data, last: { ...state.last, [input.from]: { sequence, result } }, junk };
      return { state: next, effects: [{ kind: "persist", value: next }, reply(result)] };
    },
  };
}`;

/** A model whose one node counts to 40 by sending itself messages. */
export const modelWith = (mistake: string): string => `
export const nodes = 1;
export const invariants = [{ name: "anything goes", holds: () => true }];
export const protocol = {
  name: "counter",
  initial: () => ({ count: 0, junk: [] }),
  step(state: any, input: any) {
    if (input.kind === "message" && input.message.count !== state.count) return { state, effects: [] };
    const count = state.count + 1;
    const isNow = count === 3;
    let { junk } = state;
    ${mistake}
    return { state: { count, junk }, effects: count < 40 ? [{ kind: "send", to: 0, message: { kind: "tick", count } }] : [] };
  },
};`;

export const commands = {
  check: "check class/ada/kv-server.ts",
  grade: "grade class --format json --seed 1 --allow-weak-isolation",
  verify: "verify counter.ts --no-types",
  "verify --walk": "verify counter.ts --no-types --walk 4",
  "verify --runs": "verify counter.ts --no-types --runs 2",
  "verify --random": "verify counter.ts --no-types --random 4",
  "verify --rounds": "verify class/ada/kv-server.ts --no-types --rounds 2000",
  "cluster run": "cluster run class/ada/kv-server.ts --for 3s --nemesis none --clients 2 --rate 50",
} as const;

export interface Ran {
  readonly code: number | null;
  /** Standard output and standard error. */
  readonly output: string;
  readonly seconds: number;
}

/** Runs a command in a new folder. @param onStart gets the id of its process. */
export async function runOn(
  files: { readonly server?: string; readonly model?: string },
  command: string,
  onStart?: (pid: number) => void,
): Promise<Ran> {
  const cwd = mkdtempSync(join(tmpdir(), "bad-step-"));
  mkdirSync(join(cwd, "class/ada"), { recursive: true });
  writeFileSync(join(cwd, "class/ada/kv-server.ts"), files.server ?? "");
  writeFileSync(join(cwd, "counter.ts"), files.model ?? "");
  const began = performance.now();
  const child = spawn(process.execPath, [program, ...command.split(" ")], {
    cwd,
    timeout: 90_000,
    killSignal: "SIGKILL",
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (text: string) => (output += text));
  onStart?.(child.pid!);
  const [code] = (await once(child, "close")) as [number | null];
  rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
  return { code, output, seconds: (performance.now() - began) / 1000 };
}

export const filesWith = (mistake: string) => ({ server: serverWith(mistake), model: modelWith(mistake) });

/** A process and its descendants, with their resident sizes. Linux only. */
export function processTree(root: number): ReadonlyMap<number, number> {
  const all = readdirSync("/proc").flatMap((name) =>
    /^\d+$/.test(name) ? (statusOf(Number(name)) ?? []) : [],
  );
  const tree = new Map(all.filter(({ pid }) => pid === root).map(({ pid, bytes }) => [pid, bytes]));
  for (const known of tree.keys())
    for (const { pid, parent, bytes } of all) if (parent === known) tree.set(pid, bytes);
  return tree;
}

/** Null if the process has ended. */
export function statusOf(pid: number): { pid: number; parent: number; bytes: number } | null {
  let text: string;
  try {
    text = readFileSync(`/proc/${pid}/status`, "utf8");
  } catch {
    return null;
  }
  const [parent, kilobytes] = [/^PPid:\s+(\d+)/m, /^VmRSS:\s+(\d+)/m].map((field) => field.exec(text)?.[1]);
  return kilobytes === undefined ? null : { pid, parent: Number(parent), bytes: Number(kilobytes) * 1024 };
}
