import { dataKey, sameData, type Random } from "../../protocols/core/index.ts";
import { replyTo, type Asked } from "./calls.ts";
import type { Json } from "./plain-data.ts";
import { callText, show } from "./sentences.ts";
import { Misbehaviour, type Question, type Subject } from "./subject.ts";

/** A subject that records its replies, so that the judge can test whether the solution's functions are pure. */
export interface Recorder extends Subject {
  /** The first question whose arguments the solution modified in place, if it was then allowed to do so. */
  readonly mutation: { readonly question: Question; readonly fault: Misbehaviour } | null;
  /** The number of questions that reached the solution. */
  readonly count: number;
  /** The recorded questions with their replies. */
  readonly asked: readonly Asked[];
  /**
   * Restarts the subject and repeats up to `max` questions in another order.
   *
   * @throws Misbehaviour if an answer differs, which means that the solution has hidden state or uses randomness.
   */
  recheck(random: Random, max: number): void;
}

/**
 * Asks each distinct question once and caches the reply. Inputs come from small domains, so thousands of histories need only
 * hundreds of questions. {@link recheck} tests the assumption that the solution's functions are pure.
 *
 * Arguments are recognised by identity after their first use, so the judge must not modify an object that it has passed.
 */
export class Memo implements Recorder {
  mutation: Recorder["mutation"] = null;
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
    if (typeof arg !== "object" || arg === null) return dataKey(arg);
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

  get count(): number {
    return this.#asked.size;
  }

  /** All questions with their replies, in order. */
  get asked(): readonly Asked[] {
    return [...this.#asked.values()];
  }

  recheck(random: Random, max: number): void {
    this.#subject.restart?.();
    repeat(this.asked, random, max, (question) => this.#lenientReplyTo(question));
  }
}

/**
 * Passes every question on, and records a uniform sample of them (reservoir sampling). A project's states hardly ever repeat, so
 * a {@link Memo} would fill hundreds of megabytes without saving a question.
 */
export class Sampler implements Recorder {
  readonly mutation = null;
  count = 0;
  readonly asked: Asked[] = [];
  readonly #subject: Subject;
  readonly #random: Random;
  readonly #size: number;

  constructor(subject: Subject, random: Random, size: number) {
    this.#subject = subject;
    this.#random = random;
    this.#size = size;
  }

  ask(question: Question): Json {
    this.count++;
    const answer = this.#subject.ask(question);
    // A search takes long, and nothing depends on its answer until a replay has confirmed it.
    if (question.call === "search") return answer;
    const { length } = this.asked;
    const index = length < this.#size ? length : this.#random.integer(0, this.count - 1);
    if (index < this.#size) this.asked[index] = { question, reply: { kind: "answer", answer } };
    return answer;
  }

  recheck(random: Random, max: number): void {
    this.#subject.restart?.();
    repeat(this.asked, random, max, (question) => replyTo(this.#subject, question));
  }
}

/** @throws Misbehaviour if a question that had an answer now gets a different one, or none. */
function repeat(
  asked: readonly Asked[],
  random: Random,
  max: number,
  askAgain: (question: Question) => Asked["reply"],
): void {
  const answered = asked.flatMap(({ question, reply }) =>
    reply.kind === "answer" ? [{ question, answer: reply.answer }] : [],
  );
  for (const { question, answer } of random.shuffle(answered).slice(0, max)) {
    const reply = askAgain(question);
    if (reply.kind === "none") throw reply.fault;
    if (sameData(reply.answer, answer)) continue;
    throw new Misbehaviour(
      "answers differently when asked again",
      `${callText(question.call, question.args)} returned ${show(answer, 160)} at first, and ${show(reply.answer, 160)} when it was repeated. The result must depend on the arguments alone.`,
    );
  }
}
