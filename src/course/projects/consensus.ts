import type { AnySpecification, SequentialSpecification } from "../../protocols/properties/index.ts";
import type { ClientCall } from "../../engine/rounds/index.ts";
import type { Service } from "./project.ts";
import { nthValue, quote } from "./values.ts";

export interface Proposal {
  readonly kind: "propose";
  readonly value: string;
}

/** The first proposal wins. A history of this object is linearizable exactly if it satisfies agreement and validity. */
const consensus: SequentialSpecification<string | null, Proposal, string> = {
  name: "consensus",
  initial: () => null,
  outcomes: (chosen, { value }) => [{ state: chosen ?? value, result: chosen ?? value }],
  isReadOnly: ({ value }, observed) => observed !== null && observed.result !== value,
};

/** The empty string is falsy, every object inherits a `constructor`, and "01" looks like a number. */
const awkward = new Map(["", "constructor", "01"].map((value) => [`proposal of ${quote(value)}`, value]));

export const consensusService: Service = {
  specification: consensus as AnySpecification,
  operations: ["propose"],
  awkwardOperations: [...awkward.keys()],
  workload(valueOf = nthValue) {
    let proposals = 0;
    return (name): Proposal => ({ kind: "propose", value: awkward.get(name) ?? valueOf(proposals++) });
  },
  describe: (operation) => `proposal of ${quote((operation as Proposal).value)}`,
  explain,
};

function explain(calls: readonly ClientCall[]): string {
  const answered = calls
    .filter((call) => call.returnedAt !== null)
    .sort((a, b) => a.returnedAt - b.returnedAt);
  const [first, last] = [answered[0]!, answered.at(-1)!];
  if (!calls.some(({ operation }) => (operation as Proposal).value === last.result))
    return `Client ${last.client} was told that ${quote(last.result)} is chosen, but nobody proposed that value.`;
  return `Two different values were chosen: client ${first.client} was told ${quote(first.result)}, and later client ${last.client} was told ${quote(last.result)}.`;
}
