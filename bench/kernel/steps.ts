import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CellSupervisor } from "../../src/kernel/host/cell-supervisor.ts";
import { transpile } from "../../src/kernel/language/transpile.ts";
import { decode, encode, newMessage } from "../../src/kernel/messaging/message.ts";
import { CheckerSession } from "../../src/kernel/service/checker-session.ts";
import { complete } from "../../src/kernel/service/completion.ts";
import { LanguageService } from "../../src/kernel/service/service.ts";
import { secondsFor } from "../measure.ts";
import { sized } from "../size.ts";
import { bigClass, bigModule } from "./sources.ts";

/** The parts of the kernel, in this process. */
interface Parts {
  readonly folder: string;
  readonly service: LanguageService;
  readonly cells: CellSupervisor;
}

type Steps = Readonly<Record<string, number>>;

const cellsOf = {
  "1 + 1": async (_: Parts, nth: number) => `${nth} + 1`,
  "a call": async (_: Parts, nth: number) => `[${nth}].map((value) => value + 1)`,
  "60-line class": async (_: Parts, nth: number) => bigClass(nth),
  "new module": async ({ folder }: Parts, nth: number) => {
    await writeFile(join(folder, `fresh${nth}.ts`), bigModule(nth));
    return `import { answer as answer${nth} } from "./fresh${nth}.ts";\nanswer${nth}();`;
  },
} as const;

/** How long the kernel has waited for the compiler, in milliseconds. */
let waiting = 0;
// oxlint-disable-next-line typescript/unbound-method -- it is called with the session below
const { request } = CheckerSession.prototype;
CheckerSession.prototype.request = async function timed<Answer>(
  this: CheckerSession,
  ...question: Parameters<typeof request>
): Promise<Answer> {
  const start = performance.now();
  try {
    return (await request.apply(this, question)) as Answer;
  } finally {
    waiting += performance.now() - start;
  }
};

/** The time of a cell by step of the kernel, in milliseconds. */
export async function kernelSteps(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "bench-steps-"));
  const service = new LanguageService(folder, console.error);
  const cells = new CellSupervisor({ folder, memoryLimitMb: 1_024 });
  const parts = { folder, service, cells };
  try {
    const table: Record<string, Steps> = {};
    for (const [name, source] of Object.entries(cellsOf)) table[name] = await stepsOf(parts, source);
    console.table(table);
    console.log(`completion of a method: ${(await completion(parts)).toFixed(2)} ms`);
  } finally {
    service.stop();
    await cells.stop();
    await rm(folder, { recursive: true });
  }
}

async function stepsOf(
  parts: Parts,
  sourceOf: (parts: Parts, nth: number) => Promise<string>,
): Promise<Steps> {
  const { service, cells } = parts;
  const code = await sourceOf(parts, 0);
  const request = newMessage("execute_request", "bench", { code, silent: false });
  const frames = encode(request, key);
  const answers = ["status", "execute_input", "execute_result", "execute_reply", "status"].map((type) =>
    newMessage(type, "bench", type === "execute_input" ? { code } : {}, request),
  );
  const check: number[] = [];
  const compiler: number[] = [];
  const run: number[] = [];
  for (let nth = 1; nth <= rounds; nth += 1) {
    const source = await sourceOf(parts, nth);
    const id = (lastId += 1);
    const label = `In [${id}]`;
    waiting = 0;
    const start = performance.now();
    const { keep } = await service.check({ source, label });
    check.push(performance.now() - start);
    compiler.push(waiting);
    keep();
    const cell = { id, shell: 0, label, source, ...transpile(source), expressions: {} };
    const begin = performance.now();
    await cells.run(cell);
    run.push(performance.now() - begin);
    await sleep(pause);
  }
  return {
    "read the request": msFor(() => decode(frames, key)),
    "make JavaScript of it": msFor(() => transpile(code)),
    "check its types": quick(check),
    "of that, the compiler": quick(compiler),
    "run it": quick(run),
    "write the answers": msFor(() => answers.map((answer) => encode(answer, key))),
  };
}

async function completion({ service }: Parts): Promise<number> {
  const times: number[] = [];
  for (let nth = 1; nth <= rounds; nth += 1) {
    const { keep } = await service.check({ source: `const list${nth} = [${nth}];`, label: "list" });
    keep();
    await sleep(pause);
    const code = `list${nth}.flat`;
    const start = performance.now();
    await complete(service, code, code.length);
    times.push(performance.now() - start);
  }
  return quick(times);
}

const key = "a key to sign with";
const rounds = sized(40, 1);
/**
 * The shortest realistic time between two cells, in milliseconds; the compiler uses it to prepare for the
 * next cell.
 */
const pause = 100;
let lastId = 0;

const msFor = (work: () => void): number => round(secondsFor(work, 3) * 1_000);

/** The 10th percentile: other load on the machine makes the times longer, never shorter. */
function quick(times: readonly number[]): number {
  return round(times.toSorted((a, b) => a - b)[Math.floor(times.length / 10)]!);
}

const round = (ms: number): number => Math.round(ms * 100) / 100;
