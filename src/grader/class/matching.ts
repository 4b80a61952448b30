/**
 * Matches a name or identifier against a roster. This is the only module that decides whether two names mean the same
 * student.
 *
 * `Directory.match` tries a group name, then identifiers (email, platform number, login), then the name, and finally
 * the suffix of a repository name. For example, `Wei Li_4711` matches the Wei Li whose number is 4711, even if the
 * roster has two of them; plain `Wei Li` is ambiguous.
 *
 * Invariant: a match never guesses silently. If it finds no member, or the evidence conflicts, it has a `doubt`.
 */
import { platformOf, type Platform } from "../intake/naming.ts";
import { nameOf, type Member } from "./roster.ts";
import { normalizedName } from "./names.ts";
import type { Grade } from "./schema.ts";

/** What a submission, a spreadsheet row or a course file says about a student. */
export interface Identity {
  /** The name without any number or email address. It is empty if the text contained only those. */
  readonly name: string;
  /** The text from which the name was read, which may also be an account or a repository. */
  readonly written: string;
  readonly email: string | undefined;
  readonly number: string | undefined;
  /**
   * The platform that assigned the number. Moodle assigns new numbers for each assignment, and separate ones for
   * groups.
   */
  readonly platform: Platform | null;
}

export interface Match {
  /** One student or the members of a group. Empty if the student could not be identified. */
  readonly members: readonly Member[];
  readonly basis: "decision" | "identifier" | "name" | "group" | "unknown" | "ambiguous" | "contradiction";
  /** The possible students, if the match is uncertain. */
  readonly candidates: readonly Member[];
  /** Why the instructor must review the match. A match can have both members and a doubt. */
  readonly doubt?: string;
  /** For a repository such as `homework-1-asha`, the part before the account or group name: `homework-1-`. */
  readonly prefix?: string;
}

/** Reads names such as `Asha Rao_4711`, `raoasha_4711` and `Asha Rao asha@uni.example`. */
export function identityOf(student: string, platform: Platform | null = null, email?: string): Identity {
  const written = student.replace(/ \(\d+\)$/, "");
  const [, rest = written, address] = /^(.*?)\s*<?([^\s@<]+@[^\s>]+)>?$/.exec(written) ?? [];
  const [, name = rest, number] =
    /^(.+?)(?:_late)?_(\d+)(?:_\d+)*$/i.exec(rest) ?? /^()(\d+)$/.exec(rest) ?? [];
  return { name, written, email: (email ?? address)?.toLowerCase(), number, platform };
}

/** The identity of a student in a report. */
export function identityIn(student: string, grades: readonly Grade[]): Identity {
  const download = grades.find((grade) => grade.download !== undefined)?.download ?? "";
  return identityOf(student, platformOf(download), grades.find(({ email }) => email !== undefined)?.email);
}

/** The identity in a spreadsheet row, for looking that row up in another spreadsheet. */
export const identityOfRow = (row: Member): Identity => ({
  name: row.student === row.number ? "" : nameOf(row),
  written: row.account ?? row.student,
  email: row.email,
  number: row.isOfMoodle ? undefined : (row.number ?? undefined),
  platform: null,
});

/** Drops a Moodle number, which in a list that spans several assignments could belong to somebody else. */
export const withoutMoodleNumber = (identity: Identity): Identity =>
  identity.platform === "moodle" ? { ...identity, written: identity.name, number: undefined } : identity;

/**
 * Matches a student in a report that joins several assignments. Joining may have replaced the student's name with the one on
 * the roster. Otherwise, a Moodle number in the name is ignored, because it is valid for only one assignment.
 */
export function matchJoined(identity: Identity, roster: Directory): Match {
  const match = roster.match(identity);
  return match.members[0]?.student === identity.written ? match : roster.match(withoutMoodleNumber(identity));
}

export const unmatched = (
  basis: "unknown" | "ambiguous" | "contradiction",
  candidates: readonly Member[],
  doubt: string,
): Match => ({ members: [], basis, candidates, doubt });

const matched = (members: readonly Member[], basis: Match["basis"]): Match => ({
  members,
  basis,
  candidates: [],
});

