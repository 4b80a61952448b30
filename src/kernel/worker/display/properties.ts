import { types } from "node:util";

/** Reads an own or inherited property without running any of the object's code. Returns undefined for a getter. */
export function propertyValue(value: object, name: PropertyKey): unknown {
  return propertyOf(value, name)?.value;
}

/** A method, to be called with the object as `this`. */
export function methodOf(value: object, name: PropertyKey): Function | undefined {
  const method = propertyValue(value, name);
  return typeof method === "function" ? method : undefined;
}

/** Whether the property exists, as a value or a getter. */
export function hasProperty(value: object, name: PropertyKey): boolean {
  return propertyOf(value, name) !== undefined;
}

/** Whether this is an object whose property descriptors can be read without side effects, which rules out proxies. */
export function isInspectable(value: unknown): value is object {
  return typeof value === "object" && value !== null && !types.isProxy(value);
}

function propertyOf(value: object, name: PropertyKey): PropertyDescriptor | undefined {
  for (let holder: unknown = value; isInspectable(holder); holder = Object.getPrototypeOf(holder)) {
    const property = Object.getOwnPropertyDescriptor(holder, name);
    if (property) return property;
  }
  return undefined;
}

/** The representations of a value, by MIME type. */
export type Representations = Readonly<Record<string, unknown>>;

/** The symbol of the method with which a value provides its own MIME bundle (see show.ts). */
export const displayMethod = Symbol.for("Jupyter.display");

export function isDictionary(value: unknown): value is Representations {
  return typeof value === "object" && value !== null;
}

/** The value of an own property; undefined for a getter. */
export function ownPropertyValue(holder: object, key: PropertyKey): unknown {
  return Object.getOwnPropertyDescriptor(holder, key)?.value;
}
