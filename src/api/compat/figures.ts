// Deprecated
export {
  /** @deprecated Use `fastPaxosLabels`. */ fastPaxosLabels as fastPaxosLook,
  /** @deprecated No supported replacement. */ type ExplorerMessage as Letter,
  /** @deprecated Use `LogReader`. */ type LogReader as LogSight,
  /** @deprecated Use `LogTerms`. */ type LogTerms as LogSpeech,
  /** @deprecated No supported replacement. */ paxosLogTerms as paxosSpeech,
  /** @deprecated Use `raftLogTerms`. */ raftLogTerms as raftSpeech,
  /** @deprecated No supported replacement. */ withDisplay as showsItself,
  /** @deprecated No supported replacement. */ defaultLabels as usualWords,
} from "../../figures/index.ts";
export {
  /** @deprecated No supported replacement. */ hotStuffLabels as hotStuffLook,
  /** @deprecated No supported replacement. */ pbftLabels,
  /** @deprecated No supported replacement. */ pbftLabels as pbftLook,
} from "../deprecated/figures/labels.ts";
export type {
  /** @deprecated No supported replacement. */ ComparedRun as Trialled,
} from "../deprecated/figures/plotly/gap-timeline.ts";

// Internal
export {
  /** @internal */ latencyPercentiles,
  /** @internal */ messagesOverTime,
  /** @internal */ statesExplored,
} from "../deprecated/figures/charts.ts";
export {
  /** @internal */ type StripOptions,
  /** @internal */ sweepMap,
  /** @internal */ type SweepMapOptions,
  /** @internal */ sweepStrip,
} from "../deprecated/charts.ts";
export {
  /** @internal */ type AlarmTimelineOptions,
  /** @internal */ type BlockTreeOptions,
  /** @internal */ type ClusterRecord,
  /** @internal */ defaultLabels,
  /** @internal */ displayOf,
  /** @internal */ type ExplorerData,
  /** @internal */ type ExplorerEvent,
  /** @internal */ type ExplorerMessage,
  /** @internal */ type ExplorerState,
  /** @internal */ flightsOf,
  /** @internal */ type Knob,
  /** @internal */ type KnobValue,
  /** @internal */ type KnobValues,
  /** @internal */ mimeBundle,
  /** @internal */ type NodeCondition,
  /** @internal */ paxosLogTerms,
  /** @internal */ paxosRoles,
  /** @internal */ plotlyHtml,
  /** @internal */ shortened,
  /** @internal */ spaceTimeHtml,
  /** @internal */ summary,
  /** @internal */ withDisplay,
} from "../../figures/index.ts";
export {
  /** @internal */ availability,
  /** @internal */ type AvailabilityOptions,
} from "../deprecated/figures/plotly/availability.ts";
export {
  /** @internal */ ballotLadder,
  /** @internal */ type LadderBallot,
} from "../deprecated/figures/ballot-ladder.ts";
export {
  /** @internal */ ballotTimeline,
  /** @internal */ decisionsByWard,
  /** @internal */ type DecisionsByWardOptions,
  /** @internal */ decisionsOverTime,
  /** @internal */ votesByWard,
  /** @internal */ type VotesOptions,
} from "../deprecated/figures/plotly/ballots-and-votes.ts";
export {
  /** @internal */ type ComparedRun,
  /** @internal */ gapTimeline,
  /** @internal */ type GapTimelineOptions,
} from "../deprecated/figures/plotly/gap-timeline.ts";
export {
  /** @internal */ embedPlotlyAgain,
  /** @internal */ explorerHtml,
  /** @internal */ explorerText,
} from "../deprecated/figures/html.ts";
export {
  /** @internal */ hotStuffLabels,
  /** @internal */ multiPaxosLabels,
  /** @internal */ raftLabels,
  /** @internal */ viewstampedReplicationLabels,
  /** @internal */ zabLabels,
  /** @internal */ zabLogTerms,
} from "../deprecated/figures/labels.ts";
export {
  /** @internal */ type MapOptions,
  /** @internal */ type MappedOutcome,
  /** @internal */ outcomeMap,
  /** @internal */ quorumIntersection,
} from "../deprecated/figures/plotly/maps.ts";
export {
  /** @internal */ messagesPerCommand,
  /** @internal */ type Workload,
} from "../deprecated/figures/plotly/messages-per-command.ts";
export type { /** @internal */ Explored } from "../deprecated/verify.ts";
export {
  /** @internal */ formatCount as count,
  /** @internal */ escapeXml as escapeHtml,
} from "../../text/index.ts";
