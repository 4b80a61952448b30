/**
 * Assigns each submission to its owners, using the roster, the platforms' spreadsheets and the instructor's decisions.
 *
 * A submission is matched against the roster directly, or through a spreadsheet that links its platform number to an
 * email address. Later passes then withdraw matches that the class as a whole contradicts. For example, if `Wei Li_17`
 * and `Wei Li_23` both match the only Wei Li on the roster by name, neither is assigned.
 *
 * Invariant: an instructor's decision in `owners` overrides every other source.
 */
import { oneLine } from "../../judge/core/index.ts";
import { claimedAuthor } from "../intake/hand-in.ts";
import { isHandedIn } from "./attempts.ts";
import {
  Directory,
  hasSameNumbering,
  identityIn,
  identityOf,
  identityOfRow,
  matchJoined,
  unmatched,
  withoutMoodleNumber,
  type Identity,
  type Match,
} from "./matching.ts";
import type { Member } from "./roster.ts";
import type { Grade } from "./schema.ts";

/** An entry of `owners` in a course file. */
export interface Decision {
  /** The submission's name in reports, such as `chenwei_5005`. */
  readonly submission: string;
  readonly exercises: readonly string[];
  /** Empty for a submission that counts for nobody. */
  readonly students: readonly string[];
}

/** Everything that was submitted for one homework under one name, with its match on the roster. */
export interface Account {
  readonly student: string;
  /** The identity in the submission's name, plus the email address from the platform's spreadsheet if it has one. */
  readonly identity: Identity;
  /** Empty for a row of Moodle's worksheet without a submission. */
  readonly grades: readonly Grade[];
  /** Its rows in the homework's tables. A group has one for each member. */
  readonly rows: readonly Member[];
  readonly match: Match;
  readonly isGroup: boolean;
  /** The name of the homework in a semester, and otherwise empty. */
  readonly homework: string;
}

export interface Sources {
  readonly roster: Directory;
  /**
   * The rows of the homework's spreadsheets. If absent, the roster is taken to be specific to this homework and is used
   * instead.
   */
  readonly tables?: readonly Member[];
  readonly decisions?: readonly Decision[];
  readonly homework?: string;
  /** Whether the grades span several assignments, for each of which Moodle numbers the students differently. */
  readonly isJoined?: boolean;
}

/**
 * Matches the submissions of one homework. Pass the result through {@link withoutConflicts}.
 *
 * @throws RangeError if a decision names a student who is not on the roster.
 */
export function matchSubmissions(
  submissions: Iterable<readonly [student: string, grades: readonly Grade[]]>,
  sources: Sources,
): readonly Account[] {
  const { roster, tables, homework = "" } = sources;
  const { worksheet = [], others = [] } = Object.groupBy(tables ?? [], (row) =>
    row.isOfMoodle ? "worksheet" : "others",
  );
  // If the folder has several downloads of the worksheet, a participant has several rows, and the last one is used.
  const participants = Map.groupBy(worksheet, ({ number }) => number);
  const lists = {
    worksheet: new Directory(
      [...participants.values()].map((rows) => rows.at(-1)!),
      "Moodle's worksheet",
    ),
    others: new Directory(others, "the homework's table"),
  };
  const accounts = [...submissions].map(([student, grades]): Account => {
    const identity = identityIn(student, grades);
    const found = tables === undefined ? onRoster(identity, sources) : throughTables(identity, roster, lists);
    const rows = found.rows.flatMap((row) => (row.isOfMoodle && participants.get(row.number)) || row);
    const match =
      applyDecision(student, grades, sources) ??
      asTestStudent(found) ??
      withAuthorChecked(found.match, grades, roster);
    // A Moodle folder that only the instructor's decision identifies may carry a group's number.
    const isUnconfirmed =
      identity.platform === "moodle" && found.match.basis === "unknown" && rows.length === 0;
    const isGroup = found.match.basis === "group" || match.members.length > (isUnconfirmed ? 0 : 1);
    return { student, grades, homework, identity: found.identity, rows, match, isGroup };
  });
  // Worksheet rows without a submission of their own get an account too, so that group members and students who sent their
  // work by email still receive a grade in Moodle.
  const used = new Set(accounts.flatMap(({ rows, isGroup }) => (isGroup ? [] : rows)));
  const withoutSubmission = lists.worksheet.members
    .filter((row) => !used.has(row))
    .map((row): Account => {
      const { student, number } = row;
      const identity = identityOf(student, "moodle", row.email);
      const match = roster.match(identityOfRow(row));
      return {
        student,
        grades: [],
        homework,
        identity,
        rows: participants.get(number)!,
        match,
        isGroup: false,
      };
    });
  return resolveNamesakes(
    withPrefixesChecked([...accounts, ...withoutSubmission], roster),
    lists.others,
    roster,
  );
}

