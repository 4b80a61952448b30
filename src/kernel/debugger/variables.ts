import type { DebugProtocol } from "@vscode/debugprotocol";
import type { Protocol } from "devtools-protocol";
import { withoutAliases } from "../worker/protocol.ts";
import { DebugRequestError, paginate } from "./dap.ts";
import { describe, isMapOrSet, isList, sizeOf, typeOf, type RemoteObject } from "./describe.ts";
import * as inThread from "./in-thread.ts";
import { type Inspector, objectGroup } from "./inspector.ts";

type Variable = DebugProtocol.Variable;

/** An object that V8 holds for the debugger, and that the client can expand. */
interface Parent {
  readonly value: RemoteObject & { readonly objectId: string };
  /** An expression that evaluates to the value, if there is one. */
  readonly expression: string | undefined;
}

/** Anything with children that a client may request. */
export type Container =
  | {
      readonly kind: "scopes";
      /** Innermost first. A variable shadows those of the same name in outer scopes. */
      readonly objectIds: readonly string[];
      readonly frameId: number;
      readonly extra: readonly NamedValue[];
    }
  /** The top-level variables of all cells. */
  | { readonly kind: "globals" }
  | ({ readonly kind: "object" } & Parent)
  /** Some elements or entries of a long list. */
  | ({ readonly kind: "range"; readonly start: number; readonly count: number } & Parent)
  /** A getter, which runs only when the client expands it. */
  | { readonly kind: "getter"; readonly objectId: string; readonly name: string };

export interface NamedValue {
  readonly name: string;
  readonly value: RemoteObject;
}

/** Matches the names of the kernel's own variables, which are hidden from the user. */
const hidden = /^__(?:kernel__$|proto__$|cleanup[\d_])/;
/** Internal properties that do not help the user. */
const hiddenInternals = new Set([
  "[[Prototype]]",
  "[[Scopes]]",
  "[[FunctionLocation]]",
  "[[Entries]]",
  "[[ArrayBufferData]]",
]);
const hiddenFunctionProperties = new Set(["length", "name", "prototype", "arguments", "caller"]);

/** The maximum number of elements listed at once. Longer lists are split into ranges. */
const rangeLimit = 100;

/** Lists the children of scopes and values, as variables of the Debug Adapter Protocol. */
export class Variables {
  /**
   * Whether to report types. False for JupyterLab, which would show the type instead of the value for anything but
   * Python's own types.
   */
  withTypes = true;
  /** By DAP `variablesReference`. References are valid until the thread resumes. */
  readonly containers = new Map<number, Container>();
  readonly #inspector: Inspector;
  #lastReference = 0;

  constructor(inspector: Inspector) {
    this.#inspector = inspector;
  }

