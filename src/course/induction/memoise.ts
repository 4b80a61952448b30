import type { Predicate } from "./clause.ts";
import type { Read } from "./states.ts";

/** A decision tree: a result, or the field that is read next with a subtree for each of its contents seen so far. */
type Tree = boolean | undefined | { readonly field: number; readonly children: Tree[] };

/**
 * Calls `predicate` only once for all states that agree on the fields that it reads.
 *
 * Besides saving time, this makes the result a function of the state whatever the predicate does, so a verdict of
 * "inductive" is true of some invariant even if a clause is impure.
 *
 * @param onImpure called if the predicate reads other fields than it did before, given the same contents.
 */
export function memoise(predicate: Predicate, onImpure: () => never): Predicate {
  const root: Tree[] = [];

  function record(read: Read): boolean {
    const fields: number[] = [];
    const result = predicate((field) => {
      if (!fields.includes(field)) fields.push(field);
      return read(field);
    });
    let siblings = root;
    let index = 0;
    for (const field of fields) {
      // An empty array would reserve far more slots on its first write than a field has contents.
      const tree = (siblings[index] ??= { field, children: [undefined, undefined, undefined, undefined] });
      if (typeof tree === "boolean" || tree.field !== field) onImpure();
      siblings = tree.children;
      index = read(field);
    }
    if (siblings[index] !== undefined) onImpure();
    siblings[index] = result;
    return result;
  }

  return (read) => {
    let tree = root[0];
    while (typeof tree === "object") tree = tree.children[read(tree.field)];
    return tree ?? record(read);
  };
}
