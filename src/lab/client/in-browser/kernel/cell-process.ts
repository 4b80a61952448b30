import { format } from "node:util";
import { syntaxError, CellSyntaxError } from "../../../../kernel/language/position.ts";
import { shadowedGlobals } from "../../../../kernel/language/shadowing.ts";
import {
  kernelGlobal,
  type FromWorker,
  type MimeBundle,
  type Outcome,
  type MapJson,
} from "../../../../kernel/worker/protocol.ts";
import { transpile, type Transpiled } from "../../../../kernel/language/transpile.ts";
import { resultStatements } from "../../../../kernel/language/result.ts";
import { need } from "../../../../kernel/worker/missing-export.ts";
import { ProgressBars, progressWith } from "../../../../kernel/worker/progress.ts";
import { asCell, CellScope, currentCell, resourcesOfCell } from "../../../../kernel/worker/current-cell.ts";
import {
  describeError,
  describeUncaught,
  type KnownScript,
  installStackTraces,
  scriptName,
  scripts,
} from "../../../../kernel/worker/stack.ts";
import {
  installFunctionTexts,
  provideScopes,
  redirectScopes,
  shadowingCalls,
} from "../../../../kernel/worker/shadowed-globals.ts";
import { Variables, type DeclaredNames } from "../../../../kernel/worker/variables.ts";
import { renderSettled } from "../../../../kernel/worker/display/render.ts";
import { Displays } from "../../../../kernel/worker/display/show.ts";
import * as templates from "../../../../kernel/worker/display/templates.ts";
import { hookLoops, onIteration } from "./loop-hooks.ts";
import { lowerUsing } from "./lower-using.ts";
import type { LoadModule } from "./modules.ts";
import { MagicString } from "magic-string";
import { parseSync, type Program, type VariableDeclaration } from "oxc-parser";

/** A cell for the worker to run. */
export interface CellText {
  readonly id: number;
  /** The name in tracebacks, such as `In [3]`. */
  readonly label: string;
  readonly source: string;
}

interface Compiled extends Pick<KnownScript, "maps"> {
  /** The script's name in stack traces. */
  readonly name: string;
  readonly run: () => Promise<unknown>;
}

/** Runs a lesson's cells inside a web worker, reusing the parts of the real kernel that do not depend on Node. */
export class CellProcess {
  readonly variables = new Variables();
  readonly #send: (message: FromWorker) => void;
  readonly #displays: Displays;
  readonly #bars: ProgressBars;
  readonly #compiled = new Map<string, Compiled>();
  readonly #import: LoadModule;

  /** @param importModule loads the modules that cells import. */
  constructor(importModule: LoadModule, send: (message: FromWorker) => void) {
    this.#send = send;
    this.#import = importModule;
    const emit = (bundle: MimeBundle, isUpdate: boolean): void =>
      send({ kind: "display", cellId: currentCell(), bundle, isUpdate });
    this.#displays = new Displays({ emit, fail: (error) => this.#reportRenderError(error) });
    this.#bars = new ProgressBars((shown) => send({ kind: "bars", ...shown }));
    installStackTraces();
    installFunctionTexts();
    this.#installConsole();
    this.#installGlobals();
    this.#installKernelObject(importModule);
    addEventListener("error", (event) => {
      event.preventDefault();
      this.#print("stderr", describeUncaught(event.error));
    });
    addEventListener("unhandledrejection", (event) => {
      event.preventDefault();
      this.#print("stderr", describeUncaught(event.reason));
    });
  }

  async run(cell: CellText): Promise<Outcome> {
    const scope = new CellScope({ id: cell.id, shell: 0 });
    return asCell(scope, async () => this.#outcomeOf(cell, scope));
  }

  async #outcomeOf({ id, label, source }: CellText, scope: CellScope): Promise<Outcome> {
    try {
      const { name, maps, run } = this.#compile(source, id);
      scripts.remember(name, { label, source, maps });
      const value = await run().finally(async () => scope.resources.dispose());
      await this.#displays.whenShown(id);
      const shown = value === undefined ? undefined : await renderSettled(value);
      if (shown?.failure) this.#reportRenderError(shown.failure.error);
      return { kind: "ok", expressions: {}, ...(shown?.bundle && { value: shown.bundle }) };
    } catch (error) {
      if (error instanceof CellSyntaxError) return { kind: "error", error: syntaxError(error, label) };
      this.#bars.failCell(id);
      await this.#displays.whenShown(id);
      return { kind: "error", error: describeError(error) };
    }
  }