  referenceTo(container: Container): number {
    this.containers.set((this.#lastReference += 1), container);
    return this.#lastReference;
  }

  /** The DAP fields with which a client can request the children of a value. */
  expandable(
    value: RemoteObject,
    expression?: string,
  ): Pick<Variable, "variablesReference" | "indexedVariables"> {
    const { objectId } = value;
    if (objectId === undefined || value.type === "symbol") return { variablesReference: 0 };
    const variablesReference = this.referenceTo({
      kind: "object",
      value: { ...value, objectId },
      expression,
    });
    const size = sizeOf(value);
    return size > 0 ? { variablesReference, indexedVariables: size } : { variablesReference };
  }

  /** @param filter "indexed" for elements only, "named" for the other children. @throws DebugRequestError */
  async list(reference: number, filter?: string, start = 0, count = 0): Promise<readonly Variable[]> {
    const container = this.containers.get(reference);
    switch (container?.kind) {
      case undefined:
        throw new DebugRequestError("These values are no longer valid, since the cell has resumed.");
      case "scopes":
        return paginate(await this.#inScopes(container.objectIds, container.extra), start, count);
      case "globals":
        return paginate(await this.globals(), start, count);
      case "object": {
        const size = sizeOf(container.value);
        if (filter === "indexed") return this.#indexed(container, start, count || size - start);
        const named = await this.#named(container);
        const indexed = size > 0 && filter !== "named" ? await this.#indexed(container, 0, size) : [];
        return paginate([...indexed, ...named], start, count);
      }
      case "range":
        return this.#indexed(container, container.start, container.count);
      case "getter":
        return [this.#variable("", await this.call(container.objectId, inThread.property, container.name))];
    }
  }

  /**
   * The initialised top-level variables of all cells. They are not properties of any object, and V8 lists only their
   * names, so their values are read by evaluating those names.
   */
  async globals(): Promise<readonly Variable[]> {
    const { names } = await this.#inspector.post("Runtime.globalLexicalScopeNames", {});
    // The getters are defined outside `readAll`, whose own local names could shadow the variables.
    const readers = names.map((name) => `[${JSON.stringify(withoutAliases(name))}, () => ${name}]`);
    const expression = `(${String(inThread.readAll)})(${readers.join(", ")})`;
    const options = { expression, objectGroup, silent: true, disableBreaks: true };
    const { objectId } = (await this.#inspector.post("Runtime.evaluate", options)).result;
    return this.#inScopes(objectId === undefined ? [] : [objectId], []);
  }

  /**
   * Calls a function from in-thread.ts on a remote object.
   *
   * @throws DebugRequestError with the exception's message.
   */
  async call(objectId: string, task: Task, ...parameters: readonly Parameter[]): Promise<RemoteObject> {
    const options = { ...buildCall(objectId, task, parameters), generatePreview: true, objectGroup };
    return unwrapResult(await this.#inspector.post("Runtime.callFunctionOn", options));
  }

  #variable(name: string, value: RemoteObject, expression?: string): Variable {
    return {
      name,
      value: describe(value),
      ...(this.withTypes && { type: typeOf(value) }),
      ...(expression !== undefined && { evaluateName: expression }),
      ...this.expandable(value, expression),
    };
  }

  async #properties(objectId = ""): Promise<Protocol.Runtime.GetPropertiesResponse> {
    return this.#inspector.post("Runtime.getProperties", {
      objectId,
      ownProperties: true,
      generatePreview: true,
    });
  }

  async #inScopes(objectIds: readonly string[], extra: readonly NamedValue[]): Promise<readonly Variable[]> {
    const found = new Map<string, RemoteObject>();
    for (const objectId of objectIds) {
      for (const { name, value } of (await this.#properties(objectId)).result) {
        // A variable without a value is not initialised yet.
        if (value && !found.has(name) && !hidden.test(name)) found.set(name, value);
      }
    }
    return [
      ...extra.map(({ name, value }) => this.#variable(name, value)),
      ...[...found].map(([name, value]) => this.#variable(name, value, name)),
    ];
  }

  async #named({ value: parent, expression }: Parent): Promise<readonly Variable[]> {
    const { objectId } = parent;
    const listed = isList(parent.subtype) ? await this.call(objectId, inThread.extras) : parent;
    const {
      result,
      internalProperties = [],
      privateProperties = [],
    } = await this.#properties(listed.objectId);
    const properties: readonly Protocol.Runtime.PrivatePropertyDescriptor[] = [
      ...internalProperties.filter(({ name }) => !hiddenInternals.has(name)),
      ...result.filter(({ name }) => !(parent.type === "function" && hiddenFunctionProperties.has(name))),
      ...privateProperties,
      ...(await this.#inheritedGetters(parent)),
    ];
    return properties.flatMap(({ name, value, get }) => {
      if (hidden.test(name)) return [];
      if (value) return this.#variable(name, value, propertyExpression(expression, name));
      if (get?.objectId === undefined) return [];
      const variablesReference = this.referenceTo({ kind: "getter", objectId, name });
      return { name, value: "(…)", variablesReference, presentationHint: { lazy: true } };
    });
  }

  /** The inherited getters of a user's class. Those of built-in classes would only repeat what the preview shows. */
  async #inheritedGetters({ objectId, type, subtype, className }: Parent["value"]) {
    if (type !== "object" || subtype !== undefined || className === "Object") return [];
    const options = { objectId, ownProperties: false, accessorPropertiesOnly: true };
    const { result } = await this.#inspector.post("Runtime.getProperties", options);
    return result.filter(({ isOwn }) => isOwn !== true);
  }

  /** The elements or entries of a range, or smaller ranges if there are too many. */
  async #indexed(parent: Parent, start: number, count: number): Promise<readonly Variable[]> {
    if (count > rangeLimit) return this.#ranges(parent, start, count);
    const { objectId, subtype } = parent.value;
    const part = await this.call(
      objectId,
      isMapOrSet(subtype) ? inThread.entries : inThread.elements,
      start,
      count,
    );
    const { result } = await this.#properties(part.objectId);
    if (!isMapOrSet(subtype)) {
      return result.flatMap(({ name, value }) =>
        value ? this.#variable(name, value, propertyExpression(parent.expression, name)) : [],
      );
    }
    const values = result.filter(({ name }) => /^\d+$/.test(name)).flatMap(({ value }) => value ?? []);
    if (subtype === "set") return values.map((value, index) => this.#variable(String(start + index), value));
    return values.flatMap((key, index) =>
      index % 2 === 0 ? this.#variable(describe(key), values[index + 1]!) : [],
    );
  }

  /** `[0 … 99]`, `[100 … 199]`, and so on, in steps that keep the number of ranges within the limit. */
  #ranges(parent: Parent, first: number, total: number): readonly Variable[] {
    let width = rangeLimit;
    while (total / width > rangeLimit) width *= rangeLimit;
    return Array.from({ length: Math.ceil(total / width) }, (_, rangeIndex) => {
      const [start, count] = [first + rangeIndex * width, Math.min(width, total - rangeIndex * width)];
      const variablesReference = this.referenceTo({ ...parent, kind: "range", start, count });
      return { name: `[${start} … ${start + count - 1}]`, value: "", variablesReference };
    });
  }
}

/** The expression for a property, given the expression for its object. */
function propertyExpression(object: string | undefined, name: string): string | undefined {
  if (object === undefined || name.startsWith("[[") || name.startsWith("Symbol(")) return undefined;
  if (/^\d+$/.test(name)) return `${object}[${name}]`;
  return isIdentifier(name) || name.startsWith("#")
    ? `${object}.${name}`
    : `${object}[${JSON.stringify(name)}]`;
}

export function isIdentifier(text: string): boolean {
  return /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(text);
}

type Task = (target: never, ...parameters: never[]) => unknown;
type Parameter = string | number | boolean | RemoteObject;

/** Builds the Runtime.callFunctionOn request that calls a function from in-thread.ts on a remote object. */
export function buildCall(
  objectId: string,
  task: Task,
  parameters: readonly Parameter[],
): Protocol.Runtime.CallFunctionOnRequest {
  const functionDeclaration = `function (...parameters) { return (${String(task)})(this, ...parameters); }`;
  return { objectId, functionDeclaration, arguments: parameters.map(asArgument), silent: true };
}

function asArgument(parameter: Parameter): Protocol.Runtime.CallArgument {
  if (typeof parameter !== "object") return { value: parameter };
  const { objectId, unserializableValue, value } = parameter;
  if (objectId !== undefined) return { objectId };
  return unserializableValue === undefined ? { value: value as unknown } : { unserializableValue };
}

/**
 * Unwraps the result of an evaluation.
 *
 * @throws DebugRequestError if the evaluation threw.
 */
export function unwrapResult({
  result,
  exceptionDetails: thrown,
}: Protocol.Runtime.EvaluateResponse): RemoteObject {
  if (thrown) throw new DebugRequestError(thrown.exception ? describe(thrown.exception) : thrown.text);
  return result;
}
