// Random runs can miss a rare step. But whether code can tell an object from its copy is a question about a single call, and a search
// has recorded all distinct calls. This file repeats them on the data as earlier calls returned it.
import {
  eachOutcome,
  hashOf,
  isKnownPure,
  isObject,
  namesOf,
  normalised,
  sameData,
  unfrozenCopy,
  type Model,
  type Observation,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { differsByIdentity } from "../engine/stepper.ts";
import { checkpoint } from "../interruption.ts";
import type { RecordedCalls } from "../report.ts";
import { copyFault, observing } from "../step-fault.ts";
import { stepFault } from "../step.ts";
import { callPurely, muted } from "../surroundings.ts";

/** A call of `step` or `observe`. */
interface Call<V extends ProtocolTypes> {
  /** The state or the memory. */
  readonly subject: unknown;
  readonly event: Observation<V>;
  /** Returns the states, memories and effects that result. */
  readonly run: (subject: unknown, event: Observation<V>) => readonly unknown[];
  readonly fault: () => Error;
}

/** The field of each kind of event that holds the protocol's data. */
const payloadKeys: Readonly<Record<string, string>> = {
  start: "persisted",
  message: "message",
  request: "request",
  persist: "value",
  send: "message",
  decide: "decision",
};

/** The most versions of one value to keep. */
const maxVersions = 8;

/** Collects the versions of each value that differ from its copy, because they contain a constant or the same object twice, and tries them. */
export class Originals<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #calls: RecordedCalls<V>;
  /** By the hash of their contents. */
  readonly #versions = new Map<number, { readonly data: unknown; readonly sharing: string }[]>();
  /** The objects that two independent calls have both returned, each with a number. */
  readonly #constants = new Map<object, number>();
  readonly #budget: number;
  #count = 0;
  #callsLeft = 0;

  /** @param budget the most calls that each of the two methods makes. */
  constructor(model: Model<V>, calls: RecordedCalls<V>, budget: number) {
    this.#budget = budget;
    this.#model = model;
    this.#calls = calls;
  }

  /**
   * Returns whether the budget has sufficed.
   * @throws StepFault if a step that the search has taken depends on the identity of an object.
   */
  repeatSteps(steps = this.#calls.steps): boolean {
    this.#callsLeft = this.#budget;
    const { protocol, requests = [] } = this.#model;
    for (const node of namesOf(this.#model).keys())
      this.#keep(protocol.initial(node), protocol.initial(node));
    for (const { request } of requests) this.#keep(request, request);
    return this.#repeat(steps, (call) => ({
      subject: call.state,
      event: call.input,
      run(state, input) {
        const results: unknown[] = [];
        const outcomes = eachOutcome((choose) =>
          protocol.step(state as V["state"], input as typeof call.input, {
            self: call.node,
            now: call.now,
            choose,
          }),
        );
        for (const result of outcomes) {
          results.push(result.state);
          // A payload is kept apart from its effect, since it comes back in another kind of event.
          for (const effect of result.effects) results.push(withPayload(effect, null), payloadOf(effect));
        }
        return results;
      },
      fault: () => stepFault(protocol, call, "is not deterministic", differsByIdentity),
    }));
  }

  /**
   * Returns whether the budget has sufficed.
   * @throws ModelFault if a property depends on the identity of an object.
   */
  repeatObservations(): boolean {
    const { properties = [] } = this.#model;
    this.#callsLeft = 0;
    const areComplete = properties.map((property, index) => {
      if (isKnownPure(property)) return true;
      this.#callsLeft += this.#budget / properties.length;
      this.#keep(property.initial, property.initial);
      return this.#repeat(this.#calls.observations(index), ({ memory, node, event }) => ({
        subject: memory,
        event,
        run: (subject, given) => [property.observe(subject, node, given)],
        fault: () => copyFault(property.name, observing(memory, node, event)),
      }));
    });
    return !areComplete.includes(false);
  }

  /** Repeats each call with all versions of its arguments, until that reveals no further version. */
  #repeat<T>(recorded: readonly T[], callOf: (one: T) => Call<V>): boolean {
    const tried = new Int32Array(recorded.length);
    for (let before = -1; before !== this.#count;) {
      before = this.#count;
      for (const [index, one] of recorded.entries()) {
        checkpoint();
        const call = callOf(one);
        const [subjects, payloads] = [
          this.#versionsOf(call.subject),
          this.#versionsOf(payloadOf(call.event)),
        ];
        if (tried[index] === 1 + subjects.length + payloads.length) continue;
        if (this.#callsLeft <= 0) return false;
        tried[index] = 1 + subjects.length + payloads.length;
        muted(() => this.#compare(call, subjects, payloads));
      }
    }
    return true;
  }

  #compare(call: Call<V>, subjects: readonly unknown[], payloads: readonly unknown[]): void {
    const [ownSubject, ownPayload] = [unfrozenCopy(call.subject), unfrozenCopy(payloadOf(call.event))];
    this.#callsLeft--;
    const onCopies = attempt(call, ownSubject, ownPayload);
    // A second call on copies serves only to reveal the constants in the result.
    if (
      subjects.length + payloads.length === 0 &&
      onCopies?.every((result) => result === ownSubject) !== false
    )
      return;
    for (const subject of [unfrozenCopy(call.subject), ...subjects]) {
      for (const payload of [unfrozenCopy(payloadOf(call.event)), ...payloads]) {
        this.#callsLeft--;
        const results = attempt(call, subject, payload);
        if (!sameData(results, onCopies)) throw call.fault();
        for (const [index, result] of (results ?? []).entries())
          if (result !== subject) this.#keep(result, onCopies![index]);
      }
    }
  }

  #versionsOf(data: unknown): readonly unknown[] {
    if (!isObject(data)) return [];
    return (this.#versions.get(hashOf(data)) ?? []).flatMap((version) =>
      sameData(version.data, data) ? [version.data] : [],
    );
  }

  /** @param twin an equal value from an independent call, with which `data` shares only constants. */
  #keep(data: unknown, twin: unknown): void {
    const sharing = isObject(data) ? this.#sharingIn(data, twin) : "";
    if (sharing === "") return;
    const hash = hashOf(data);
    const versions = this.#versions.get(hash) ?? [];
    if (
      versions.length === maxVersions ||
      versions.some((one) => one.sharing === sharing && sameData(one.data, data))
    )
      return;
    this.#versions.set(hash, [...versions, { data: normalised(data), sharing }]);
    this.#count++;
  }

  /** Lists the parts that are a constant or repeat an earlier part, by their numbers in a traversal. */
  #sharingIn(data: object, twin: unknown): string {
    const numbers = new Map<object, number>();
    let [count, sharing] = [0, ""];
    const visit = (part: object, other: unknown): void => {
      if (part === other && !this.#constants.has(part)) this.#constants.set(part, -1 - this.#constants.size);
      const known = this.#constants.get(part) ?? numbers.get(part);
      count++;
      if (known !== undefined) return void (sharing += `${count}=${known} `);
      numbers.set(part, count);
      for (const key of Object.keys(part)) {
        const value: unknown = part[key as keyof object];
        if (isObject(value)) visit(value, (other as object)[key as keyof object]);
      }
    };
    visit(data, twin);
    return sharing;
  }
}

const payloadOf = (event: { readonly kind: string }): unknown =>
  Reflect.get(event, payloadKeys[event.kind] ?? "");

const withPayload = <T extends { readonly kind: string }>(event: T, payload: unknown): T =>
  event.kind in payloadKeys ? { ...event, [payloadKeys[event.kind]!]: payload } : { ...event };

/** Null if the call throws, which must not depend on the version of its arguments either. */
function attempt<V extends ProtocolTypes>(
  { run, event }: Call<V>,
  subject: unknown,
  payload: unknown,
): readonly unknown[] | null {
  try {
    return callPurely(() => run(subject, withPayload(event, payload))).answer;
  } catch {
    return null;
  }
}
