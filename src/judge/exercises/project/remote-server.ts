import {
  nodes,
  type Context,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../../protocols/core/index.ts";
import { failedStep } from "../../../engine/check/index.ts";
import type { ServerFactory } from "../../../tools/projects/index.ts";
import { Misbehaviour } from "../../core/subject.ts";
import type { CallResult, Cluster, ProjectCalls, StepArguments } from "./port.ts";
import { Sharing } from "./sharing.ts";

/** The most calls of `choose` in one step. Each costs a question. */
const maxChoices = 100;

/** Presents a solution to the engine as an ordinary protocol, although it only answers single calls of `initial` and `step`. */
export class RemoteServer {
  /** What the solution has printed during the current step, while its output is being captured. */
  readonly lines: string[] = [];
  /** The latest breach of the contract that the solution's side has reported, if any. */
  problem: string | null = null;
  readonly server: ServerFactory;
  readonly #calls: ProjectCalls;
  readonly #sharing = new Sharing();
  /** An error that is not a result of the run, such as a timeout. The engine would take it for one that `step` threw. */
  #interruption: { readonly error: unknown } | null = null;

  constructor(calls: ProjectCalls, clients: number) {
    this.#calls = calls;
    this.server = ({ servers, snapshotEvery }) => this.#protocol({ servers, clients, snapshotEvery });
  }

  /** Runs `work`, which uses {@link server}. @throws Misbehaviour if the solution stops answering meanwhile. */
  during<T>(work: () => T): T {
    let result: T;
    try {
      result = work();
    } catch (error) {
      if (!(error instanceof RangeError && error.message.includes("call stack"))) throw error;
      throw new Misbehaviour("answers no plain data", "The result of `step` is nested too deeply.", {
        cause: error,
      });
    }
    if (this.#interruption !== null) throw this.#interruption.error;
    return result;
  }

  #protocol(cluster: Cluster): Protocol<ProtocolTypes> {
    return {
      name: "server",
      initial: (self) => this.#valueOf(() => this.#calls.initial(cluster, self)),
      step: (state, input, context) => {
        const result = this.#valueOf(() => this.#step(cluster, { state, input }, context));
        this.#sharing.restore(context.self, state, result);
        return result as Transition<ProtocolTypes>;
      },
    };
  }

  /** `choose` cannot call back across the border, so the step is repeated with one more choice until it has all that it needs. */
  #step(
    cluster: Cluster,
    given: Pick<StepArguments, "state" | "input">,
    { self, now, choose }: Context,
  ): CallResult {
    const choices: number[] = [];
    const { length: printedBefore } = this.lines;
    while (choices.length <= maxChoices) {
      this.lines.length = printedBefore;
      const result = this.#ask(cluster, { ...given, self, now, choices });
      if (!("options" in result)) return result;
      choices.push(choose!(nodes(result.options)));
    }
    return { problem: `Server ${self} calls \`choose\` more than ${maxChoices} times in one step.` };
  }

  /** Only this side still knows which step it was when the solution's process had to be stopped. */
  #ask(cluster: Cluster, step: StepArguments): CallResult {
    try {
      return this.#calls.step(cluster, JSON.stringify(step));
    } catch (error) {
      if (!(error instanceof Misbehaviour && error.isCostly)) throw error;
      const problem = error.message.replace(/^step/, "`step`");
      const sentence = `${failedStep(step.self, step.input, cluster.servers)}: ${problem}`;
      throw new Misbehaviour(error.kind, sentence, { cause: error });
    }
  }

  /** The engine validates the value, which may be any JSON. */
  #valueOf(ask: () => CallResult): unknown {
    try {
      // A search carries on after an error, but a solution that has timed out would do so again.
      if (this.#interruption !== null) throw this.#interruption.error;
      const result = ask();
      if ("json" in result) return valueIn(result.json);
      if (!("problem" in result)) throw forged();
      this.problem = result.problem;
    } catch (error) {
      this.#interruption ??= { error };
    }
    throw new Error("The run cannot continue.");
  }
}

function valueIn(json: string): unknown {
  try {
    return (JSON.parse(json) as { readonly value?: unknown }).value;
  } catch {
    throw forged();
  }
}

const forged = (): Misbehaviour =>
  new Misbehaviour(
    "breaks the protocol",
    "The solution has replaced the result of a call with something else.",
  );
