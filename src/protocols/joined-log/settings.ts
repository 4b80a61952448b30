import {
  defaultLeaderTiming,
  type Duration,
  type LeaderTiming,
  type NodeId,
  type QuorumSystem,
  type StateMachine,
  type TimerSpan,
} from "../core/index.ts";
import type { ProposerContext } from "../single-decree/index.ts";
import { courseParts, defaultJoints, type Joints, type Parts } from "./parts.ts";
import type { Message } from "./vocabulary.ts";

export interface JoinedConfiguration<S = unknown, C = unknown, R = unknown> {
  /** The acceptors and their quorums. Every acceptor is also a proposer and a replica. */
  readonly quorums: QuorumSystem;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<LeaderTiming>;
  /** A student's implementations of some parts. The others are the course's own. */
  readonly parts?: Partial<Parts<S, C, R>>;
  readonly joints?: Partial<Joints<C>>;
}

export interface Settings extends Pick<JoinedConfiguration, "quorums" | "service"> {
  readonly timing: LeaderTiming;
  readonly parts: Parts;
  readonly joints: Joints;
}

/** The settings, together with the id of the node that is taking a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type MessageOf<Kind> = Extract<Message, { readonly kind: Kind }>;

export function settingsOf(configuration: JoinedConfiguration): Settings {
  const { quorums, service, timing, parts, joints } = configuration;
  return {
    quorums,
    service,
    timing: { ...defaultLeaderTiming, ...timing },
    parts: { ...courseParts(), ...parts },
    joints: { ...defaultJoints(), ...joints },
  };
}

/** The proposer's context. Its timeouts are randomised, so that nodes do not all campaign at once. */
export function contextOf({ self, quorums, timing }: NodeSettings): ProposerContext {
  const wait = (): TimerSpan => electionTimeout(timing);
  return { self, quorums, retry: { patience: wait, backoff: wait } };
}

function electionTimeout({ patience, spread }: LeaderTiming): TimerSpan {
  return { min: patience, max: patience + spread };
}

/** Sets the election timer, which is restarted whenever the node hears from a leader. */
export function campaignTimer({ timing }: NodeSettings) {
  return { kind: "set-timer", timer: "campaign", after: electionTimeout(timing) } as const;
}

export function timerAfter<T extends string>(timer: T, after: Duration) {
  return { kind: "set-timer", timer, after: { min: after, max: after } } as const;
}
