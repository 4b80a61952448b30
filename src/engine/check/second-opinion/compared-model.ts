// A search sees only copies of the data, so code that compares objects by identity is another program there than in a real run.
// This file wraps a model so that its functions run on the original data and on a copy, and must give the same results.
import {
  copyOf,
  isKnownPure,
  normalised,
  runWithChoices,
  sameData,
  unfrozenCopy,
  constraintOf,
  invariantsOf,
  namesOf,
  type Chooser,
  type Context,
  type Model,
  type NamedPredicate,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { differsByIdentity, differsByKeyOrder, differsOnRepeat } from "../engine/stepper.ts";
import { guardedModel } from "../guards.ts";
import { copyFault, keyOrderFault, observing, shown } from "../step-fault.ts";
import { stepFault, takeStep, type StepCall } from "../step.ts";
import { callPurely } from "../surroundings.ts";
import type { BranchingTwins } from "./branching-twins.ts";

export function comparedModel<V extends ProtocolTypes>(original: Model<V>, twins: BranchingTwins): Model<V> {
  const model = guardedModel(original);
  const { properties = [], stepInvariants = [], eventually = [], within } = model;
  const constraint = constraintOf(model);
  return {
    ...model,
    protocol: comparedProtocol(original.protocol, namesOf(model).length, twins),
    properties: properties.map((one, at) =>
      isKnownPure(original.properties![at]!) ? one : comparedProperty(one),
    ),
    // The search has found these true on copies, so only a false result can be a difference.
    invariants: invariantsOf(model).map(({ name, holds }) => ({ name, holds: unlessTrue(name, holds) })),
    stepInvariants: stepInvariants.map(({ name, holds }) => ({ name, holds: unlessTrue(name, holds) })),
    eventually: eventually.map((one) => ({
      ...comparedPredicate(one),
      ...(one.whenever && { whenever: compared(one.name, one.whenever, inState) }),
    })),
    ...(constraint && { constraint: comparedPredicate(constraint) }),
    ...(within && {
      within: {
        name: within.name,
        ...(within.state && { state: compared(within.name, within.state, given) }),
        ...(within.message && { message: compared(within.name, within.message, given) }),
      },
    }),
  };
}

/** Results are normalised as in the simulator, which replaces only the objects that hold `undefined` or -0. */
function comparedProtocol<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  nodes: number,
  twins: BranchingTwins,
): Protocol<V> {
  const known = new WeakSet();
  return {
    name: protocol.name,
    initial: (self) => normalised(callPurely(() => protocol.initial(self)).answer),
    step(state, input, { self, now, choose }) {
      const call = { node: self, state, input: normalised(input) };
      const picks: number[] = [];
      const context: Context = {
        self,
        now,
        twins,
        choose(options) {
          const option = choose!(options);
          picks.push(options.indexOf(option));
          return option;
        },
      };
      const compared = twins.steps;
      const result = takeStep(protocol, nodes, call, context, known);
      const repeatsOn = (args: StepCall<V>): boolean => {
        const step = (choose: Chooser): unknown =>
          protocol.step(args.state, args.input, { self, now, choose });
        return returns(result, () => callPurely(() => runWithChoices(picks, step).result, call).answer);
      };
      // A twin has compared its own step, whose effects may rightly come in another order.
      if (twins.steps === compared && !repeatsOn(unfrozenCopy(call))) {
        const byCopy = repeatsOn(copyOf(call)) ? differsByKeyOrder : differsByIdentity;
        throw stepFault(
          protocol,
          call,
          "is not deterministic",
          repeatsOn(call) && repeatsOn(call) ? byCopy : differsOnRepeat,
        );
      }
      return { state: normalised(result.state, state), effects: normalised(result.effects) };
    },
  };
}

function comparedProperty<V extends ProtocolTypes>(property: Property<V>): Property<V> {
  const { name } = property;
  const isViolated = compared(name, (memory: unknown) => property.violation(memory) !== null, given);
  return {
    ...property,
    observe: compared(name, (memory, node, event) => property.observe(memory, node, event), observing),
    violation(memory) {
      const problem = property.violation(memory);
      return problem !== null && isViolated(memory) ? problem : null;
    },
  };
}

const given = (...[data]: readonly unknown[]): string => `given ${shown(data)}`;
const inState = ({ nodes }: { readonly nodes: unknown }): string => `when the nodes are ${shown(nodes)}`;

const comparedPredicate = <V extends ProtocolTypes>({
  name,
  holds,
}: NamedPredicate<V>): NamedPredicate<V> => ({
  name,
  holds: compared(name, holds, inState),
});

function unlessTrue<Given extends unknown[]>(name: string, holds: (...args: Given) => boolean): typeof holds {
  const check = compared(name, holds, () => "in a state that violates it");
  return (...args) => holds(...args) || check(...args);
}

/** @param describe says when the difference occurred. */
function compared<Given extends unknown[], T>(
  name: string,
  callback: (...args: Given) => T,
  describe: (...args: NoInfer<Given>) => string,
): typeof callback {
  return (...args) => {
    const result = callback(...args);
    if (returns(result, () => callback(...unfrozenCopy(args)))) return result;
    throw returns(result, () => callback(...copyOf(args)))
      ? keyOrderFault(name)
      : copyFault(name, describe(...args));
  };
}

/** Whether a call repeats an earlier result. A call that throws does not, and the caller reports that difference. */
function returns(result: unknown, call: () => unknown): boolean {
  try {
    return sameData(call(), result);
  } catch {
    return false;
  }
}
