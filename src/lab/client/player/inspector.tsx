/** The panels for debugging a run: what the current step received, did and printed, and each node's timers, state and disk. */
import { useMemo, useState } from "preact/hooks";
import {
  applyChanges,
  childrenOf,
  type Debug,
  expandTrees,
  formatTree,
  isSameTree,
  type Move,
  type Tree,
} from "../../../figures/index.ts";
import { cardAt } from "../../../figures/stage/index.ts";
import { formatDuration } from "../../../protocols/core/index.ts";
import { formatCount } from "../../../text/index.ts";
import type { Position } from "./position.ts";

type Props = Position & { readonly debug: Debug };

/** Jumps to the failing step and its cause, to the sender of a message, and between the steps that printed something. */
export function Jumps({ moves, step, debug, go }: Props) {
  const printing = useMemo(
    () => moves.flatMap(({ details }, at) => (details?.printed ? [at + 1] : [])),
    [moves],
  );
  const sentIn = moves[step - 1]?.sentIn;
  const jump = (label: string, to: number | undefined) => (
    <button type="button" aria-disabled={to === undefined || to === step} onClick={() => go(to ?? step)}>
      {label}
    </button>
  );
  return (
    <p class="choices after">
      {debug.cause && jump("Go to the marked step", debug.cause.step)}
      {jump(`Go to the ${debug.landmark ?? "failing step"}`, debug.failingStep)}
      {jump("Go to the step that sent this", sentIn === undefined ? undefined : sentIn + 1)}
      {printing.length > 0 &&
        jump(
          "Previous output",
          printing.findLast((at) => at < step),
        )}
      {printing.length > 0 &&
        jump(
          "Next output",
          printing.find((at) => at > step),
        )}
    </p>
  );
}

/** A node's data after a step. `step` is 0 before its first one. */
interface Snapshot {
  readonly step: number;
  readonly state: Tree;
  readonly disk: Tree;
  readonly timers: string;
}

/** A node's data after each step that changed it. Successive snapshots share their unchanged subtrees. */
function historyOf(lane: number, moves: readonly Move[], trees: readonly Tree[]): readonly Snapshot[] {
  const history: Snapshot[] = [{ step: 0, state: "null", disk: "null", timers: "none" }];
  for (const [at, { lane: acting, details }] of moves.entries()) {
    if (acting !== lane || !details || !(details.state ?? details.disk ?? details.timers)) continue;
    const { state, disk, timers } = history.at(-1)!;
    history.push({
      step: at + 1,
      state: applyChanges(state, details.state ?? [], trees),
      disk: applyChanges(disk, details.disk ?? [], trees),
      timers: details.timers === undefined ? timers : details.timers.join(", ") || "none",
    });
  }
  return history;
}

export function Inspector({ playback, moves, step, debug }: Props) {
  const trees = useMemo(() => expandTrees(debug.trees), [debug]);
  const histories = useMemo(
    () => debug.inspected.map((lane) => historyOf(lane, moves, trees)),
    [moves, trees],
  );
  const move = moves[step - 1];
  return (
    <div class="inspector">
      {debug.cause?.step === step && <p class="evidence">{debug.cause.text}</p>}
      {move?.details?.printed && (
        <div class="printed" role="group" aria-label="Console">
          <pre>{move.details.printed.join("\n")}</pre>
        </div>
      )}
      {debug.inspected.map((lane, index) => {
        const history = histories[index]!;
        const at = history.findLastIndex((snapshot) => snapshot.step <= step);
        const now = history[at]!;
        const before = (now.step === step && history[at - 1]) || now;
        const { isUp, role } = cardAt(playback, moves, lane, step);
        const classes = ["card", lane === move?.lane && "acting", !isUp && "down"].filter(Boolean).join(" ");
        return (
          <section key={lane} class={classes} aria-label={playback.lanes[lane]}>
            <p class="name">
              {playback.lanes[lane]} <span>{role}</span>
            </p>
            <ul class="tree">
              <TreeView name="timers" tree={now.timers} before={before.timers} opens={0} />
              <TreeView
                name={isUp ? "state" : "state (lost in the crash)"}
                tree={now.state}
                before={before.state}
                opens={1}
              />
              <TreeView name="disk" tree={now.disk} before={before.disk} opens={1} />
            </ul>
          </section>
        );
      })}
      <StepDetails move={move} lanes={playback.lanes} trees={trees} />
    </div>
  );
}

