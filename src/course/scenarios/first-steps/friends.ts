import { unchanged, type NodeId, type Protocol } from "../../../protocols/core/index.ts";
import { decide, send } from "../effects.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { crash, steadyNetwork, submit } from "../schedule.ts";

/** Two friends who settle on dinner or cinema by messages. */
export interface Friends {
  readonly state: null;
  readonly message: { readonly kind: "I want" | "we go to"; readonly value: string };
  readonly request: { readonly kind: "wants"; readonly value: string };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: { readonly value: string };
}

export type FriendsRule =
  | "each follows the other"
  | "each insists"
  | "Asha decides"
  /** Both pick the preference that comes first alphabetically. */
  | "first in the alphabet";

export interface FriendsOptions extends SeededOptions {
  readonly rule: FriendsRule;
  /** Whether Asha crashes before any message is sent. */
  readonly isAshaAway: boolean;
}

export const friendNames = ["Asha", "Farhan"] as const;
const [asha, farhan] = [0, 1] as const;
const preferences = ["dinner", "cinema"] as const;

/** Asha wants dinner and Farhan wants cinema. Both send a message at the same moment. */
export const twoFriends: Scenario<FriendsOptions, Friends, { readonly goesTo: readonly (string | null)[] }> =
  scenario({
    name: "two-friends",
    title: "Dinner or cinema",
    defaults: { seed: 1, rule: "each follows the other", isAshaAway: false },
    story({ rule, isAshaAway }) {
      const wants = (node: NodeId, value: string) => submit(node, { kind: "wants", value }, 1);
      return {
        title: `${twoFriends.title}: ${rule}`,
        protocol: friends(rule),
        nodes: friendNames,
        network: steadyNetwork,
        schedule: [
          ...(isAshaAway ? [crash(asha)] : []),
          wants(asha, preferences[asha]),
          wants(farhan, preferences[farhan]),
        ],
        summary(run) {
          const goesTo = friendNames.map(
            (_, friend) => run.decisions.find(({ node }) => node === friend)?.decision.value ?? null,
          );
          return { goesTo };
        },
      };
    },
  });

function friends(rule: FriendsRule): Protocol<Friends> {
  return {
    name: "two friends",
    initial: () => null,
    step(state, input, { self }) {
      if (input.kind !== "request" && input.kind !== "message") return unchanged(state);
      const { kind, value } = input.kind === "request" ? input.request : input.message;
      const other = self === asha ? farhan : asha;
      const sendToOther = (kind: "I want" | "we go to") => send(other, { kind, value });
      const decision = decide({ value });
      if (kind === "wants") {
        const decides = rule === "each insists" || (rule === "Asha decides" && self === asha);
        return { state, effects: decides ? [decision, sendToOther("we go to")] : [sendToOther("I want")] };
      }
      const follows = rule === "each follows the other" || (rule === "Asha decides" && kind === "we go to");
      if (follows) return { state, effects: [decision] };
      if (rule !== "first in the alphabet") return { state, effects: [] };
      const [first] = [value, preferences[self === asha ? asha : farhan]].toSorted();
      return { state, effects: [decide({ value: first! })] };
    },
  };
}
