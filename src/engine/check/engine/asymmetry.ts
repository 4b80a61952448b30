import { formatValue, type ProtocolTypes, constraintOf, type Model } from "../../../protocols/core/index.ts";
import type { GuardedProperty } from "../guards.ts";
import { SymmetryError, type StepFault } from "../step-fault.ts";
import type { SearchTables } from "./search-tables.ts";
import type { Renaming } from "./renaming.ts";

/** The parts of a step's result that must commute with renaming. */
export interface RenamedResult {
  readonly host: number;
  /** Sorted. */
  readonly sent: readonly number[];
  readonly sometimesBits: number;
  readonly isAnswer: boolean;
}

/**
 * The advice in a symmetry error. It covers two causes that the checker cannot tell apart: a model that really is asymmetric, and
 * node ids that the checker fails to rename.
 */
const advice =
  "Either the model treats these nodes differently, or it stores their ids where the checker does not rename them. " +
  "It renames an id or a sorted list of ids under the keys in `idsUnder`; ids as the keys of a record, as positions in a list " +
  "or as the order of a list are not supported. Add the missing key to `idsUnder`, or leave symmetry out.";

/** Builds the errors for steps, properties and predicates that do not commute with a swap of two nodes. */
export class Asymmetry<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #tables: SearchTables<V>;
  readonly #renaming: Renaming<V>;

  constructor(model: Model<V>, tables: SearchTables<V>, renaming: Renaming<V>) {
    this.#model = model;
    this.#tables = tables;
    this.#renaming = renaming;
  }

  /** @param results the step's own result, that result renamed, and the result of the renamed step. */
  ofStep(
    swap: number,
    host: number,
    event: number,
    results: readonly (RenamedResult | null)[],
  ): SymmetryError {
    const [own, expected, actual] = results.map((result) => this.#aspects(result));
    const at = expected!.findIndex((aspect, index) => aspect !== actual![index]);
    const mirrored = this.#step(this.#renaming.host(host, swap), this.#renaming.event(event, swap));
    return this.#error(swap, `${this.#step(host, event)} ${own![at]}`, `${mirrored} ${actual![at]}`);
  }

  ofFault(swap: number, host: number, event: number, fault: StepFault): SymmetryError {
    return this.#error(swap, `${this.#step(host, event)} takes its step`, fault.message.replace(/\.$/u, ""));
  }

  ofProperty(swap: number, monitorState: number, label: number, mirroredLabel: number): SymmetryError {
    if (swap === 0)
      return new SymmetryError(
        'A property can tell how far a broadcast got before a crash, so model.symmetry needs `strikes: "between steps"`.',
      );
    const { monitors } = this.#tables;
    const [next, broken] = [monitors.after(monitorState, label), monitors.broken];
    const mirrored = monitors.after(this.#renaming.monitorState(monitorState, swap), mirroredLabel);
    const either = broken ?? monitors.broken;
    if (either !== null) {
      const step = (isBroken: boolean): string =>
        isBroken ? `violates "${either.property}"` : "violates nothing";
      return this.#error(swap, `a step ${step(broken !== null)}`, `it ${step(broken === null)}`);
    }
    const expected = monitors.partsOf(this.#renaming.monitorState(next, swap));
    const at = monitors.partsOf(mirrored).findIndex((part, index) => part !== expected[index]);
    const { name, unguarded }: Partial<GuardedProperty<V>> = this.#model.properties![at]!;
    // This is a built-in property, so the usual advice does not apply: the author cannot change the form of its memory.
    if (unguarded !== undefined && "judges" in unguarded) {
      return new SymmetryError(
        `"${name}" does not support model.symmetry for nodes ${this.#swapped(swap)}, because the checker cannot rename ` +
          "the calls in its memory. Leave the clients out of the symmetry.",
      );
    }
    const remembers = (id: number): string => `remembers ${formatValue(monitors.memories(id)[at])}`;
    return this.#error(swap, `after a step, "${name}" ${remembers(next)}`, `it ${remembers(mirrored)}`);
  }

  /** @param invariant the invariant's name, or undefined if it is the constraint that differs. */
  ofState(invariant: string | undefined, hosts: Int32Array, image: Int32Array): SymmetryError {
    const who =
      invariant === undefined
        ? `the constraint "${constraintOf(this.#model)!.name}"`
        : `the invariant "${invariant}"`;
    const states = (ids: Int32Array): string =>
      formatValue(Array.from(ids, (id) => this.#tables.hosts.view(id).state));
    return new SymmetryError(
      `The checker cannot confirm model.symmetry: ${who} gives one answer when the nodes are in the states ${states(hosts)}, ` +
        `and another when they are permuted, in ${states(image)}. ${advice}`,
    );
  }

  #error(swap: number, own: string, mirrored: string): SymmetryError {
    return new SymmetryError(
      `The checker cannot confirm model.symmetry: ${own}, but with nodes ${this.#swapped(swap)} exchanged, ${mirrored}. ${advice}`,
    );
  }

  #swapped(swap: number): string {
    const moved = this.#renaming.permutations[swap]!.filter((target, node) => target !== node);
    return moved.toReversed().join(" and ");
  }

  #step(host: number, event: number): string {
    const { hosts, events } = this.#tables;
    const { isUp, state, disk } = hosts.view(host);
    const where = isUp ? ` in the state ${formatValue(state)}` : "";
    return `node ${hosts.node[host]}${where} on ${formatValue(events.input(event, disk))}`;
  }

  /** Describes each aspect of a step's result, so that the first difference can be reported. */
  #aspects(result: RenamedResult | null): readonly string[] {
    if (result === null) return ["leaves `within`"];
    const { hosts, events } = this.#tables;
    const { state, disk, timers } = hosts.view(result.host);
    const sent = result.sent.map((id) => {
      const event = events.value(id);
      return `${formatValue(event.kind === "message" ? event.message : event)} to node ${event.node}`;
    });
    return [
      "stays inside `within`",
      `ends in the state ${formatValue(state)}`,
      `ends with ${formatValue(disk)} on its disk`,
      `ends with the timers ${formatValue(timers)}`,
      `sends ${sent.join(", ") || "nothing"}`,
      result.isAnswer ? "decides" : "does not decide",
      ...(this.#model.sometimes ?? []).map(
        ({ name }, bit) =>
          `${(result.sometimesBits >> bit) & 1 ? "satisfies" : "does not satisfy"} "${name}"`,
      ),
    ];
  }
}
