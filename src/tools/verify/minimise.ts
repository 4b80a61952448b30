import { explorer, startProblem, type Limits, type Model, type Violation } from "../../engine/check/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";

/** A reduced model that still violates the property, with a shortest counterexample in it. */
export interface Minimised<V extends ProtocolTypes> {
  readonly model: Model<V>;
  readonly violation: Violation<V>;
}

/**
 * Simplifies a counterexample. Breadth-first search minimises steps, but readers also want as few faults as possible.
 * This removes crashes, losses, duplicates and requests from the model one at a time, as long as it still violates the
 * same property.
 * @param limits the limits for each reduced model. A model that reaches them is rejected.
 */
export function minimise<V extends ProtocolTypes>(
  model: Model<V>,
  violation: Violation<V>,
  limits: Limits,
): Minimised<V> {
  for (const smaller of smallerModels(model)) {
    if (limits.shouldStop?.() === true) break;
    if (startProblem(smaller) !== null) continue;
    const found = findViolation(smaller, violation.property, limits);
    if (found !== null) return minimise(smaller, found, limits);
  }
  return { model, violation };
}

function findViolation<V extends ProtocolTypes>(
  model: Model<V>,
  property: string,
  limits: Limits,
): Violation<V> | null {
  const search = explorer(model, limits);
  while (search.advance(10_000));
  const { violation } = search.report();
  return violation?.property === property ? violation : null;
}

/** Every model with one fault or request fewer, starting with the most disruptive faults. */
function smallerModels<V extends ProtocolTypes>(model: Model<V>): readonly Model<V>[] {
  const { crashes, network = { kind: "unordered" }, requests = [] } = model;
  const { symmetry, ...asymmetric } = model;
  return [
    ...(crashes?.disk === "may be lost"
      ? [{ ...model, crashes: { ...crashes, disk: "kept" as const } }]
      : []),
    ...(crashes?.strikes !== "between steps" && crashes !== undefined && crashes.most > 0
      ? [{ ...model, crashes: { ...crashes, strikes: "between steps" as const } }]
      : []),
    ...(crashes !== undefined && crashes.most > 0
      ? [{ ...model, crashes: { ...crashes, most: crashes.most - 1 } }]
      : []),
    ...networksWithFewerFaults(network).map((calmer) => ({ ...model, network: calmer })),
    // Removing a request from one of the symmetric nodes breaks the symmetry.
    ...requests.map(({ node }, index) => ({
      ...(symmetry?.nodes.includes(node) === true ? asymmetric : model),
      requests: requests.toSpliced(index, 1),
    })),
  ];
}

type NetworkModel = NonNullable<Model<ProtocolTypes>["network"]>;

function networksWithFewerFaults(network: NetworkModel): readonly NetworkModel[] {
  if (network.kind === "set") return [];
  const { loss = 0, duplication = 0 } = network;
  const oneLess = (max: number): number => (max === Infinity ? 0 : max - 1);
  return [
    ...(duplication > 0 ? [{ ...network, duplication: oneLess(duplication) }] : []),
    ...(loss > 0 ? [{ ...network, loss: oneLess(loss) }] : []),
  ];
}
