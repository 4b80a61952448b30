import {
  byzantineGroup,
  digestOf,
  signatures,
  withFaulty,
  type Behaviour,
} from "../../../../protocols/byzantine/index.ts";
import { milliseconds, type Duration, type NodeId } from "../../../../protocols/core/index.ts";
import {
  signNewView,
  signVote,
  genesisQC,
  hotStuff,
  type Rules,
  type View,
} from "../../../../protocols/hotstuff/index.ts";
import type { Run } from "../../../../engine/sim/index.ts";
import { send } from "../../../../course/scenarios/effects.ts";
import {
  scenario,
  sentIn,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { steadyNetwork, submit } from "../../../../course/scenarios/schedule.ts";
import { resolutionBook } from "../../../../protocols/pbft/index.ts";
import type { ResolutionHotStuff } from "../../../../course/scenarios/byzantine/chained-blocks.ts";

export interface LockedAloneOptions extends SeededOptions {
  readonly rules: Partial<Rules>;
}

export interface LockedAloneSummary {
  /** The views after the first, up to the one in which a correct replica executes the command. */
  readonly views: readonly ViewSummary[];
  /** The time until a correct replica executed the command, or null if none did. */
  readonly executedAfter: Duration | null;
}

export interface ViewSummary {
  readonly view: View;
  readonly leader: string;
  /** The correct replicas that received the leader's block but did not vote for it. */
  readonly refusedBy: readonly string[];
}

/** The leader of view v is node v mod 4, so Bandra leads view 1, followed by Kurla, Andheri and Dadar. */
const wards = ["Dadar", "Bandra", "Kurla", "Andheri"] as const;
const [bandra, kurla, andheri] = [1, 2, 3] as const;

/**
 * Bandra is Byzantine and leads the first view. It reveals its block's certificate only to Andheri, and in
 * later views withholds its vote until the others have timed out, so that each certificate is again known to
 * a single replica. The other leaders are correct, and every message takes 10 ms.
 *
 * A two-phase variant, which locks on the first certificate and commits on the second, loses liveness under
 * this attack (Yin et al., section 4.4, "Livelessness with two-phases").
 */
export const lockedAlone: Scenario<LockedAloneOptions, ResolutionHotStuff, LockedAloneSummary> = scenario({
  name: "locked-alone",
  title: "One replica knows a certificate that the next leader does not",
  defaults: { seed: 1, rules: {} },
  story({ rules }) {
    const protocol = hotStuff({ group: byzantineGroup(wards.length), service: resolutionBook, rules });
    return {
      protocol: withFaulty(protocol, { [bandra]: withholdingReplica }),
      nodes: wards,
      network: steadyNetwork,
      schedule: [submit(andheri, { kind: "execute", client: 0, sequence: 1, command: "drains" })],
      untilTime: milliseconds(3_000),
      summary: summarise,
    };
  },
});

type Proposal = Extract<ResolutionHotStuff["message"], { readonly kind: "generic" }>;

/** Bandra's Byzantine behaviour. Its memory is the latest proposal for which it has withheld its vote. */
const withholdingReplica: Behaviour<ResolutionHotStuff, Proposal | null> = {
  name: "shows certificates to one ward, and votes too late",
  initial: null,
  act(last, { self, input, effects }) {
    const signing = { authentication: signatures };
    const emptyNewView = (view: View) =>
      send(view % wards.length, signNewView(self, view, genesisQC, signing));
    const outgoing = effects.flatMap((effect): typeof effects => {
      if (effect.kind !== "send") return [effect];
      const { kind } = effect.message;
      if (kind === "new-view" && effect.message.justify.view === 1 && effect.to === kurla) {
        return [{ ...effect, to: andheri }, emptyNewView(2)];
      }
      return kind === "vote" || kind === "new-view" || kind === "catch-up" ? [] : [effect];
    });
    if (input.kind === "message" && input.message.kind === "generic" && input.from !== self) {
      return { memory: input.message, effects: outgoing };
    }
    if (input.kind !== "timer" || input.timer !== "view" || last === null) {
      return { memory: last, effects: outgoing };
    }
    const { view } = last.block;
    const vote = signVote(self, view, digestOf(last.block), signing);
    const lateVote = send(view % wards.length, vote);
    return { memory: null, effects: [...outgoing, lateVote, emptyNewView(view + 1)] };
  },
};

function summarise({ trace, decisions }: Run<ResolutionHotStuff>): LockedAloneSummary {
  const executedAt = decisions.find(
    ({ node, decision }) => node !== bandra && decision.kind === "applied" && decision.executed.length > 0,
  )?.at;
  const events = trace.events.filter(({ at }) => at < (executedAt ?? Infinity));
  const blocks = events.flatMap((event) =>
    event.kind === "deliver" && event.message.kind === "generic" && event.node !== bandra
      ? { ward: event.node, view: event.message.block.view }
      : [],
  );
  const hasVoted = (ward: NodeId, view: View): boolean =>
    sentIn({ events }).some(
      ({ node, message }) => node === ward && message.kind === "vote" && message.view === view,
    );
  const views = [...Map.groupBy(blocks, ({ view }) => view)].map(([view, deliveries]) => ({
    view,
    leader: wards[view % wards.length]!,
    refusedBy: deliveries.flatMap(({ ward }) => (hasVoted(ward, view) ? [] : wards[ward]!)),
  }));
  return { views: views.filter(({ view }) => view > 1), executedAfter: executedAt ?? null };
}
