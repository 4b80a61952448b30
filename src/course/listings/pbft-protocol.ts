/** The messages of lesson 09's listing, and how they are narrated and drawn. */
import {
  formatData,
  phrasesOfMessages,
  protocolOf,
  type Face,
  type Glyph,
  type Glyphs,
  type MessageTable,
  type Name,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
} from "../../protocols/core/index.ts";
import { tallyOf } from "../../protocols/properties/index.ts";
import { formatList } from "../../text/index.ts";
import type { ProcessClass } from "./class-source.ts";

export interface Vote {
  readonly view: number;
  readonly value: string;
}

/** A signed view-change message. */
export interface Report {
  readonly view: number;
  readonly signer: NodeId;
  readonly certificate: Vote | null;
}

type Message =
  | ({ readonly kind: "prePrepare"; readonly reports: readonly Report[] } & Vote)
  | ({ readonly kind: "prepare" } & Vote)
  | ({ readonly kind: "commit" } & Vote)
  | ({ readonly kind: "viewChange" } & Report);

export interface ListedPbft {
  readonly state: {
    readonly view: number;
    readonly supported: Vote | null;
    readonly certificate: Vote | null;
    readonly prepares: readonly NodeId[];
    readonly commits: readonly NodeId[];
  };
  readonly message: Message;
  readonly request: { readonly kind: "request"; readonly value: string };
  readonly persisted: never;
  readonly timer: "timeout";
  readonly decision: Vote;
}

const describe = ({ view, value }: Vote): string => `${formatData(value)} in view ${view}`;

const describeCertificate = ({ certificate }: Report): string =>
  certificate === null ? "no certificate" : `a certificate for ${describe(certificate)}`;

function describeReports(reports: readonly Report[], view: number, name: Name): string {
  const each = reports.map(
    (report) =>
      `${name(report.signer)}${report.view === view ? "" : ` for view ${report.view}`} (${describeCertificate(report)})`,
  );
  return each.length === 0 ? "" : `, enclosing reports from ${formatList(each)}`;
}

const messages: MessageTable<Message> = {
  prePrepare: {
    noun: (message, name) =>
      `the pre-prepare for ${describe(message)}${describeReports(message.reports, message.view, name)}`,
    verb: (message) => `sends a pre-prepare for ${describe(message)}`,
  },
  prepare: {
    noun: (vote) => `a prepare for ${describe(vote)}`,
    verb: (vote) => `sends a prepare for ${describe(vote)}`,
  },
  commit: {
    noun: (vote) => `a commit for ${describe(vote)}`,
    verb: (vote) => `sends a commit for ${describe(vote)}`,
  },
  viewChange: {
    noun: (report) => `a view-change for view ${report.view} (${describeCertificate(report)})`,
    verb: (report) => `asks for view ${report.view} (${describeCertificate(report)})`,
  },
};

const token = (vote: Vote | null): Glyph =>
  vote === null ? { token: null } : { token: vote.value, at: `${vote.view}` };

function face(message: Message): Face {
  const word = message.kind.replace(/[A-Z]/, (capital) => `-${capital.toLowerCase()}`);
  const view = { badge: `${message.view}` };
  if (message.kind !== "viewChange") return { word, glyphs: [view, { token: message.value }] };
  return { word, glyphs: message.certificate === null ? [view] : [view, token(message.certificate)] };
}

function memory(state: ListedPbft["state"], quorum: number, name: Name): Glyphs {
  const { view, supported, certificate, prepares, commits } = state;
  const isPreparing = supported !== null && supported.view !== certificate?.view;
  return {
    view: { badge: `${view}` },
    ...(certificate && { certificate: token(certificate) }),
    ...(isPreparing
      ? { prepares: tallyOf(prepares, name, quorum, supported.value) }
      : certificate && { commits: tallyOf(commits, name, quorum, certificate.value) }),
  };
}

export function pbftProtocol(Class: ProcessClass, n: number): Protocol<ListedPbft> {
  const picture: Picture<ListedPbft> = {
    disk: () => ({}),
    memory: (state, _, name) => memory(state, n - Math.floor((n - 1) / 3), name),
    role: ({ view }, self) => (view % n === self ? "primary" : "backup"),
    isLeader: ({ view }, self) => view % n === self,
    face,
    kinds: Object.keys(messages),
  };
  const phrases: Partial<Phrasebook<ListedPbft>> = {
    ...phrasesOfMessages(messages),
    wish: ({ value }) => `to order ${formatData(value)}`,
    decision: ({ value }) => `executes ${formatData(value)}`,
    picture,
  };
  return { ...(protocolOf(Class, n) as unknown as Protocol<ListedPbft>), phrases };
}