  /** Compiles a cell, with a cache, since a cell with knobs runs many times. */
  #compile(source: string, id: number): Compiled {
    const known = this.#compiled.get(source);
    if (known) return known;
    const script = transpile(source);
    // The cached cells would go on using the global instead of its alias.
    if (script.shadows.some((name) => !shadowedGlobals.has(name))) this.#compiled.clear();
    for (const name of script.shadows) shadowedGlobals.add(name);
    const { code, maps } = globalScript(script);
    this.#prefetchImports(code);
    const name = scriptName({ id });
    // oxlint-disable-next-line no-eval -- running code is its purpose; cells see the global scope, and nothing of this module.
    const run = (0, eval)(`${code}\n//# sourceURL=${name}`) as Compiled["run"];
    const compiled = { name, maps, run };
    this.#compiled.set(source, compiled);
    return compiled;
  }

  /** Prefetches the course's modules in parallel, since the cell awaits its imports one at a time. */
  #prefetchImports(code: string): void {
    for (const [, specifier = ""] of code.matchAll(/\.import\("(paxoslab[^"]*)"\)/g)) {
      // The cell's own import reports the error.
      this.#import(specifier).catch(() => undefined);
    }
  }

  #print(stream: "stdout" | "stderr", text: string): void {
    this.#send({ kind: "output", cellId: currentCell(), stream, text });
  }

  #reportRenderError(error: unknown): void {
    const problem = describeError(error).traceback.join("\n");
    this.#print("stderr", `The value's display method failed.\n${problem}\n`);
  }

  #installConsole(): void {
    let indent = "";
    const print =
      (stream: "stdout" | "stderr") =>
      (...values: readonly unknown[]): void => {
        const text = format(...(values as [unknown]));
        this.#print(stream, `${indent}${text.replaceAll("\n", `\n${indent}`)}\n`);
      };
    const [toOutput, toErrors] = [print("stdout"), print("stderr")];
    const group = (...values: readonly unknown[]): void => {
      if (values.length > 0) toOutput(...values);
      indent += "  ";
    };
    Object.assign(console, {
      log: toOutput,
      info: toOutput,
      debug: toOutput,
      dir: (value: unknown) => toOutput(value),
      warn: toErrors,
      error: toErrors,
      group,
      groupCollapsed: group,
      groupEnd: () => (indent = indent.slice(2)),
    });
  }

  #installGlobals(): void {
    const rejectInput = (): never => {
      throw new Error(
        "prompt() and confirm() are not available in the browser. Run the lab locally with: npx paxoslab",
      );
    };
    const globals = {
      ...templates,
      display: this.#displays.display,
      progress: progressWith(this.#bars),
      prompt: rejectInput,
      confirm: rejectInput,
      clearOutput: ({ wait = false } = {}) => this.#send({ kind: "clear", cellId: currentCell(), wait }),
    };
    for (const [name, value] of Object.entries(globals)) define(name, value);
  }

  #installKernelObject(importModule: LoadModule): void {
    const declare = (names: DeclaredNames): void => {
      this.variables.declare(names);
      redirectScopes([...names.constants, ...names.variables]);
      for (const name of [...names.constants, ...names.variables]) {
        if (!Object.hasOwn(globalThis, name)) define(name, undefined);
      }
    };
    const kernel = {
      import: importModule,
      need,
      meta: { url: "cell.ts" },
      declare,
      onIteration,
      provideScopes,
      ...shadowingCalls,
      assign: this.variables.assign,
      // The browser's compiler has no namespaces, but gives enums the same form, and those start afresh.
      namespace: () => ({}),
      use: (resource: unknown) => resourcesOfCell().use(resource),
      useAsync: (resource: unknown) => resourcesOfCell().useAsync(resource),
    };
    define(kernelGlobal, Object.freeze(kernel));
  }
}

function define(name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
}

/**
 * Emulates V8's REPL mode, which allows redeclarations and top-level `await` but is not available to web pages. The
 * script is wrapped in an async function, and its declarations become properties of the global object.
 */
function globalScript({ code, maps, endsInExpression }: Transpiled): Pick<Transpiled, "code" | "maps"> {
  const { program } = parseSync("cell.js", code, { lang: "js", sourceType: "module" });
  const script = new MagicString(code);
  for (const statement of program.body) {
    if (statement.type === "VariableDeclaration") assignAll(script, statement);
  }
  if (endsInExpression) returnLast(script, program);
  hookLoops(script, program);
  script.prepend("(async () => {").append("\n})");
  const map = script.generateMap({ hires: "boundary" }) as MapJson;
  const lowered = lowerUsing(script.toString());
  return { code: lowered.code, maps: [...lowered.maps, map, ...maps] };
}

/** `let a = 1, b;` becomes `;(a = 1, b = void 0);`. */
function assignAll(script: MagicString, { start, declarations }: VariableDeclaration): void {
  script.overwrite(start, start + "let".length, ";(");
  for (const { init, end } of declarations) if (!init) script.appendLeft(end, " = void 0");
  script.appendLeft(declarations.at(-1)?.end ?? start, ");");
}

function returnLast(script: MagicString, { body }: Program): void {
  const last = body.findLast(({ type }) => type !== "EmptyStatement");
  for (const { start, expression } of resultStatements(last)) {
    script.appendRight(start, "__result = (");
    script.appendLeft(expression.end, "\n)");
  }
  script.append("\n;var __result; return __result;");
}
