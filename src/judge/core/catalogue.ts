import type { AnyExercise } from "./exercise.ts";

/** The description of an exercise that learners see before they begin it, and how to load its judge. */
export interface CatalogueEntry {
  readonly slug: string;
  readonly title: string;
  /** The notebook that leads up to the exercise, without its folder and file extension. */
  readonly lesson: string;
  /** What the learner writes, in half a sentence. */
  readonly task: string;
  /** How long it takes somebody who has just read the lesson. */
  readonly minutes: number;
  /** The slugs of the exercise's direct prerequisites. */
  readonly after: readonly string[];
  /** Set for a project, in which learners build a whole system from an empty file. */
  readonly isProject?: true;
  /** Set for extra practice, which is on none of the paths through the course. No other exercise may build on it. */
  readonly isExtra?: true;
  /** Imports the exercise's checks, planted bugs and correct variants. Only `loadExercise` calls this. */
  readonly load: () => Promise<{ readonly exercise: { readonly slug: string } }>;
  /** Present only if a course has added the exercise: the data that other processes need to add it to their catalogues too. */
  readonly packed?: PackedExercise;
  /** Present only if a course with its own points or weights for the exercise is loaded. */
  readonly scale?: Scale | undefined;
}

/** A course's maximum for an exercise, and its weight for each check. Whatever is missing or null is the judge's own. */
export interface Scale {
  readonly of?: number;
  readonly weights?: readonly (number | null)[];
}

/** An exercise that a course has added, as plain data for other threads and processes. */
export interface PackedExercise {
  readonly slug: string;
  /** The absolute path of the folder with the exercise's README, stub and visible test. */
  readonly folder: string;
  /** `judge.ts` and what it imports, as one JavaScript module. */
  readonly script: string;
}

/** Every exercise, in the order of the lessons. Every list of exercises, wherever shown, comes from here. */
const entries: CatalogueEntry[] = [
  entry("ballots", "Ballots", "00-welcome", 10, [], {
    task: "compare ballots, pick the next one, and parse one from a string",
    isExtra: true,
    load: () => import("../exercises/ballots/judge.ts"),
  }),
  entry("quorum", "Quorums", "01-bmc-meeting", 15, [], {
    task: "majorities, the crashes that they tolerate, and quorum intersection",
    isExtra: true,
    load: () => import("../exercises/quorum/judge.ts"),
  }),
  entry("acceptor", "The acceptor", "02-single-decree", 25, [], {
    task: "the promise rule and the accept rule",
    load: () => import("../exercises/acceptor/judge.ts"),
  }),
  entry("proposer", "The proposer", "02-single-decree", 30, [], {
    task: "the unique-ballot rule and the value-selection rule",
    load: () => import("../exercises/proposer/judge.ts"),
  }),
  entry("learner", "The learner", "02-single-decree", 15, [], {
    task: "the learning rule, for the votes of any ballot",
    load: () => import("../exercises/learner/judge.ts"),
  }),
  entry("durable-acceptor", "The acceptor and its disk", "03-failures", 15, ["acceptor"], {
    task: "what must reach stable storage before each reply",
    load: () => import("../exercises/durable-acceptor/judge.ts"),
  }),
  project("kv-server", "A key-value server", "03-failures", 90, [], {
    task: "build a server that executes each call exactly once, despite retries and restarts",
  }),
  project("paxos-server", "A Paxos server", "04-duels", 120, ["acceptor", "proposer"], {
    task: "build all of single-decree Paxos, with its timers and its disk",
  }),
  entry("backoff", "Backoff", "04b-how-long-to-wait", 15, ["proposer"], {
    task: "how long to wait after a nack, so that duelling proposers make progress",
    load: () => import("../exercises/backoff/judge.ts"),
  }),
  entry("leader", "The new leader", "05-multi-paxos", 30, ["proposer"], {
    task: "which slots to ask about, what to adopt, and what fills the gaps",
    load: () => import("../exercises/leader/judge.ts"),
  }),
  entry("replica", "The replica", "05-multi-paxos", 30, [], {
    task: "execute a log in order, and each command only once",
    load: () => import("../exercises/replica/judge.ts"),
  }),
  entry("batcher", "The batcher", "06-throughput", 25, ["leader"], {
    task: "when to close a batch, and what to do when it loses its slot",
    isExtra: true,
    load: () => import("../exercises/batcher/judge.ts"),
  }),
  entry("compaction", "Log compaction", "06b-what-to-forget", 15, ["leader"], {
    task: "which log entries a node may delete",
    isExtra: true,
    load: () => import("../exercises/compaction/judge.ts"),
  }),
  entry("reconfiguration", "New members", "07-membership-and-reads", 30, ["leader"], {
    task: "when a new configuration takes effect, and whose promises a leader needs",
    load: () => import("../exercises/reconfiguration/judge.ts"),
  }),
  entry("lease", "The lease", "07b-reads", 30, ["leader"], {
    task: "how long a leader may serve reads locally when clocks drift",
    load: () => import("../exercises/lease/judge.ts"),
  }),
  entry("fast-quorum", "Fast quorums", "08-fast-paxos", 25, ["quorum"], {
    task: "how large fast quorums must be, and which listed ones fail to intersect",
    isExtra: true,
    load: () => import("../exercises/fast-quorum/judge.ts"),
  }),
  entry("fast-recovery", "After a collision", "08-fast-paxos", 30, ["proposer"], {
    task: "which value may have been chosen in a fast round, and which one the coordinator has to propose",
    load: () => import("../exercises/fast-recovery/judge.ts"),
  }),
  entry("byzantine-quorum", "Byzantine quorums", "09-byzantine", 20, ["quorum"], {
    task: "how large quorums must be when nodes can lie, and how to count their votes",
    isExtra: true,
    load: () => import("../exercises/byzantine-quorum/judge.ts"),
  }),
  entry("pbft-backup", "The backup", "09-byzantine", 35, [], {
    task: "what a PBFT backup accepts, when a request is prepared and committed, and how a new view is verified",
    load: () => import("../exercises/pbft-backup/judge.ts"),
  }),
  entry("lock-and-commit", "Lock and commit", "09b-hotstuff", 15, [], {
    task: "at which certificate a HotStuff replica locks on a block, and at which it executes it",
    load: () => import("../exercises/lock-and-commit/judge.ts"),
  }),
  entry("flexible-quorum", "Flexible quorums", "10b-quorums-and-commit", 25, ["quorum"], {
    task: "phases with quorums of different sizes: which are safe, which are cheap",
    isExtra: true,
    load: () => import("../exercises/flexible-quorum/judge.ts"),
  }),
  entry("commit-rule", "Raft’s commit rule", "10-relatives", 30, ["leader"], {
    task: "how far a leader may commit, and what a follower does to its log",
    load: () => import("../exercises/commit-rule/judge.ts"),
  }),
  entry("lock-service", "The lock service", "11-in-the-wild", 20, ["lease"], {
    task: "fencing tokens that keep a paused lock holder from overwriting data",
    load: () => import("../exercises/lock-service/judge.ts"),
  }),
  entry("ledger", "The ledger", "11b-ledgers-and-chains", 35, ["replica"], {
    task: "two-phase commit between Paxos groups, without losing or creating money",
    load: () => import("../exercises/ledger/judge.ts"),
  }),
  entry("find-the-bug", "Find the bug", "12-notes-on-trial", 45, ["acceptor", "proposer"], {
    task: "write a counterexample for each of three plausible implementations of Paxos",
    load: () => import("../exercises/find-the-bug/judge.ts"),
  }),
  project("replicated-store", "A replicated store", "13-capstone", 600, ["kv-server", "leader"], {
    task: "build a linearizable key-value store on a replicated log of your own design",
  }),
  entry("capstone", "The capstone", "13-capstone", 25, ["leader", "replica"], {
    task: "join acceptor, proposer, leader and replica into a replicated ledger",
    isExtra: true,
    load: () => import("../exercises/capstone/judge.ts"),
  }),
];

