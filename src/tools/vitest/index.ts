import { expect } from "vitest";
import type { Model } from "../../engine/check/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { isVacuous, resultText, verify, type VerifyOptions } from "../verify/index.ts";

/** Limits on the search, besides the model's own bounds. By default it may use two thirds of the test's timeout. */
export type ToHoldOptions = Pick<
  VerifyOptions<ProtocolTypes>,
  "depth" | "states" | "megabytes" | "seconds" | "phrases"
>;

declare global {
  // Extend Chai's interface because it has no type parameters. Vitest's own interfaces inherit from it, and their type parameters
  // differ between major versions.
  namespace Chai {
    interface Assertion {
      /**
       * Explores every run of a model, or of a module that exports one: `await expect(model).toHold()`. It fails with a
       * shortest counterexample if a property is violated, and also fails if the search is inconclusive or vacuous.
       */
      toHold(options?: ToHoldOptions): Promise<void>;
    }
  }
}

expect.extend({
  async toHold(received: unknown, options: ToHoldOptions = {}) {
    const timeout = this.task?.timeout;
    const seconds = timeout === undefined ? {} : { seconds: timeout / 1500 };
    const found = await verify(modelIn(received), { ...seconds, ...options });
    const { outcome, counterexample } = found;
    const isUndecided = ["bound reached", "not decided"].includes(outcome.kind) || isVacuous(found);
    const advice =
      outcome.kind === "bound reached" && outcome.bound === "stopped"
        ? "\nGive the test more time, as in it(name, test, 60_000), or reduce the model's bounds."
        : "";
    return {
      pass: isUndecided ? this.isNot : counterexample === null,
      message: () => resultText(found) + advice,
    };
  },
});

/** @throws TypeError */
function modelIn(value: unknown): Model<ProtocolTypes> {
  const candidates = [value, (value as { readonly default?: unknown } | null | undefined)?.default].filter(
    (candidate) => typeof candidate === "object" && candidate !== null && "protocol" in candidate,
  );
  // A module may also export its protocol by name, next to the model.
  const model = candidates.find((candidate) => "nodes" in (candidate as object)) ?? candidates[0];
  if (model !== undefined) return model as Model<ProtocolTypes>;
  throw new TypeError(
    "toHold() expects a model, or a module that exports one: an object with `protocol` and `nodes`.",
  );
}
