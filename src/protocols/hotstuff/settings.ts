import { signatures } from "../byzantine/signatures.ts";
import { milliseconds } from "../core/index.ts";
import { defaultRules } from "./rules.ts";
import type { Configuration, NodeSettings } from "./vocabulary.ts";

/**
 * Fills in the defaults.
 *
 * @throws RangeError for an invalid option.
 */
export function settingsOf(configuration: Configuration): Omit<NodeSettings, "self"> {
  const { group, service, batch = 64, tenure = 1, votesTo = "leader" } = configuration;
  for (const [setting, value] of Object.entries({ batch, tenure })) {
    if (value >= 1 && Number.isInteger(value)) continue;
    throw new RangeError(`${setting} must be a positive integer; got ${value}.`);
  }
  const defaultTiming = { timeout: milliseconds(150), doublings: 4, retry: milliseconds(300) };
  return {
    group,
    service,
    batch,
    tenure,
    votesTo,
    timing: { ...defaultTiming, ...configuration.timing },
    authentication: configuration.authentication ?? signatures,
    rules: { ...defaultRules, ...configuration.rules },
  };
}
