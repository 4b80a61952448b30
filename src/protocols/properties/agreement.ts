import {
  formatValue,
  compareData,
  sameData,
  type NodeId,
  type Observation,
  type Property,
  type ProtocolTypes,
} from "../core/index.ts";

/** What `agreement` remembers: the first decision, and a conflicting one if there is any. */
interface AgreementMemory {
  readonly decided: Decided | null;
  readonly other: (Decided & { readonly node: NodeId }) | null;
}

/** A decided value, wrapped so that a decision for `null` differs from no decision. */
interface Decided {
  readonly value: unknown;
}

/**
 * Agreement: no two decisions have different values, whether they come from two nodes or from one. The monitor
 * records the value but not who decided it, which spares the model checker equivalent states.
 *
 * @example
 * const properties: Property<SingleDecree<string>>[] = [agreement(), validity()];
 */
export function agreement<
  V extends ProtocolTypes & { readonly decision: { readonly value: unknown } },
>(): Property<V, AgreementMemory> {
  return agreementOn<V>(({ value }) => value);
}

/**
 * Like {@link agreement}, but compares the part of each decision that `subject` selects, such as an outcome or a
 * leader.
 */
export function agreementOn<V extends ProtocolTypes>(
  subject: (decision: V["decision"]) => unknown,
): Property<V, AgreementMemory> {
  return {
    name: "agreement",
    initial: { decided: null, other: null },
    watches: ["decide"],
    observe(memory, node, event) {
      if (event.kind !== "decide") return memory;
      const value = subject(event.decision);
      if (memory.decided === null) return { ...memory, decided: { value } };
      return sameData(memory.decided.value, value) ? memory : { ...memory, other: { node, value } };
    },
    violation({ decided, other }) {
      if (decided === null || other === null) return null;
      return (
        `node ${other.node} decided ${formatValue(other.value)} ` +
        `after ${formatValue(decided.value)} had been decided`
      );
    },
  };
}

/** What `validity` remembers: the proposals, and any decision that was not among them. */
interface ValidityMemory {
  /** The proposed values. They are sorted because the order of proposal is irrelevant, which saves states. */
  readonly proposed: readonly unknown[];
  readonly invented: { readonly node: NodeId; readonly value: unknown } | null;
}

/** The types of a protocol whose requests and decisions have a `value`. Every handler of a class counts as a request, and may lack it. */
type Proposing = ProtocolTypes & {
  readonly request: { readonly value: unknown } | { readonly kind: string };
  readonly decision: { readonly value: unknown };
};

/** Validity (nontriviality): a value is decided only if some client has proposed it. */
export function validity<V extends Proposing>(): Property<V, ValidityMemory> {
  return {
    name: "validity",
    initial: { proposed: [], invented: null },
    watches: ["request", "decide"],
    observe(memory, node, event) {
      if (event.kind === "request") {
        const { value } = event.request as { readonly value?: unknown };
        if (isProposed(memory, value)) return memory;
        return { ...memory, proposed: [...memory.proposed, value].sort(compareData) };
      }
      if (event.kind !== "decide") return memory;
      const { value } = event.decision;
      return isProposed(memory, value) ? memory : { ...memory, invented: { node, value } };
    },
    violation({ invented }) {
      if (invented === null) return null;
      return `node ${invented.node} decided ${formatValue(invented.value)}, which nobody proposed`;
    },
  };
}

const isProposed = ({ proposed }: ValidityMemory, value: unknown): boolean =>
  proposed.some((other) => sameData(other, value));

/**
 * Restricts a property to the given correct nodes, since nothing can be guaranteed about what a Byzantine node sends or
 * decides. Client requests still count at every node.
 */
export function among<V extends ProtocolTypes, Memory>(
  nodes: readonly NodeId[],
  property: Property<V, Memory>,
): Property<V, Memory> {
  const counts = (node: NodeId, event: Observation<V>): boolean =>
    event.kind === "request" || nodes.includes(node);
  const { unseen } = property;
  return {
    ...property,
    name: `${property.name} (among correct nodes)`,
    observe: (memory, node, event) => (counts(node, event) ? property.observe(memory, node, event) : memory),
    violation: (memory) => property.violation(memory),
    ...(unseen && { unseen: (run) => unseen(run.filter(({ node, event }) => counts(node, event))) }),
  };
}
