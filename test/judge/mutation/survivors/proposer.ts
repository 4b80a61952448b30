const restored = "A nack can only follow a ballot, which sets `highest` in memory and on disk.";
const noTask = "Without a task, every handler ignores the phase.";
const idle = "Without a task, the phase is idle.";
const accepting = "In phase 2 only the ballot is read, and that the phase is neither idle nor preparing.";
const truthy = "A proposal is never falsy.";
const oneValue = "Reports of the same ballot have the same value.";
const cancels = "Without a task the timer is not running, so cancelling it changes nothing.";

export const equivalent = {
  'proposerRole: { highest: null, task: null, phase: { kind: "idle" } } → ({ task: null, phase: { kind: "idle" } })':
    restored,
  'proposerRole: { kind: "idle" } → ({})': noTask,
  'proposerRole: { kind: "idle" } → ({ })': noTask,
  'proposerRole: "idle" → ""': noTask,
  'onLearned: { ...state, task: null, phase: { kind: "idle" } } → ({ ...state, task: null })': noTask,
  'onLearned: { kind: "idle" } → ({})': noTask,
  'onLearned: { kind: "idle" } → ({ })': noTask,
  'onLearned: "idle" → ""': noTask,
  'onPromise: phase.kind !== "preparing" || task === null → phase.kind !== "preparing"': idle,
  "onPromise: task === null → false": idle,
  'onNack: task === null || phase.kind === "idle" → phase.kind === "idle"': idle,
  "onNack: task === null → false": idle,
  'onPromise: { kind: "accepting", ballot, value } → ({ ballot, value })': accepting,
  'onPromise: { kind: "accepting", ballot, value } → ({ kind: "accepting", ballot })': accepting,
  'onPromise: "accepting" → ""': accepting,
  "higher: a ?? b → ((a) || (b))": truthy,
  "higher: compareBallots(b.ballot, a.ballot) > 0 → compareBallots(b.ballot, a.ballot) >= 0": oneValue,
  "higher: 0 → (-1)": oneValue,
};

export const allowed = {
  "onLearned: state.task === null → false": cancels,
};