/**
 * Whether a submission that matches no roster member is left out of uploads. Usually it can be uploaded, because the platform
 * recognises the student by the number in its name, even if they are new or share a name. It is held back if it contradicts
 * the roster, if the number could be a Moodle group's, or if the instructor has assigned it to nobody.
 */
export const isHeldBack = ({ match: { basis }, identity, rows }: Account): boolean =>
  basis === "unknown" ? identity.platform === "moodle" && rows.length === 0 : basis !== "ambiguous";

/** Whether the platform hides whose submission this is. Moodle's worksheet then has numbers but no names. */
export const isAnonymous = ({ match, identity, rows, student }: Account): boolean =>
  match.basis === "unknown" &&
  (identity.platform === "canvas"
    ? student.startsWith("anon_")
    : (identity.platform === "moodle" && identity.name === "Participant") ||
      rows.some(({ isOfMoodle, words, email }) => isOfMoodle && words.length === 0 && email === undefined));

/** Whether the number in the submission's name is somebody else's, so that the member's grade must not be uploaded under it. */
export const hasForeignNumber = ({ identity, match, isGroup }: Account, member: Member): boolean =>
  (isGroup || match.basis === "decision") &&
  identity.platform !== null &&
  hasSameNumbering(identity, member) &&
  identity.number !== member.number;

type Found = Pick<Account, "identity" | "rows" | "match">;

/** Canvas's Test Student is the instructor in Student View, so there is no owner to ask about. */
function asTestStudent({ identity: { platform, name }, match }: Found): Match | undefined {
  const isTest =
    platform === "canvas" && match.basis === "unknown" && /^(?:studenttest|teststudent)$/.test(name);
  return isTest ? { members: [], basis: "unknown", candidates: [] } : undefined;
}

function onRoster(identity: Identity, { roster, isJoined = false }: Sources): Found {
  if (!isJoined) return { identity, rows: [], match: roster.match(identity) };
  return { identity: withoutMoodleNumber(identity), rows: [], match: matchJoined(identity, roster) };
}

/**
 * Matches a submission through the homework's spreadsheets, which link a number, an account or a group to an email address on
 * the roster.
 */
function throughTables(
  identity: Identity,
  roster: Directory,
  lists: { readonly worksheet: Directory; readonly others: Directory },
): Found {
  const inWorksheet = identity.platform === "moodle" ? lists.worksheet.match(identity) : null;
  if (inWorksheet?.basis === "contradiction") return { identity, rows: [], match: inWorksheet };
  const direct = roster.match(withoutMoodleNumber(identity));
  const isLinked = (match: Match | null): boolean =>
    match !== null && match.members.length > 0 && (match.basis !== "name" || direct.basis === "unknown");
  const link = [inWorksheet, lists.others.match(identity)].find(isLinked);
  if (!link) return { identity, rows: [], match: direct };
  const rows = link.members;
  if (link !== inWorksheet && link.basis !== "group" && direct.basis === "identifier")
    return { identity, rows, match: direct };
  const matches = rows.map((row) => roster.match(identityOfRow(row)));
  if (link.basis === "group") return { identity, rows, match: { ...link, ...groupOf(matches, rows) } };
  // A row with only a number or an account may match nobody on the roster, so fall back to the direct match.
  const match = matches[0]!.basis === "unknown" ? direct : matches[0]!;
  return {
    identity: { ...identity, email: identity.email ?? rows[0]!.email },
    rows,
    match: { ...match, ...(link.prefix !== undefined && { prefix: link.prefix }) },
  };
}

/** Combines the matches of a group's members. One who has left the course causes a doubt, but the others keep their points. */
function groupOf(matches: readonly Match[], rows: readonly Member[]): Partial<Match> {
  const members = [...new Set(matches.flatMap((match) => match.members))];
  const doubts = matches.flatMap(({ doubt }, index) =>
    doubt === undefined ? [] : `Its member ${rows[index]!.student}: ${doubt}`,
  );
  const candidates = matches.flatMap((match) => match.candidates);
  return { members, candidates, ...(doubts.length > 0 && { doubt: doubts.join(" ") }) };
}

