import {
  type Vocabulary,
  constraintOf,
  invariantsOf,
  type Model,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { canonicalText, mix } from "../canonical.ts";
import { ModelFault, StepFault } from "../step-fault.ts";
import type { Event } from "./hosts.ts";
import type { Lessons } from "./observers.ts";
import type { Parts } from "./parts.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import type { SavedSearch, SavedTables } from "./saved-format.ts";
import type { StateSightings } from "./state-sightings.ts";
import { forEachVector, stay, type SavedStates } from "./state-store.ts";
import type { StepResult } from "./step-result.ts";
import type { SymmetryCheck } from "./symmetry-check.ts";

/** A saved search belongs to another model, or to an earlier version of this one. */
export class ChangedModelError extends Error {
  override readonly name = "ChangedModelError";
}

/** Serialises the data fields of a model, and the names of its functions. */
function dataOf<V extends Vocabulary>(model: Model<V>): Readonly<Record<string, string>> {
  const {
    protocol,
    properties = [],
    sometimes = [],
    within,
    invariants,
    stepInvariants,
    constraint,
    eventually: _,
    fairness: _fairness,
    phrases: _phrases,
    ...data
  } = model;
  const named = {
    protocol: protocol.name,
    properties: properties.map(({ name, watches, initial }) => ({ name, watches, initial })),
    sometimes: sometimes.map(({ name }) => name),
    within: within?.name ?? null,
    ...(invariants && { invariants: invariantsOf(model).map(({ name, holds }) => [name, String(holds)]) }),
    ...(stepInvariants && { stepInvariants: stepInvariants.map(({ name }) => name) }),
    ...(constraint && { constraint: String(constraintOf(model)!.holds) }),
  };
  return Object.fromEntries(
    Object.entries({ ...data, ...named }).map(([key, value]) => [key, canonicalText(value)]),
  );
}

export function savedSearchOf<V extends Vocabulary>(
  model: Model<V>,
  space: ProtocolSpace<V>,
  states: SavedStates,
  sightings: StateSightings<V>,
): SavedSearch {
  const tables = tablesOf(model, space.parts);
  return {
    format: "paxoslab-search",
    version: 1,
    model: dataOf(model),
    tables,
    states,
    stateSightings: [...sightings.arrivals],
    ...(space.seesMessages && { seesMessages: true }),
    digests: {
      sights: digestOfSights(space.parts, tables.asked),
      constraint: statesOutside(model, space, states).reduce(mix, 0),
    },
  };
}

/** Hashes the transition labels, because a changed step may keep its state and messages and yet decide something else. */
function digestOfSights<V extends Vocabulary>({ steps, observers }: Parts<V>, asked: Int32Array): number {
  const known: number[] = [];
  const add = (digest: number, { sight, cuts }: StepResult): number =>
    cuts.reduce(add, mix(digest, (known[sight] ??= observers.digest(sight))));
  let digest = 0;
  for (let at = 0; at < asked.length; at += 2)
    digest = steps.of(asked[at]!, asked[at + 1]!).reduce(add, digest);
  return digest;
}

/** The expanded states from which no run continues, because they are outside the constraint. */
function statesOutside<V extends Vocabulary>(
  { constraint }: Model<V>,
  space: ProtocolSpace<V>,
  { segments, next }: SavedStates,
): readonly number[] {
  const outside: number[] = [];
  if (constraint === undefined) return outside;
  forEachVector(segments, (vector, _, state) => {
    if (state < next && !space.parts.rules.isWithin(space.hostsOf(vector), () => space.view(vector)))
      outside.push(state);
  });
  return outside;
}

function tablesOf<V extends Vocabulary>({ listeners }: Model<V>, parts: Parts<V>): SavedTables {
  const { hosts, events, locals, budgets, observers, steps } = parts;
  const { asked } = steps;
  const whole: number[] = [];
  for (let id = 0; id < locals.size; id++) {
    const local = locals.whole(id);
    whole.push(local.length, ...local);
  }
  return {
    states: hosts.states.values,
    disks: hosts.disks.values,
    events: events.values,
    hosts: hosts.values,
    locals: Int32Array.from(whole),
    budgets: budgets.values,
    afterRequests: [...budgets.afterRequests],
    lessons: { ...observers.lessons, ...(listeners && { steps: observers.steps }) },
    asked,
    answers: steps.digest(asked),
  };
}

/**
 * Restores the ids of a saved search. It recomputes every saved step and monitor transition, so that it detects any
 * change to the model's behaviour, wherever in the code that change was made.
 * @throws ChangedModelError
 */
export function restore<V extends Vocabulary>(
  model: Model<V>,
  parts: Parts<V>,
  { model: before, tables, digests }: SavedSearch,
): void {
  const now = dataOf(model);
  const changed = [...new Set([...Object.keys(before), ...Object.keys(now)])].find(
    (key) => before[key] !== now[key],
  );
  if (changed !== undefined) throw changedIn(`\`${changed}\` of the model`);
  const { hosts, events, budgets, observers } = parts;
  const isSame =
    tables.states.every((value, id) => hosts.states.id(value) === id) &&
    tables.disks.every((value, id) => hosts.disks.id(value as V["persisted"]) === id) &&
    tables.events.every((event, id) => events.id(event as Event<V>) === id) &&
    tables.hosts.every((host, id) => hosts.id(host) === id) &&
    hasLocals(parts, tables.locals) &&
    tables.budgets.every((budget, id) => budgets.idOf(budget) === id);
  if (!isSame || !answersAlike(parts, tables)) throw changedIn("the protocol's behaviour");
  for (const id of tables.afterRequests) budgets.afterRequests.add(id);
  if (!observers.learnAgain(tables.lessons as unknown as Lessons<V>)) throw changedIn("a property");
  if (digests !== undefined && digestOfSights(parts, tables.asked) !== digests.sights)
    throw changedIn("what the properties observe of the protocol");
}

/**
 * Evaluates the model's predicates in the saved states. Equal source text is no proof that a function is unchanged, since it may use
 * a constant or another function.
 *
 * @throws ChangedModelError
 */
export function askStatesAgain<V extends Vocabulary>(
  model: Model<V>,
  space: ProtocolSpace<V>,
  { states, digests }: SavedSearch,
  sightings: StateSightings<V>,
  symmetry: SymmetryCheck<V> | null,
): void {
  const { rules } = space.parts;
  const outside = statesOutside(model, space, states);
  // Without `within`, each excluded step corresponds to one state outside the constraint.
  const isSame =
    digests === undefined
      ? model.within !== undefined || outside.length === states.outsideSteps
      : outside.reduce(mix, 0) === digests.constraint;
  if (!isSame) throw changedIn("`constraint` of the model");
  if (!rules.hasInvariants && !sightings.areWanted && model.constraint === undefined) return;
  forEachVector(states.segments, (vector, _, state) => {
    const decode = (): SystemState<V> => space.view(vector);
    const broken = rules.broken(space.hostsOf(vector), decode);
    if (broken !== null) throw changedIn(`the invariant "${broken.property}"`);
    // The resumed search will visit the frontier itself.
    if (state >= states.next) return;
    sightings.lookAt(space.hostsOf(vector), decode, stay(state));
    symmetry?.requireSameAnswers(vector);
  });
}

function hasLocals<V extends Vocabulary>({ locals }: Parts<V>, saved: Int32Array): boolean {
  for (let at = 0, id = 0; at < saved.length; at += saved[at]! + 1, id++) {
    if (locals.id(saved[at + 1]!, saved.subarray(at + 2, at + 1 + saved[at]!), true) !== id) return false;
  }
  return true;
}

function answersAlike<V extends Vocabulary>({ steps }: Parts<V>, { asked, answers }: SavedTables): boolean {
  try {
    return steps.digest(asked) === answers;
  } catch (error) {
    if (error instanceof StepFault || error instanceof ModelFault) return false;
    throw error;
  }
}

const changedIn = (what: string): ChangedModelError =>
  new ChangedModelError(`${what} has changed since the search was saved; start a new search.`);