type Lookup = (key: string | undefined) => readonly Member[];

/** A roster or a platform's table, indexed by everything that can identify a student. */
export class Directory {
  readonly members: readonly Member[];
  readonly #title: string;
  readonly #by: Readonly<
    Record<"email" | "number" | "login" | "fullName" | "name" | "turnedName" | "group", Lookup>
  >;

  /** @param title how messages refer to this list. */
  constructor(members: readonly Member[], title = "the roster") {
    const index = (keysOf: (member: Member) => readonly (string | null | undefined)[]): Lookup => {
      const entries = members.flatMap((member) =>
        [...new Set(keysOf(member))].map((key) => ({ key, member })),
      );
      const byKey = Map.groupBy(entries, ({ key }) => key);
      return (key) => (key ? (byKey.get(key) ?? []).map(({ member }) => member) : []);
    };
    this.members = members;
    this.#title = title;
    this.#by = {
      email: index(({ logins }) => logins.filter((login) => login.includes("@"))),
      number: index(({ number }) => [number]),
      // Messages refer to students who share a name by name and identifier, and the instructor may copy that form.
      login: index((member) => [...member.logins, longLabel(member)?.toLowerCase()]),
      fullName: index((member) => [normalizedName(nameOf(member))]),
      name: index(({ names }) => names),
      turnedName: index(({ turned }) => turned),
      group: index(({ group = "" }) => [normalizedName(group)]),
    };
  }

  /** An identifier takes precedence over a name. */
  match(identity: Identity): Match {
    const named = this.#named(identity);
    const group = named.length === 0 ? this.#by.group(normalizedName(identity.name)) : [];
    if (group.length > 0 && identity.email === undefined) return this.#asGroup(identity, group);
    const [member, ...others] = this.#identified(identity, named);
    if (member === undefined)
      return named.length > 0 ? this.#byName(identity, named) : this.#byEnding(identity);
    if (others.length === 0) return this.#confirmed(identity, member, named);
    return this.#ambiguous([member, ...others]);
  }

  /** The member's name for messages. Namesakes are distinguished by an identifier. */
  label = (member: Member): string => {
    const name = nameOf(member);
    const isShared = this.#by
      .fullName(normalizedName(name))
      .some((other) => other !== member && nameOf(other) === name);
    return (isShared && longLabel(member)) || name;
  };

  labels = (members: readonly Member[]): string => members.map(this.label).join("; ");

  #named({ name, written, platform }: Identity): readonly Member[] {
    const key = normalizedName(name);
    const tiers = [this.#by.fullName(key), this.#by.name(key), this.#by.turnedName(key)];
    // Canvas puts the last name first, so `liwei` may be Li Wei or Wei Li.
    const found =
      platform === "canvas" ? [...new Set(tiers.flat())] : tiers.find((members) => members.length > 0);
    return found?.length ? found : this.#by.name(normalizedName(written));
  }

  #identified(identity: Identity, named: readonly Member[]): readonly Member[] {
    const { email, number, written, platform } = identity;
    // A table that the instructor made may hold Moodle's numbers without saying so. If the numbering is uncertain, a number
    // counts only if the name matches too, or if one side has no name.
    const numbered = this.#by
      .number(number)
      .filter(
        (member) =>
          hasSameNumbering(identity, member) ||
          named.includes(member) ||
          member.student === member.number ||
          identity.name === "",
      );
    const login = platform === null ? this.#by.login(written.toLowerCase()) : [];
    const found = [this.#by.email(email), numbered, login];
    return found.find((members) => members.length > 0) ?? [];
  }

  /** Checks the name against the member whom an identifier points to. */
  #confirmed(identity: Identity, member: Member, named: readonly Member[]): Match {
    const confirmed = matched([member], "identifier");
    const isSimilar = sharesWord(identity.name, member);
    if (named.includes(member) || (named.length === 0 && isSimilar)) return confirmed;
    const isByEmail = this.#by.email(identity.email).includes(member);
    if (named.length === 0 && isByEmail) return confirmed;
    const identifier = isByEmail ? identity.email : (identity.number ?? identity.written);
    const owner = `In ${this.#title}, ${identifier} is ${this.label(member)}`;
    const candidates = [member, ...named];
    const doubt =
      named.length > 0
        ? `${owner}, but the name is that of ${this.labels(named)}.`
        : `${owner}, whose name is different. A group needs a column "Group" in a table.`;
    // Moodle numbers groups separately from students, so a matching number with a different name may be a coincidence.
    const isForeign = member.isOfMoodle === true && !isByEmail;
    return isForeign || (named.length > 0 && !isSimilar)
      ? unmatched("contradiction", candidates, doubt)
      : { ...confirmed, candidates, doubt };
  }

  #byName(identity: Identity, named: readonly Member[]): Match {
    const possible = named.filter((member) => conflictOf(identity, member) === null);
    if (possible.length === 1) return matched(possible, "name");
    if (possible.length > 1) return this.#ambiguous(possible);
    const conflicts = named.map((member) => `${this.label(member)} ${conflictOf(identity, member)}`);
    return unmatched("contradiction", named, `In ${this.#title}, ${conflicts.join("; ")}.`);
  }

  /** Matches a repository by the end of its name, which is an account or a group, as in `homework-1-asha`. */
  #byEnding({ written }: Identity): Match {
    for (const { index } of written.matchAll(/-(?=.*\p{L})/gu)) {
      const [prefix, suffix] = [written.slice(0, index + 1), written.slice(index + 1).toLowerCase()];
      const members = this.#by.login(suffix);
      if (members.length > 1) return this.#ambiguous(members);
      if (members.length === 1) return { ...matched(members, "identifier"), prefix };
      // Ignore very short suffixes, which could match a tutorial group with a name such as "A" by accident.
      const group = suffix.length > 2 ? this.#by.group(normalizedName(suffix)) : [];
      if (group.length > 0) return { ...matched(group, "group"), prefix };
    }
    return unmatched("unknown", [], `Nobody in ${this.#title} has this name.`);
  }

  /** Matches a group. Canvas names a group's file after the group and adds one member's number, so that number is checked. */
  #asGroup(identity: Identity, group: readonly Member[]): Match {
    if (identity.platform !== "canvas" || group.some((member) => conflictOf(identity, member) === null))
      return matched(group, "group");
    const doubt = `In ${this.#title}, no member of this group has the ID ${identity.number}: ${this.labels(group)}.`;
    return unmatched("contradiction", group, doubt);
  }

  #ambiguous = (candidates: readonly Member[]): Match =>
    unmatched(
      "ambiguous",
      candidates,
      `It matches several students in ${this.#title}: ${this.labels(candidates)}.`,
    );
}