function applyDecision(student: string, grades: readonly Grade[], sources: Sources): Match | undefined {
  const { roster, decisions = [] } = sources;
  const decision = decisions.findLast(
    ({ submission, exercises }) =>
      submission === student && grades.some(({ exercise }) => exercises.includes(exercise)),
  );
  if (decision === undefined) return undefined;
  const members = decision.students.flatMap((written) => {
    const { members, doubt } = roster.match(identityOf(written));
    if (members.length > 0) return members;
    throw new RangeError(`"${written}" (owners): ${doubt} Write the email address, or "nobody".`);
  });
  return { members: [...new Set(members)], basis: "decision", candidates: [] };
}

/** Adds a doubt if a file names another student as its author, which files from the exercise page do in their last line. */
function withAuthorChecked(match: Match, grades: readonly Grade[], roster: Directory): Match {
  if (match.members.length === 0 || match.doubt !== undefined) return match;
  for (const author of grades.flatMap(({ program = "" }) => claimedAuthor(program) ?? [])) {
    const { members, candidates } = roster.match(identityOf(author));
    const authors = [...members, ...candidates];
    if (authors.length === 0 || authors.some((member) => match.members.includes(member))) continue;
    const doubt = `The file's last line says that it is by ${roster.labels(authors)}.`;
    return { ...match, candidates: authors, doubt };
  }
  return match;
}

/**
 * Withdraws matches that took too short a suffix of a repository's name for the account. For example, `lab-1-bela-rao` ends in
 * the account `rao`, but if other repositories have the prefix `lab-1-`, its account is more likely `bela-rao`.
 */
function withPrefixesChecked(accounts: readonly Account[], roster: Directory): readonly Account[] {
  const prefixes = [...new Set(accounts.flatMap(({ match }) => match.prefix ?? []))];
  return accounts.map((account) => {
    const { prefix = "", members } = account.match;
    const shorter = prefixes.find((other) => other !== prefix && prefix.startsWith(other));
    if (shorter === undefined) return account;
    const doubt = `It ends in the account of ${roster.labels(members)}, but other repositories suggest the account ${account.student.slice(shorter.length)}.`;
    return { ...account, rows: [], match: unmatched("contradiction", members, doubt) };
  });
}

/**
 * Resolves submissions that match several students with the same name. If the homework's spreadsheet lists only one of those
 * students, the submission is theirs, unless they already have one or another ambiguous submission could be theirs too.
 */
function resolveNamesakes(
  accounts: readonly Account[],
  table: Directory,
  roster: Directory,
): readonly Account[] {
  const served = new Set(
    accounts.flatMap(({ grades, match }) => (grades.some(isHandedIn) ? match.members : [])),
  );
  const isOpen = ({ match, grades }: Account): boolean => match.basis === "ambiguous" && grades.length > 0;
  return accounts.map((account) => {
    const [row] = isOpen(account) ? table.match(account.identity).members : [];
    const [member] = row === undefined ? [] : roster.match(identityOfRow(row)).members;
    if (member === undefined || served.has(member) || !account.match.candidates.includes(member))
      return account;
    const rivals = accounts.filter((other) => isOpen(other) && other.match.candidates.includes(member));
    return rivals.length > 1
      ? account
      : { ...account, match: { members: [member], basis: "name", candidates: [] } };
  });
}

/**
 * Withdraws matches by name that conflict. A student cannot have two platform numbers or two email addresses, so if two
 * of them match the same member by name, one belongs to a namesake who is not on the roster.
 */
export function withoutConflicts(accounts: readonly Account[], roster: Directory): readonly Account[] {
  const claims = accounts.flatMap((account) => account.match.members.map((member) => ({ member, account })));
  const byMember = Map.groupBy(claims, ({ member }) => member);
  return accounts.map((account) => {
    const { members, basis } = account.match;
    if (basis === "decision" || basis === "identifier") return account;
    const rival = members
      .flatMap((member) => byMember.get(member)!)
      .find((claim) => areConflicting(account, claim.account));
    if (rival === undefined) return account;
    const doubt = `${oneLine(rival.account.student)} also matches ${roster.labels(members)}, with a different number or address.`;
    return { ...account, match: unmatched(account.isGroup ? "contradiction" : "ambiguous", members, doubt) };
  });
}

function areConflicting(account: Account, other: Account): boolean {
  const [a, b] = [account.identity, other.identity];
  const differ = (key: "email" | "number"): boolean => !!a[key] && !!b[key] && a[key] !== b[key];
  const { isGroup } = account;
  if (isGroup !== other.isGroup) return false;
  if (!isGroup && differ("email")) return true;
  const isSameNumbering = account.homework === other.homework || (a.platform === "canvas" && !isGroup);
  return a.platform === b.platform && isSameNumbering && differ("number");
}
