import {
  dataKey,
  mix,
  type ProtocolTypes,
  constraintOf,
  invariantsOf,
  type Model,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { ModelFault, StepFault } from "../step-fault.ts";
import type { Event } from "./hosts.ts";
import type { MonitorCache } from "./monitors.ts";
import type { SearchTables } from "./search-tables.ts";
import type { ProtocolSpace } from "./protocol-space.ts";
import type { SavedSearch, SavedTables } from "./saved-format.ts";
import type { StateWitnesses } from "./state-witnesses.ts";
import { forEachVector, pathEndAt, type SavedStates } from "./state-store.ts";
import type { StepResult } from "./step-result.ts";
import type { SymmetryCheck } from "./symmetry-check.ts";

/** A saved search belongs to another model, or to an earlier version of this one. */
export class ChangedModelError extends Error {
  override readonly name = "ChangedModelError";
}

/** Serialises the data fields of a model, and the names of its functions. */
function dataOf<V extends ProtocolTypes>(model: Model<V>): Readonly<Record<string, string>> {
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
    Object.entries({ ...data, ...named }).map(([key, value]) => [key, dataKey(value)]),
  );
}

export function toSavedSearch<V extends ProtocolTypes>(
  model: Model<V>,
  space: ProtocolSpace<V>,
  states: SavedStates,
  witnesses: StateWitnesses<V>,
): SavedSearch {
  const savedTables = tablesOf(model, space.tables);
  return {
    format: "paxoslab-search",
    version: 1,
    model: dataOf(model),
    tables: savedTables,
    states,
    stateSightings: [...witnesses.arrivals],
    ...(space.seesMessages && { seesMessages: true }),
    analysis: space.analysisKind,
    digests: {
      sights: digestLabels(space.tables, savedTables.asked),
      constraint: statesOutside(model, space, states).reduce(mix, 0),
    },
  };
}

/**
 * Hashes the transition labels. The digest of the step results does not cover them, so it would miss a changed step that has the
 * same state and messages but decides something else.
 */
function digestLabels<V extends ProtocolTypes>(
  { steps, monitors }: SearchTables<V>,
  asked: Int32Array,
): number {
  const known: number[] = [];
  const add = (digest: number, { label, crashVariants }: StepResult): number =>
    crashVariants.reduce(add, mix(digest, (known[label] ??= monitors.digest(label))));
  let digest = 0;
  for (let at = 0; at < asked.length; at += 2)
    digest = steps.of(asked[at]!, asked[at + 1]!).reduce(add, digest);
  return digest;
}

/** The expanded states from which no run continues, because they are outside the constraint. */
function statesOutside<V extends ProtocolTypes>(
  { constraint }: Model<V>,
  space: ProtocolSpace<V>,
  { segments, next }: SavedStates,
): readonly number[] {
  const outside: number[] = [];
  if (constraint === undefined) return outside;
  forEachVector(segments, (vector, _, state) => {
    if (state < next && !space.tables.rules.isWithin(space.hostsOf(vector), () => space.view(vector)))
      outside.push(state);
  });
  return outside;
}

function tablesOf<V extends ProtocolTypes>({ listeners }: Model<V>, tables: SearchTables<V>): SavedTables {
  const { hosts, events, locals, budgets, monitors, steps } = tables;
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
    lessons: { ...monitors.lessons, ...(listeners && { steps: monitors.steps }) },
    asked,
    answers: steps.digest(asked),
  };
}

/** @throws ChangedModelError if the data fields of the model differ from those of the saved search. */
export function requireSameData<V extends ProtocolTypes>(
  model: Model<V>,
  { model: before }: SavedSearch,
): void {
  const now = dataOf(model);
  const changed = [...new Set([...Object.keys(before), ...Object.keys(now)])].find(
    (key) => before[key] !== now[key],
  );
  if (changed !== undefined) throw changedModelError(`\`${changed}\` of the model`);
}

/**
 * Restores the ids of a saved search. It recomputes every saved step and monitor transition, so that it detects any
 * change to the model's behaviour, wherever in the code that change was made.
 * @throws ChangedModelError
 */
export function restore<V extends ProtocolTypes>(
  tables: SearchTables<V>,
  { tables: savedTables, digests }: SavedSearch,
): void {
  const { hosts, events, budgets, monitors } = tables;
  const isSame =
    savedTables.states.every((value, id) => hosts.states.id(value) === id) &&
    savedTables.disks.every((value, id) => hosts.disks.id(value as V["persisted"]) === id) &&
    savedTables.events.every((event, id) => events.id(event as Event<V>) === id) &&
    savedTables.hosts.every((host, id) => hosts.id(host) === id) &&
    hasLocals(tables, savedTables.locals) &&
    savedTables.budgets.every((budget, id) => budgets.idOf(budget) === id);
  if (!isSame || !stepsAreUnchanged(tables, savedTables)) throw changedModelError("the protocol's behaviour");
  for (const id of savedTables.afterRequests) budgets.afterRequests.add(id);
  if (!monitors.restore(savedTables.lessons as unknown as MonitorCache<V>))
    throw changedModelError("a property");
  if (digests !== undefined && digestLabels(tables, savedTables.asked) !== digests.sights)
    throw changedModelError("what the properties observe of the protocol");
}

/**
 * Evaluates the model's predicates in the saved states. Equal source text is no proof that a function is unchanged, since it may use
 * a constant or another function.
 *
 * @throws ChangedModelError
 */
export function recheckStates<V extends ProtocolTypes>(
  model: Model<V>,
  space: ProtocolSpace<V>,
  { states, digests }: SavedSearch,
  witnesses: StateWitnesses<V>,
  symmetry: SymmetryCheck<V> | null,
): void {
  const { rules } = space.tables;
  const outside = statesOutside(model, space, states);
  // Searches saved by earlier versions have no digests, so compare counts instead. Without `within`, each excluded step
  // corresponds to one state outside the constraint.
  const isSame =
    digests === undefined
      ? model.within !== undefined || outside.length === states.outsideSteps
      : outside.reduce(mix, 0) === digests.constraint;
  if (!isSame) throw changedModelError("`constraint` of the model");
  if (!rules.hasInvariants && !witnesses.areWanted && model.constraint === undefined) return;
  forEachVector(states.segments, (vector, _, state) => {
    const decode = (): SystemState<V> => space.view(vector);
    const broken = rules.broken(space.hostsOf(vector), decode);
    if (broken !== null) throw changedModelError(`the invariant "${broken.property}"`);
    // The resumed search will visit the frontier itself.
    if (state >= states.next) return;
    witnesses.lookAt(space.hostsOf(vector), decode, pathEndAt(state));
    symmetry?.requireSameAnswers(vector);
  });
}

function hasLocals<V extends ProtocolTypes>({ locals }: SearchTables<V>, saved: Int32Array): boolean {
  for (let at = 0, id = 0; at < saved.length; at += saved[at]! + 1, id++) {
    if (locals.id(saved[at + 1]!, saved.subarray(at + 2, at + 1 + saved[at]!), true) !== id) return false;
  }
  return true;
}

function stepsAreUnchanged<V extends ProtocolTypes>(
  { steps }: SearchTables<V>,
  { asked, answers }: SavedTables,
): boolean {
  try {
    return steps.digest(asked) === answers;
  } catch (error) {
    if (error instanceof StepFault || error instanceof ModelFault) return false;
    throw error;
  }
}

const changedModelError = (subject: string): ChangedModelError =>
  new ChangedModelError(`${subject} has changed since the search was saved; start a new search.`);
