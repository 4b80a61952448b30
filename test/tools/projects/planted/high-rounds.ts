// Model-made bugs in Paxos servers that show only once a ballot has gained a digit.
import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const inClass = plantIn("paxos-server", solutionText("class-paxos"));
const local = plantIn("paxos-server", solutionText("local-paxos"));
const numbered = plantIn("paxos-server", solutionText("numbered-paxos"));
const reference = plantIn("paxos-server", referenceText("paxos-server"));

/** The code that compares two ballots as text, with rounds of at least this many digits. */
function isAboveAsText(a: string, b: string, digits = 1): string {
  const text = (ballot: string): string =>
    `String(${ballot}.round).padStart(${digits}, "0") + ":" + ${ballot}.node`;
  return `${text(a)} > ${text(b)}`;
}

const acceptAsText = (digits: number) =>
  [
    "Proposal, from: NodeId) { if (isAbove(this.promised, ballot))",
    `Proposal, from: NodeId) { if (${isAboveAsText("this.promised", "ballot", digits)})`,
  ] as const;

export const highRoundBugs: readonly PlantedBug[] = [
  inClass("safety", "class-paxos: compares an accept with its promise as text", acceptAsText(1)),
  inClass("safety", "class-paxos: compares an accept with its promise as two digits", acceptAsText(2)),
  inClass("safety", "class-paxos: compares reported ballots as text", [
    "isAbove(vote.ballot, highest?.ballot ?? null)",
    `(highest === null || ${isAboveAsText("vote.ballot", "highest.ballot")})`,
  ]),
  local("safety", "local-paxos: compares an accept with its promise as text", [
    "if (isAbove(this.promised, ballot)) return false;",
    `if (${isAboveAsText("this.promised", "ballot")}) return false;`,
  ]),
  local("safety", "local-paxos: compares a prepare with its promise as text", [
    "if (isAbove(this.promised, ballot)) return this.send(",
    `if (${isAboveAsText("this.promised", "ballot")}) return this.send(`,
  ]),
  local("safety", "local-paxos: compares reported ballots as two digits", [
    "isAbove(vote.ballot, best.ballot)",
    isAboveAsText("vote.ballot", "best.ballot", 2),
  ]),
  local("safety", "local-paxos: stops counting rounds at 10", [
    "Math.max(this.seen, this.promised.round) + 1",
    "Math.min(Math.max(this.seen, this.promised.round) + 1, 10)",
  ]),
  numbered("safety", "numbered-paxos: compares reported ballots as text", [
    "vote.ballot > (this.best?.ballot ?? 0)",
    "String(vote.ballot) > String(this.best?.ballot ?? 0)",
  ]),
  numbered("safety", "numbered-paxos: compares reported ballots as two digits", [
    "vote.ballot > (this.best?.ballot ?? 0)",
    'String(vote.ballot).padStart(2, "0") > String(this.best?.ballot ?? 0).padStart(2, "0")',
  ]),
  reference("safety", "compares reported ballots as text", [
    "isAbove(other.ballot, ballot)",
    isAboveAsText("other.ballot", "ballot"),
  ]),
];