function longLabel(member: Member): string | undefined {
  const identifier = member.email ?? member.account ?? member.number;
  return identifier === null ? undefined : `${nameOf(member)} ${identifier}`;
}

/** Whether the two numbers come from the same source, so that they can be compared. */
export function hasSameNumbering({ number, platform }: Identity, member: Member): boolean {
  if (number === undefined || member.number === null) return false;
  if (platform === null) return number.length === member.number.length;
  return (platform === "moodle") === (member.isOfMoodle === true);
}

/** Describes how the identity's email address or number contradicts a member whose name matches. Null if neither does. */
function conflictOf(identity: Identity, member: Member): string | null {
  const { email, number } = identity;
  if (email !== undefined && member.email !== undefined && !member.logins.includes(email))
    return `has the address ${member.email}, not ${email}`;
  if (hasSameNumbering(identity, member) && number !== member.number)
    return `has the ID ${member.number}, not ${number}`;
  return null;
}

/**
 * Whether a name could be another spelling of the member's name, or their name before marriage. An empty name always
 * could.
 */
function sharesWord(name: string, { words }: Member): boolean {
  const whole = normalizedName(name);
  const isPart = (word: string): boolean =>
    word.length > 2 ? whole.includes(word) : whole.startsWith(word) || whole.endsWith(word);
  return whole === "" || whole === "participant" || words.length === 0 || words.some(isPart);
}