function entry(
  slug: string,
  title: string,
  lesson: string,
  minutes: number,
  after: readonly string[],
  rest: Pick<CatalogueEntry, "task" | "isProject" | "isExtra" | "load">,
): CatalogueEntry {
  return { slug, title, lesson, minutes, after, ...rest };
}

function project(
  slug: string,
  title: string,
  lesson: string,
  minutes: number,
  after: readonly string[],
  { task }: Pick<CatalogueEntry, "task">,
): CatalogueEntry {
  const load = async () => ({
    exercise: (await import("../exercises/project/judge.ts")).projectExercise(slug),
  });
  return entry(slug, title, lesson, minutes, after, { task, isProject: true, load });
}

/** The exercises of the package, and those that a course has added. */
export const catalogue: readonly CatalogueEntry[] = entries;

/**
 * A course's exercise replaces a project of the same name, because the course may be older than the project.
 *
 * @throws RangeError if the package has any other exercise of that name.
 */
export function addToCatalogue(entry: CatalogueEntry): void {
  const place = entries.findIndex(({ slug }) => slug === entry.slug);
  if (place === -1) entries.push(entry);
  else if (entries[place]!.packed === undefined && entries[place]!.isProject !== true)
    throw new RangeError(`The package has an exercise "${entry.slug}" already: call yours something else.`);
  else entries[place] = entry;
}

export function setScale(slug: string, scale: Scale | undefined): void {
  const entry = catalogued(slug);
  entries[entries.indexOf(entry)] = { ...entry, scale };
}

/** @throws RangeError if there is no such exercise. The message lists the exercises that exist. */
export function catalogued(slug: string): CatalogueEntry {
  const found = catalogue.find((entry) => entry.slug === slug);
  if (found !== undefined) return found;
  const names = catalogue.map((entry) => entry.slug).join(", ");
  throw new RangeError(`There is no exercise "${slug}". There are: ${names}.`);
}

const loaded = new Map<string, AnyExercise>();

/**
 * Loads the judge of one exercise and of no other: all of them together are hundreds of modules.
 *
 * @throws RangeError if there is no such exercise.
 */
export async function loadExercise(slug: string): Promise<AnyExercise> {
  const { exercise } = await catalogued(slug).load();
  loaded.set(slug, exercise as AnyExercise);
  return exercise as AnyExercise;
}

/** Returns an exercise that `loadExercise` has already loaded, for callers that must be synchronous. */
export function loadedExercise(slug: string): AnyExercise {
  const exercise = loaded.get(slug);
  if (exercise !== undefined) return exercise;
  throw new Error(`The exercise "${catalogued(slug).slug}" is not loaded yet: call loadExercise first.`);
}
