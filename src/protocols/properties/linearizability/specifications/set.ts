import {
  brief,
  type Candidate,
  type Observed,
  type SequentialSpecification,
  type Shortcut,
  canonicalKey,
} from "../specification.ts";
import { canFollow } from "../clusters.ts";

export type SetOperation<Element> =
  | { readonly kind: "add"; readonly element: Element }
  | { readonly kind: "read" };

/** `add` returns "ok", and `read` returns all elements in the order of {@link sortedElements}. */
export type SetResult<Element> = readonly Element[] | "ok";

/** The sequential specification of a grow-only set that is read as a whole. */
export function growingSet<Element>(): SequentialSpecification<
  readonly Element[],
  SetOperation<Element>,
  SetResult<Element>
> {
  return {
    name: "set",
    initial: () => [],
    outcomes: (elements, operation) =>
      operation.kind === "read"
        ? [{ state: elements, result: elements }]
        : [{ state: sortedElements([...elements, operation.element]), result: "ok" }],
    isReadOnly: ({ kind }) => kind === "read",
    shortcut: orderOfAdditions((operation, observed) => {
      const { kind, ...rest } = operation as SetOperation<unknown>;
      if (kind === "add") return { adds: "element" in rest ? rest.element : null };
      return observed === null ? {} : { reads: observed.result as readonly unknown[] };
    }),
    describe(operation, observed) {
      if (operation.kind === "add") return `add ${brief(operation.element)}`;
      return observed === null ? "read" : `read → ${brief(observed.result)}`;
    },
  };
}

/** Removes duplicates, and sorts the elements into an order that does not depend on when they were added. */
export function sortedElements<Element>(elements: readonly Element[]): readonly Element[] {
  const byKey = new Map(
    elements.map((element) => {
      const key = canonicalKey(element);
      return [`${typeof key} ${String(key)}`, element];
    }),
  );
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, element]) => element);
}

/** The effect of an operation on a grow-only set: it adds an element, reads all elements, or does neither. */
interface Addition {
  readonly adds?: unknown;
  readonly reads?: readonly unknown[];
}

/**
 * Linearizes the history of a grow-only set without a search, provided that each element is added once. Each read reveals
 * exactly which additions precede it, which fixes its position.
 */
function orderOfAdditions(
  additionOf: (operation: unknown, observed: Observed<unknown>) => Addition | null,
): Shortcut {
  return (calls) => {
    const added = new Map<unknown, Candidate>();
    const reads: { readonly call: Candidate; readonly elements: readonly unknown[] }[] = [];
    for (const call of calls) {
      const addition = additionOf(call.operation, call.observed);
      if (addition === null || (call.isRequired && call.observed === null)) return "does not apply";
      if ("adds" in addition) {
        const element = canonicalKey(addition.adds);
        if (added.has(element)) return "does not apply";
        added.set(element, call);
      }
      if ("reads" in addition) reads.push({ call, elements: addition.reads.map(canonicalKey) });
    }
    reads.sort((a, b) => a.elements.length - b.elements.length);

    const groups: Candidate[][] = [];
    const known = new Set<unknown>();
    for (const { call, elements } of reads) {
      const unseen = elements.filter((element) => !known.has(element));
      const isWhole =
        new Set(elements).size === known.size + unseen.length &&
        elements.length === known.size + unseen.length;
      if (!isWhole || !unseen.every((element) => added.has(element))) return "impossible";
      const adding = unseen.map((element) => added.get(element)!);
      if (adding.length > 0) groups.push(adding);
      if (unseen.length > 0 || groups.length === 0) groups.push([]);
      groups.at(-1)!.push(call);
      for (const element of unseen) known.add(element);
    }
    const unread = [...added].filter(([element, { isRequired }]) => isRequired && !known.has(element));
    groups.push(unread.map(([, call]) => call));
    return canFollow(groups) ? groups.flatMap(byInvocation) : "impossible";
  };
}

const byInvocation = (group: readonly Candidate[]): readonly Candidate[] =>
  group.toSorted((a, b) => a.from - b.from);
