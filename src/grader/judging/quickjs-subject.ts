import variant from "@jitl/quickjs-ng-wasmfile-release-sync";
import {
  newQuickJSWASMModuleFromVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSSyncVariant,
  type QuickJSWASMModule,
} from "quickjs-emscripten-core";
import { Misbehaviour, type Json, type Question, type Subject } from "../../judge/core/index.ts";
import { compileErrorReply, type SandboxCode } from "../../judge/submission/answering.ts";
import { searchCall, timesForAnswer, type Limits } from "../../judge/submission/limits.ts";
import { parseAnswer, tooMuchMemory, tooSlow } from "../../judge/submission/answers.ts";

/** Creates a new interpreter, so that a submission cannot affect the memory of the next one. */
export async function quickJs(): Promise<QuickJSWASMModule> {
  // The package's types describe its CommonJS version, which nests the default export one level deeper.
  return newQuickJSWASMModuleFromVariant(variant as unknown as QuickJSSyncVariant);
}

/** This thread's CPU time in milliseconds. */
function threadTime(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

const stackBytes = 512 * 1_024;

/**
 * Runs a submission in a JavaScript interpreter compiled to WebAssembly, which has no access to anything outside
 * itself.
 */
export function quickJsSubject(
  interpreter: QuickJSWASMModule,
  sandboxCode: SandboxCode,
  limits: Limits,
): Subject & { dispose(): void; wasStopped(): boolean } {
  let realm: Realm | null = null;
  let unanswered = 0;

  const forget = (): void => {
    const old = realm;
    realm = null;
    old?.dispose();
  };

  const answered = (call: string, say: (realm: Realm, time: number) => string): Json => {
    const time = timesForAnswer(limits, unanswered, call === searchCall).call;
    realm ??= newRealm(interpreter, limits);
    let text: string;
    try {
      text = say(realm, time);
    } catch (error) {
      forget();
      if (isInterrupted(error)) {
        unanswered++;
        throw tooSlow(call, time);
      }
      throw interpreterError(error, call, limits);
    }
    return parseAnswer(text, call, limits.answer);
  };

  return {
    ask(question: Question): Json {
      if (realm === null) answered(sandboxCode.file, (fresh, time) => fresh.open(sandboxCode, time));
      return answered(question.call, (opened, time) => opened.ask(JSON.stringify(question), time));
    },
    restart: forget,
    dispose: forget,
    wasStopped: () => unanswered > 0,
  };
}

interface Realm {
  /** @param time in milliseconds. */
  open(sandboxCode: SandboxCode, time: number): string;
  ask(question: string, time: number): string;
  dispose(): void;
}

function newRealm(interpreter: QuickJSWASMModule, { heap }: Limits): Realm {
  const runtime = interpreter.newRuntime({
    memoryLimitBytes: heap * 1_048_576,
    maxStackSizeBytes: stackBytes,
  });
  const context = runtime.newContext();
  let answering: QuickJSHandle | null = null;
  const within = <T>(time: number, work: () => T): T => {
    const deadline = threadTime() + time;
    runtime.setInterruptHandler(() => threadTime() > deadline);
    return work();
  };
  return {
    open: ({ exercise, submission, file }, time) =>
      within(time, () => {
        const opening = context.unwrapResult(context.evalCode(exercise, "exercise"));
        const compiled = context.evalCode(submission, `/${file}`);
        if (compiled.error !== undefined) {
          const { message } = compiled.error.consume((error) => context.dump(error) as { message?: string });
          opening.dispose();
          return compileErrorReply(file, new SyntaxError(message));
        }
        const load = compiled.value;
        answering = context.unwrapResult(context.callFunction(opening, context.undefined, load));
        opening.dispose();
        load.dispose();
        return method(context, answering, "open");
      }),
    ask: (question, time) => within(time, () => method(context, answering!, "ask", question)),
    dispose() {
      answering?.dispose();
      context.dispose();
      runtime.dispose();
    },
  };
}

function method(context: QuickJSContext, object: QuickJSHandle, name: string, text?: string): string {
  const given = text === undefined ? [] : [context.newString(text)];
  const result = context.callMethod(object, name, given);
  for (const handle of given) handle.dispose();
  const answer = context.unwrapResult(result);
  const answered = context.getString(answer);
  answer.dispose();
  return answered;
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : "");
const isInterrupted = (error: unknown): boolean => messageOf(error).includes("interrupted");

/** Explains an error of the interpreter itself. The submission's own errors are caught inside it and never get here. */
function interpreterError(error: unknown, call: string, limits: Limits): Error {
  if (messageOf(error).includes("memory")) return tooMuchMemory(call, limits);
  return new Misbehaviour("is gone", `${call} crashes its interpreter.`, { cause: error });
}