interface DetailsProps {
  readonly move: Move | undefined;
  readonly lanes: readonly string[];
  readonly trees: readonly Tree[];
}

function StepDetails({ move, lanes, trees }: DetailsProps) {
  if (move?.details === undefined) return <section class="details" />;
  const { at, input, effects = [] } = move.details;
  // A loss is drawn on the sender's lane, but is not a step of that node.
  const owner = move.lane === null || move.kind === "loss" ? "" : ` of ${lanes[move.lane]}`;
  const item = (name: string, index: number | undefined, key?: number) =>
    index === undefined ? (
      <li key={key} class="leaf">
        {name}
      </li>
    ) : (
      <TreeView key={key} name={name} tree={trees[index]!} before={trees[index]} opens={0} />
    );
  return (
    <section class="details" aria-label="This step">
      <div>
        <p class="name">
          Input{owner} <span>at {formatDuration(at)}</span>
        </p>
        <ul class="tree">
          {item(input === undefined || move.kind === "request" ? move.kind : "message", input)}
        </ul>
      </div>
      <div>
        <p class="name">Effects{owner}</p>
        <ul class="tree">
          {effects.length === 0
            ? item("none", undefined)
            : effects.map(([name, index], key) => item(name, index, key))}
        </ul>
      </div>
    </section>
  );
}

interface TreeProps {
  readonly name: string;
  readonly tree: Tree;
  /** The same subtree before the current step; undefined if the step added it. */
  readonly before: Tree | undefined;
  /** How many levels start out expanded. */
  readonly opens: number;
}

/** The length at which the one-line preview of a collapsed subtree ends. */
const previewLength = 48;

/** An item of a tree. Its children are rendered only while it is expanded, so that a large state stays cheap. */
function TreeView({ name, tree, before, opens }: TreeProps) {
  const [isOpen, setIsOpen] = useState(opens > 0);
  const isChanged = !isSameTree(tree, before);
  const key = <span class="key">{name}: </span>;
  const change = isChanged && (
    <span class="change">
      {" "}
      {before === undefined
        ? "new"
        : typeof before === "string"
          ? `was ${formatTree(before, previewLength)}`
          : "changed"}
    </span>
  );
  if (typeof tree === "string" || tree.children.length === 0)
    return (
      <li class={isChanged ? "leaf changed" : "leaf"}>
        {key}
        {formatTree(tree)}
        {change}
      </li>
    );
  const size = formatCount(tree.children.length, tree.type === "Object" ? "field" : "item");
  return (
    <li>
      <button
        type="button"
        class={isChanged && !isOpen ? "changed" : ""}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        {key}
        {(isOpen || tree.type !== "Object") && <span class="soft">{size} </span>}
        {!isOpen && formatTree(tree, previewLength)}
        {change}
      </button>
      {isOpen && <Children tree={tree} before={before} opens={opens - 1} />}
    </li>
  );
}

function Children({ tree, before, opens }: Omit<TreeProps, "name">) {
  const [children, old] = [childrenOf(tree), childrenOf(before)];
  return (
    <ul>
      {[...children].map(([name, child]) => (
        <TreeView key={name} name={name} tree={child} before={old.get(name)} opens={opens} />
      ))}
      {[...old]
        .filter(([name]) => !children.has(name))
        .map(([name, child]) => (
          <li key={name} class="leaf changed">
            <del>
              {name}: {formatTree(child, previewLength)}
            </del>
            <span class="change"> removed</span>
          </li>
        ))}
    </ul>
  );
}
