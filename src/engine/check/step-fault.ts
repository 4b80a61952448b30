import {
  formatValue,
  type Input,
  type NodeId,
  type Script,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { truncate } from "../../text/index.ts";

/** How `step` can break its contract. (Endless loops must be stopped from outside.) */
export type FaultKind = "throws" | "changes its input" | "returns garbage" | "is not deterministic";

interface FaultDetails {
  readonly protocol: string;
  readonly fault: FaultKind;
  /** The details, worded as the end of a sentence. */
  readonly detail: string;
  readonly node: NodeId;
  readonly state: unknown;
  readonly input: Input<ProtocolTypes>;
  /** For a step that calls `choose`, the index of the faulty outcome, if it is not the first. */
  readonly outcome?: number | undefined;
}

/** Nobody reads data that fills a screen, and it would bury the rest of the message. */
export function shown(data: unknown): string {
  const text = formatValue(data);
  return text.length > 2_000 ? truncate(text) : text;
}

/** `step` broke its contract. The first line of the message is a sentence with the state and the input. */
export class StepFault extends Error {
  override readonly name = "StepFault";
  readonly fault: FaultKind;
  /** What exactly is wrong, in a sentence. */
  readonly detail: string;
  readonly node: NodeId;
  readonly state: unknown;
  readonly input: Input<ProtocolTypes>;
  /** A shortest run that ends with the faulty step; null until the search has computed it. */
  readonly script: Script<ProtocolTypes> | null;
  readonly #details: FaultDetails;

  constructor(
    details: FaultDetails,
    options?: ErrorOptions & { script?: Script<ProtocolTypes>; lines?: readonly string[] },
  ) {
    const { protocol, fault, detail, node, state, input } = details;
    const sentence = `${protocol} ${fault === "returns garbage" ? "returns an invalid result" : fault} at node ${node}, in state ${shown(state)}, on input ${shown(input)}: ${detail}`;
    super([sentence, ...(options?.lines ?? [])].join("\n"), options);
    this.fault = fault;
    this.detail = detail;
    this.node = node;
    this.state = state;
    this.input = input;
    this.script = options?.script ?? null;
    this.#details = details;
  }

  /** This fault with more lines in its message. */
  withLines(lines: readonly string[]): StepFault {
    const { cause, script } = this;
    return new StepFault(this.#details, { cause, ...(script && { script }), lines });
  }

  /** This fault with the run that leads to it. */
  after(run: Script<ProtocolTypes>): StepFault {
    const { outcome } = this.#details;
    const script = run.map((action, at) =>
      outcome && at === run.length - 1 ? { ...action, outcome } : action,
    );
    return new StepFault(this.#details, { cause: this.cause, script });
  }
}

/** A function of a model never returns, or one other than `step` throws or returns something invalid. The message says which function it is. */
export class ModelFault extends Error {
  override readonly name = "ModelFault";
}

/** The nodes of a model's symmetry are not interchangeable. */
export class SymmetryError extends Error {
  override readonly name = "SymmetryError";
}

/** A node in `listeners` does more than listen. It keeps the name `RangeError`, by which programs know it. */
export class ListenerError extends RangeError {
  readonly node: NodeId;

  constructor(node: NodeId, offence: string) {
    super(`Node ${node} is listed in model.listeners but ${offence}; remove it from the list.`);
    this.node = node;
  }
}

/** The error for an initial state that violates `within`. */
export const initialStateOutsideError = (within: string): RangeError =>
  new RangeError(`The initial state is already outside the bound "${within}", so no step can be taken.`);

/** The error for a property or predicate whose result changes when its arguments are copied with their keys reversed. */
export const keyOrderFault = (name: string): ModelFault =>
  new ModelFault(
    `"${name}" depends on the order of an object's keys or on the identity of an object, and the checker preserves neither. ` +
      "Compare objects with `sameData` instead of `JSON.stringify` or `===`, and sort keys before iterating over them.",
  );

/**
 * The error for a property or predicate whose result changes when its arguments are copied.
 * @param occasion such as "in the state …".
 */
export const copyFault = (name: string, occasion: string): ModelFault =>
  new ModelFault(
    `"${name}" depends on the identity of an object: ${occasion}, its result changes when its arguments are copied, as they are in a search. ` +
      "Compare objects, including constants, with `sameData` or by their fields, and not with `===`, `switch`, `includes` or a `Set`.",
  );

export const observing = (memory: unknown, node: NodeId, event: unknown): string =>
  `when it observes ${shown(event)} at node ${node} with the memory ${shown(memory)}`;
