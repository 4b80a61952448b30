import type { AcceptorRole } from "../../../protocols/single-decree/index.ts";
import type { Port } from "../../core/port.ts";
import { acceptorCalls, type AcceptorCalls } from "../acceptor/port.ts";

export interface DurableModule {
  readonly durableAcceptor: () => AcceptorRole<string>;
}

export const port: Port<DurableModule, AcceptorCalls> = {
  file: "durable-acceptor.ts",
  exports: ["durableAcceptor"],
  calls: acceptorCalls(({ durableAcceptor }) => durableAcceptor()),
  provides: {},
  state: "`state`",
};
