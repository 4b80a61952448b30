/** Turns the verb phrases of a phrasebook, which are in the present tense, into the forms that a sentence about the past needs. */

const irregular: Readonly<Record<string, string>> = {
  be: "been",
  have: "had",
  begin: "begun",
  build: "built",
  choose: "chosen",
  commit: "committed",
  do: "done",
  drop: "dropped",
  find: "found",
  forget: "forgotten",
  get: "got",
  give: "given",
  go: "gone",
  hear: "heard",
  hold: "held",
  keep: "kept",
  lead: "led",
  leave: "left",
  lose: "lost",
  make: "made",
  pay: "paid",
  put: "put",
  read: "read",
  run: "run",
  say: "said",
  see: "seen",
  sell: "sold",
  send: "sent",
  set: "set",
  stop: "stopped",
  take: "taken",
  tell: "told",
  wake: "woken",
  win: "won",
  write: "written",
};

/** `promises` → `promise`, `passes` → `pass`, `replies` → `reply`. */
export function baseForm(verb: string): string {
  const special = new Map([
    ["is", "be"],
    ["has", "have"],
    ["does", "do"],
    ["goes", "go"],
  ]).get(verb);
  return (
    special ??
    verb
      .replace(/ies$/, "y")
      .replace(/(?<=ss|sh|ch|x|zz)es$/, "")
      .replace(/(?<=[^s])s$/, "")
  );
}

/** `decides` → `decided`, `applies` → `applied`, `tells` → `told`. */
export function participle(verb: string): string {
  const base = baseForm(verb);
  if (Object.hasOwn(irregular, base)) return irregular[base]!;
  return base.replace(/(?<![aeiou])y$/, "i").replace(/e$/, "") + "ed";
}

/**
 * Conjugates the verbs of a phrase: its first word, and a verb after “and”. A closing remark after a colon goes into
 * parentheses, so that the sentence can continue.
 */
export const conjugate = (phrase: string, form: (verb: string) => string): string =>
  phrase
    .replace(/^\w+/, form)
    .replace(/(?<=^[^“]* and )[a-z]+s(?= )/, form)
    .replace(/^([^“]*): (.+)$/, "$1 ($2)");
