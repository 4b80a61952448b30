import { expect } from "vitest";
import { explore, vacuous } from "../../src/engine/check/index.ts";
import type { ProtocolTypes } from "../../src/protocols/core/index.ts";
import type { Model } from "../../src/protocols/core/model.ts";

/** No order of events breaks a property, and all that must happen sometimes does. */
export function expectHolds<V extends ProtocolTypes>(model: Model<V>, states?: number): void {
  const report = explore(model);
  expect(report).toMatchObject({
    ended: "exhausted",
    violation: null,
    ...(states !== undefined && { states }),
  });
  expect(vacuous(report)).toEqual([]);
}

/** The shortest run that breaks the property has so many steps. */
export function expectBroken<V extends ProtocolTypes>(
  model: Model<V>,
  property: string,
  steps: number,
): void {
  const { violation } = explore(model);
  expect(violation).toMatchObject({ kind: "always", property });
  expect(violation?.script).toHaveLength(steps);
}
