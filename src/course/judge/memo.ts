import { canonicalText } from "../../engine/check/index.ts";
import { sameData, type Random } from "../../protocols/core/index.ts";
import { replyTo, type Asked } from "./calls.ts";
import type { Json } from "./plain-data.ts";
import { callText, show } from "./sentences.ts";
import { Misbehaviour, type Question, type Subject } from "./subject.ts";

/**
 * Asks each distinct question once and caches the reply. Inputs come from small domains, so thousands of histories need only
 * hundreds of questions. {@link recheck} tests the assumption that the solution's functions are pure.
 *
 * Arguments are recognised by identity after their first use, so the judge must not modify an object that it has passed.
 */
export class Memo implements Subject {
  /** The first question whose arguments the solution modified in place. */
  mutation: { readonly question: Question; readonly fault: Misbehaviour } | null = null;
  readonly #subject: Subject;
  readonly #maxTimeouts: number;
  readonly #asked = new Map<string, Asked>();
  readonly #idsByText = new Map<string, number>();
  readonly #idsByObject = new WeakMap<object, number>();
  /** By function, its last timeout or crash, and how many there were. */
  readonly #stalled = new Map<string, { readonly fault: Misbehaviour; readonly times: number }>();

  constructor(subject: Subject, maxTimeouts: number) {
    this.#subject = subject;
    this.#maxTimeouts = maxTimeouts;
  }

  ask(question: Question): Json {
    let key = question.call;
    for (const arg of question.args) key += `,${this.#keyOf(arg)}`;
    let asked = this.#asked.get(key);
    if (asked === undefined) this.#asked.set(key, (asked = { question, reply: this.#replyTo(question) }));
    if (asked.reply.kind === "none") throw asked.reply.fault;
    return asked.reply.answer;
  }

  /** Equal data has the same short key. The order of fields counts, because a solution can observe it. */
  #keyOf(arg: Json): string {
    if (typeof arg !== "object" || arg === null) return canonicalText(arg);
    let id = this.#idsByObject.get(arg);
    if (id === undefined) {
      const text = JSON.stringify(arg);
      id = this.#idsByText.get(text) ?? this.#idsByText.size;
      this.#idsByText.set(text, id);
      this.#idsByObject.set(arg, id);
    }
    return `#${id}`;
  }

  #replyTo(question: Question): Asked["reply"] {
    const stalled = this.#stalled.get(question.call);
    if (stalled !== undefined && stalled.times >= this.#maxTimeouts) throw stalled.fault;
    const reply = this.#lenientReplyTo(question);
    if (reply.kind === "none" && reply.fault.isCostly)
      this.#stalled.set(question.call, { fault: reply.fault, times: (stalled?.times ?? 0) + 1 });
    return reply;
  }

  /** If the solution modifies its arguments, asks again with a copy that it may modify, so that its other mistakes still show. */
  #lenientReplyTo(question: Question): Asked["reply"] {
    const reply = replyTo(this.#subject, question);
    if (reply.kind === "answer" || reply.fault.kind !== "changes its arguments") return reply;
    this.mutation ??= { question, fault: reply.fault };
    return replyTo(this.#subject, { ...question, mayChange: true });
  }

  /** All questions with their replies, in order. */
  get asked(): readonly Asked[] {
    return [...this.#asked.values()];
  }

  /**
   * Restarts the subject and repeats up to `max` questions in another order.
   *
   * @throws Misbehaviour if an answer differs, which means that the solution has hidden state or uses randomness.
   */
  recheck(random: Random, max: number): void {
    this.#subject.restart?.();
    const answered = this.asked.flatMap(({ question, reply }) =>
      reply.kind === "answer" ? [{ question, answer: reply.answer }] : [],
    );
    for (const { question, answer } of random.shuffle(answered).slice(0, max)) {
      const reply = this.#lenientReplyTo(question);
      if (reply.kind === "none") throw reply.fault;
      if (sameData(reply.answer, answer)) continue;
      throw new Misbehaviour(
        "answers differently when asked again",
        `${callText(question.call, question.args)} returned ${show(answer, 160)} at first, and ${show(reply.answer, 160)} when it was repeated. The result must depend on the arguments alone.`,
      );
    }
  }
}
