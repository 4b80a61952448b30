/** The contract for answers, as a monitor of the requests that one replica receives and the answers that it sends. */
import { itemAt, sameData, type Answer } from "../../../protocols/core/index.ts";
import type { ClientCommand, Execution, Replica } from "../../../protocols/multi-paxos/index.ts";
import { literal } from "../../core/literal.ts";
import type { Trial } from "../../core/trial.ts";

/** An answer that a step may send. */
interface Due {
  readonly answer: Answer;
  readonly isRequired: boolean;
  /** The position of its slot among those that the step executes. */
  readonly order: number;
}

const answerText = ({ client, sequence, result }: Answer): string =>
  `the result ${literal(result)} for sequence ${sequence} of client ${client}`;

export class Clients {
  readonly #trial: Trial;
  /** By client, every sequence number that it has sent here. */
  readonly #asked = new Map<number, readonly number[]>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** A client is waiting for its latest request, unless a late copy of an older one has arrived since. */
  #isWaiting(client: number, sequence: number): boolean {
    const asked = this.#asked.get(client) ?? [];
    return asked.at(-1) === sequence && Math.max(...asked) === sequence;
  }

  afterRequest(
    { client, sequence }: ClientCommand,
    { sessions }: Replica,
    answers: readonly Answer[],
  ): boolean {
    this.#asked.set(client, [...(this.#asked.get(client) ?? []), sequence]);
    const session = itemAt(sessions, client);
    const situation = `Client ${client} sends sequence ${sequence}, and ${session ? `its session is at sequence ${session.sequence}` : "has no session yet"}.`;
    if (session === null || session.sequence !== sequence)
      return this.#check(
        sequence < (session?.sequence ?? -1) ? "outdated" : "answers",
        situation,
        [],
        answers,
      );
    const answer = { client, sequence, result: session.result };
    return this.#check(
      "repeats",
      situation,
      [{ answer, isRequired: this.#isWaiting(client, sequence), order: 0 }],
      answers,
    );
  }

  /** @param executions the correct execution of each slot that this step makes executable. */
  afterSlots(executions: readonly Execution[], { sessions }: Replica, answers: readonly Answer[]): boolean {
    const isLatest = (client: number, sequence: number) => itemAt(sessions, client)?.sequence === sequence;
    const due = executions.flatMap(({ executed }, order) =>
      executed
        .filter(({ client, sequence }) => this.#asked.get(client)?.includes(sequence))
        .map(({ client, sequence, result }) => ({
          answer: { client, sequence, result },
          isRequired: this.#isWaiting(client, sequence) && isLatest(client, sequence),
          order,
        })),
    );
    const hasMovedOn = ({ client }: Answer): boolean =>
      Math.max(...(this.#asked.get(client) ?? [Infinity])) < (itemAt(sessions, client)?.sequence ?? -1);
    const isOutdated = answers.some(
      (one) => hasMovedOn(one) && !due.some(({ answer }) => sameData(answer, one)),
    );
    const executed = executions
      .flatMap((one) => one.executed)
      .map((one) => `sequence ${one.sequence} of client ${one.client}`);
    const requests = [...this.#asked].map(
      ([client, asked]) => `sequence ${asked.join(" then ")} from client ${client}`,
    );
    const brief = (texts: readonly string[], none: string): string =>
      texts.length > 6
        ? `${texts.slice(0, 5).join(", ")} and ${texts.length - 5} more`
        : texts.join(", ") || none;
    const situation = `This replica has received ${brief(requests, "no requests")}. The last call executes ${brief(executed, "no command")}.`;
    return this.#check(isOutdated ? "outdated" : "answers", situation, due, answers);
  }

  #check(rule: string, situation: string, due: readonly Due[], answers: readonly Answer[]): boolean {
    const sent = answers.map((one) => due.find(({ answer }) => sameData(answer, one)));
    const extra = sent.findIndex((one, nth) => one === undefined || sent.indexOf(one) < nth);
    const missing = due.find((one) => one.isRequired && !sent.includes(one));
    const early = sent.findIndex((one, nth) => (one?.order ?? 0) > (sent[nth + 1]?.order ?? Infinity));
    if (extra === -1 && missing === undefined && early === -1) {
      // A step without answers does not show that the replica can answer, so it tests only the rule that demands silence.
      if (rule === "outdated" || answers.length > 0) this.#trial.covers(rule);
      return true;
    }
    return this.#trial.check(rule, false, () => {
      const listed = (isRequired: boolean) =>
        due.filter((one) => one.isRequired === isRequired).map(({ answer }) => answer);
      const problem =
        extra !== -1
          ? `It sends ${answerText(answers[extra]!)}${sent[extra] ? " twice" : ", which is not due"}.`
          : missing
            ? `It does not send ${answerText(missing.answer)}.`
            : `It answers client ${answers[early]!.client} before client ${answers[early + 1]!.client}, whose command is in an earlier slot.`;
      const optional = listed(false).length === 0 ? "" : `, and optionally ${literal(listed(false))}`;
      return {
        sentence: `${situation} ${problem}`,
        expected: `answers: ${literal(listed(true))}${optional}${due.length > 1 ? ", in any order within one slot" : ""}`,
      };
    });
  }
}
