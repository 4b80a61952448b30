import { milliseconds, minutes, seconds, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { plainMajority, type NaiveVote } from "../../../protocols/naive-votes/index.ts";
import type { Run } from "../../../engine/sim/index.ts";
import { monsoonNetwork } from "../paxos/monsoon-network.ts";
import {
  countMessages,
  scenario,
  tally,
  type MessageCounts,
  type Scenario,
  type SeededOptions,
} from "../scenario.ts";
import { crashBeforeSending, separate, wardAndOthers, wardProposes } from "../schedule.ts";
import { corporatorNames, corporators, drains, pumps, representativeOf, wardOf } from "../wards.ts";

/** The outcome of a vote. */
export interface VoteSummary {
  /** How many nodes decided each value. More than one entry breaks agreement. */
  readonly decided: Readonly<Record<string, number>>;
  readonly undecided: number;
  readonly messages: MessageCounts;
}

/**
 * The shared setup for a vote among all 227 corporators, which lasts at most a minute and loses no messages.
 */
export const assembly = {
  nodes: corporatorNames,
  network: monsoonNetwork({ medianLatency: milliseconds(80), loss: 0 }),
  untilTime: minutes(1),
  groupOf: wardOf,
  summary: <V extends Voting>(run: Run<V>) => summariseVote(run, ({ value }) => value),
};

type Voting = ProtocolTypes & {
  readonly message: { readonly kind: string };
  readonly decision: { readonly value: string };
};

const retryTimeout = seconds(2);

export interface PlainMajorityScenarioOptions extends SeededOptions {
  /** Whether a proposer without a majority may start another vote, in which all vote again. */
  readonly askAgain: boolean;
  /** With `askAgain`, whether a corporator that has voted for `earlier` may vote for `proposed`. */
  readonly mayVote: (earlier: string, proposed: string) => boolean;
}

/**
 * A plain majority vote, which fails in one of two ways. If votes are final, Bandra's ten voters are partitioned and the rest
 * split their votes, so neither value gets the 114 votes that it needs. With `askAgain`, Bandra's representative wins but crashes
 * before announcing the result, and the others go on to decide a different value.
 */
export const naiveMajority: Scenario<PlainMajorityScenarioOptions, NaiveVote<string>, VoteSummary> = scenario(
  {
    name: "naive-majority",
    title: "Plain majority: no result, or two results",
    defaults: { seed: 4, askAgain: false, mayVote: () => true },
    story({ askAgain, mayVote }) {
      const protocol = plainMajority<string>({
        everyone: corporators,
        askAgainAfter: askAgain ? retryTimeout : null,
        mayVote,
      });
      if (!askAgain) {
        const schedule = [
          separate("Bandra cut off", wardAndOthers("Bandra")),
          wardProposes("Kurla", 1, drains),
          wardProposes("Dadar", 1, pumps),
        ];
        return {
          ...assembly,
          title: "Plain majority, one vote each: no value gets 114 votes",
          protocol,
          schedule,
        };
      }
      return {
        ...assembly,
        title: "Plain majority with a second vote: two results",
        protocol,
        // Dadar proposes a little later, so most nodes vote for Bandra first. Bandra crashes before it can announce its result.
        schedule: [wardProposes("Bandra", 0, drains), wardProposes("Dadar", milliseconds(40), pumps)],
        crashBefore: [crashBeforeSending(representativeOf("Bandra"), "result")],
      };
    },
  },
);

/** @param name - Gives the label under which a decision is counted. */
export function summariseVote<V extends ProtocolTypes & { readonly message: { readonly kind: string } }>(
  run: Run<V>,
  name: (decision: V["decision"]) => string,
): VoteSummary {
  const decided = Object.fromEntries(tally(run.decisions.map(({ decision }) => name(decision))));
  const deciders = new Set(run.decisions.map(({ node }) => node));
  return { decided, undecided: run.trace.names.length - deciders.size, messages: countMessages(run.trace) };
}
