/** The messages of lesson 09's listing, and how they are narrated and drawn. */
import {
  formatData,
  phrasesOfMessages,
  protocolOf,
  type LoggedEvent,
  type MessageTable,
  type Name,
  type PbftAct as Message,
  type PbftReport as Report,
  type PbftSheetLens,
  type PbftVote as Vote,
  type Phrasebook,
  type Picture,
  type Protocol,
} from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { isListed } from "./pbft-runs.ts";

export type { Report, Vote };

export interface ListedPbft {
  readonly state: unknown;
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

/** Its quorum is the least that is safe, whatever the program uses. */
export const listedPbftSheet = (n: number, earlier: readonly LoggedEvent[] = []): PbftSheetLens<Message> => ({
  quorum: Math.floor((n + Math.floor((n - 1) / 3)) / 2) + 1,
  read: (message) => (isListed(message) ? message : undefined),
  earlier,
});

/**
 * The picture has only a sheet, since an attack shows no stage.
 * @param earlier what had happened before the model starts.
 */
export function pbftProtocol(
  Class: ProcessClass,
  n: number,
  earlier: readonly LoggedEvent[] = [],
): Protocol<ListedPbft> {
  const picture: Picture<ListedPbft> = {
    disk: () => ({}),
    memory: () => ({}),
    face: ({ kind }) => ({ word: kind, glyphs: [] }),
    pbftSheet: listedPbftSheet(n, earlier),
  };
  const phrases: Partial<Phrasebook<ListedPbft>> = {
    ...phrasesOfMessages(messages),
    wish: ({ value }) => `to order ${formatData(value)}`,
    decision: ({ value }) => `executes ${formatData(value)}`,
    picture,
  };
  return { ...(protocolOf(Class, n) as unknown as Protocol<ListedPbft>), phrases };
}
