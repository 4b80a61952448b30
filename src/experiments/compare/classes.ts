/** A learner's class as an entrant. The handler that takes its requests tells which of the lessons' protocols it follows. */
import {
  commandInWords,
  fastRoundSheet,
  listedLogSheet,
  listedPbftSheet,
} from "../../course/listings/index.ts";
import { isBallot, kindOf, formatValue } from "../../figures/index.ts";
import { pbftFigure, readPbft } from "../../figures/sheet/index.ts";
import {
  withLiveInstances,
  milliseconds,
  protocolOf,
  type Ballot,
  type NodeId,
  type PbftSheetLens,
  type Picture,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { withEarlySends } from "./early-sends.ts";
import { oneDecision, type Entrant } from "./entrant.ts";
import type { Conditions } from "./options.ts";

type V = ProtocolTypes;

/** A class that extends `Process`, and takes requests in `onPropose`, `onCommand`, `onFastProposal` or `onRequest`. */
export type ProtocolClass = new (around: never) => object;

/** @param hasTimeout whether the caller has set the timeout. Otherwise the class keeps its own. */
export function classEntrant(Given: ProtocolClass, conditions: Conditions, hasTimeout: boolean): Entrant {
  const { name } = Given;
  const { nodes: n } = conditions;
  const pure = protocolOf(hasTimeout ? withTimeout(Given, conditions) : Given, n) as unknown as Protocol<V>;
  const running = (picture?: Partial<Picture<V>>): Protocol<V> => {
    const live = withLiveInstances({
      ...pure,
      ...(picture && { phrases: { picture: picture as Picture<V> } }),
    });
    return conditions.disk > 0 ? withEarlySends(live) : live;
  };
  const has = (handler: string): boolean => handler in Given.prototype;
  if (has("onCommand"))
    return logEntrant(running({ logSheet: listedLogSheet(n) }), n, has("onStart"), has("onTimeout"));
  const single = (kind: string) => ({
    ...oneDecision,
    protocol: running(),
    replicas: n,
    requestFor: ({ command }: { readonly command: unknown }) => ({ kind, value: command }),
    notes: [],
  });
  if (has("onFastProposal"))
    return {
      ...single("fastProposal"),
      protocol: running({ sheet: fastRoundSheet(n) }),
      // The coordinator follows the acceptors, and is the only learner.
      replicas: n + 1,
      coordinator: n,
      asks: "all",
      requestFor: ({ command }, node) => (node === n ? null : { kind: "fastProposal", value: command }),
      secondRequest: (value) => ({ kind: "propose", value }),
    };
  if (has("onPropose")) return { ...single("propose"), asks: "own replica", isAskedOnce: true };
  if (has("onRequest"))
    return {
      ...single("request"),
      asks: "all",
      coordinator: 0,
      witnesses: Math.floor((n - 1) / 3) + 1,
      sheetOf({ names, events }, title, liars) {
        const { sheet } = readPbft({ names, events, liars }, listedPbftSheet(n) as PbftSheetLens<unknown>);
        return pbftFigure(
          [{ title, sheet }],
          sheet.columns.flatMap(({ proposed }) => proposed),
        );
      },
    };
  throw new TypeError(
    `${name} takes no requests. Give it onPropose({ value }) to decide one value, or onCommand({ value }) to keep a log.`,
  );
}

function withTimeout(Given: ProtocolClass, { nodes, timeout }: Conditions): ProtocolClass {
  const own = (protocolOf(Given, nodes).initial(0) as { readonly timeout?: unknown }).timeout;
  // A smaller number would be one of milliseconds, and the class would take the new value for a thousand times too long.
  if (typeof own !== "number" || own < milliseconds(1))
    throw new TypeError(
      `The option timeout would change nothing in ${Given.name}. Give the class a field \`timeout = milliseconds(200)\`, and use it as in setTimer("retry", { min: this.timeout, max: 2 * this.timeout }).`,
    );
  const Timed = class extends Given {
    timeout = milliseconds(timeout);
  };
  return Object.defineProperty(Timed, "name", { value: Given.name });
}

function logEntrant(
  protocol: Protocol<V>,
  replicas: number,
  hasStart: boolean,
  hasTimeout: boolean,
): Entrant {
  const { name } = protocol;
  const needsElection = !hasStart && hasTimeout;
  function entryIn(decision: unknown): { readonly slot: number; readonly value: unknown } {
    if (isRecord(decision) && Number.isInteger(decision["slot"])) return decision as never;
    throw new TypeError(
      `${name} keeps a log, so it must decide { slot, value } for each entry; got ${formatValue(decision)}.`,
    );
  }
  return {
    protocol,
    replicas,
    isLog: true,
    asks: "leader",
    commandOf: (client) => ({ client, sequence: 0, amount: 10 * (client + 1) }),
    requestFor: ({ command }) => ({ kind: "command", value: command }),
    answerIn(decision) {
      const { slot, value } = entryIn(decision);
      return isRecord(value) && typeof value["client"] === "number"
        ? { client: value["client"], result: slot }
        : null;
    },
    logEventIn(decision) {
      const { slot, value } = entryIn(decision);
      const entry = { value, executed: [{ command: commandInWords(value) }] };
      return { kind: "applied", slot, entry, executed: [] };
    },
    leads: (message, from) =>
      ["accept", "heartbeat"].includes(kindOf(message)) ? ballotIn(message, from) : null,
    isHeartbeat: (message) => kindOf(message) === "heartbeat",
    ...(needsElection && { election: { kind: "timeout" } }),
    notes: needsElection
      ? [`${name} has no onStart to set a timer, so node 0 is made its leader, and is never replaced.`]
      : [],
  };
}

function ballotIn(message: unknown, node: NodeId): Ballot | null {
  const { ballot } = message as { readonly ballot?: unknown };
  return typeof ballot === "number"
    ? { round: ballot, node }
    : isBallot(ballot)
      ? { round: ballot.round, node }
      : null;
}
