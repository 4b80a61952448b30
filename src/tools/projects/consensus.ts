import type { AnySpecification, SequentialSpecification } from "../../protocols/properties/index.ts";
import type { ClientCall } from "../../engine/rounds/index.ts";
import { adviceOn } from "./awkward-strings.ts";
import { parseLiteral } from "./literals.ts";
import type { Service } from "./project.ts";
import { isNthValue, nthValue, quote } from "./values.ts";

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

/** The value of a literal proposal, or undefined for any other name. */
function valueIn(name: string): string | undefined {
  const parts = parseLiteral(name);
  return parts?.length === 2 && parts[0] === "propose" ? parts[1] : undefined;
}

export const consensusService: Service = {
  specification: consensus as AnySpecification,
  operations: ["propose"],
  isOperation: (name) => name === "propose" || valueIn(name) !== undefined,
  workload(valueOf = nthValue) {
    let proposals = 0;
    return (name): Proposal => ({ kind: "propose", value: valueIn(name) ?? valueOf(proposals++) });
  },
  describe: (operation) => `proposal of ${quote((operation as Proposal).value)}`,
  explain,
  advise(calls) {
    const awkward = calls
      .map(({ operation }) => (operation as Proposal).value)
      .find((value) => !isNthValue(value));
    return awkward === undefined ? undefined : `Any string may be proposed. ${adviceOn(awkward)}`;
  },
};

function explain(calls: readonly ClientCall[]): string {
  const answered = calls
    .filter((call) => call.returnedAt !== null)
    .sort((a, b) => a.returnedAt - b.returnedAt);
  const [first, last] = [answered[0]!, answered.at(-1)!];
  if (!calls.some(({ operation }) => (operation as Proposal).value === last.result))
    return `Client ${last.client} was told that ${quote(last.result)} is chosen, but nobody proposed that value.`;
  return `Clients were told different values: client ${first.client} was told ${quote(first.result)}, and later client ${last.client} was told ${quote(last.result)}.`;
}
