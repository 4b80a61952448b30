import ts from "typescript-6";

/**
 * Returns a function that lists the fields and parameters which an old type has and a new one lacks, at any depth.
 * It reports each pair of types once, at the first place where it meets them.
 */
export function removedFrom(checker: ts.TypeChecker): (before: ts.Type, after: ts.Type) => readonly string[] {
  const seen = new Map<ts.Type, Set<ts.Type>>();
  const typeOf = (symbol: ts.Symbol): ts.Type => checker.getTypeOfSymbol(symbol);
  const objectsIn = (type: ts.Type): readonly ts.Type[] =>
    (type.isUnion() ? type.types : [type]).filter(
      ({ flags }) => flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection),
    );

  /** How well two members of unions correspond: by equal tags first, then by shared fields. */
  const similarity = (before: ts.Type, after: ts.Type): number =>
    before.getProperties().reduce((sum, field) => {
      const other = after.getProperty(field.name);
      return (
        sum +
        (other === undefined ? 0 : typeOf(field).isLiteral() && typeOf(field) === typeOf(other) ? 1000 : 1)
      );
    }, 0);

  function inTypes(before: ts.Type, after: ts.Type, path: readonly string[]): readonly string[] {
    // A generic type can unfold without end.
    if (before === after || seen.get(before)?.has(after) || path.length > 12) return [];
    seen.set(before, (seen.get(before) ?? new Set<ts.Type>()).add(after));
    return objectsIn(before).flatMap((old) => {
      const [match] = objectsIn(after).toSorted((a, b) => similarity(old, b) - similarity(old, a));
      return match === undefined || match === old ? [] : inObjects(old, match, path);
    });
  }

  function inObjects(before: ts.Type, after: ts.Type, path: readonly string[]): readonly string[] {
    const isReference = (type: ts.Type): type is ts.TypeReference =>
      "target" in type && "resolvedTypeArguments" in type;
    // Arrays, maps and promises are the same declaration on both sides.
    if (isReference(before) && isReference(after) && before.target === after.target) {
      const others = checker.getTypeArguments(after);
      return checker
        .getTypeArguments(before)
        .flatMap((type, nth) => inTypes(type, others[nth]!, [...path, "[]"]));
    }
    const fields = before.getProperties().flatMap((field) => {
      const [other, place] = [
        after.getProperties().find(({ name }) => name === field.name),
        [...path, `.${field.name}`],
      ];
      return other === undefined ? place.join("") : inTypes(typeOf(field), typeOf(other), place);
    });
    const [item, otherItem] = [before.getStringIndexType(), after.getStringIndexType()];
    return [
      ...fields,
      ...(item && otherItem ? inTypes(item, otherItem, [...path, "[]"]) : []),
      ...inSignatures(before.getCallSignatures(), after.getCallSignatures(), path),
      ...inSignatures(before.getConstructSignatures(), after.getConstructSignatures(), path),
    ];
  }

  /** An overload survives if any new overload has lost nothing of it. */
  const inSignatures = (
    before: readonly ts.Signature[],
    after: readonly ts.Signature[],
    path: readonly string[],
  ): readonly string[] =>
    before.flatMap(
      (old) =>
        after.map((one) => inSignature(old, one, path)).toSorted((a, b) => a.length - b.length)[0] ?? [],
    );

  function inSignature(
    before: ts.Signature,
    after: ts.Signature,
    path: readonly string[],
  ): readonly string[] {
    const hasRest = after.declaration !== undefined && ts.hasRestParameter(after.declaration);
    const parameters = before.parameters.flatMap((parameter, nth) => {
      const [other, place] = [after.parameters[nth], [...path, `(${parameter.name})`]];
      if (other === undefined) return hasRest ? [] : place.join("");
      return inTypes(typeOf(parameter), typeOf(other), place);
    });
    return [...parameters, ...inTypes(before.getReturnType(), after.getReturnType(), [...path, "()"])];
  }

  return (before, after) => inTypes(before, after, []);
}
