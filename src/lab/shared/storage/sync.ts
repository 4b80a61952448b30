/**
 * Keeps the work on a participant's device and their work in a room the same.
 *
 * The device records the *base* of each file: the room's version when it last saw it. A file that has changed on one side
 * only is copied to the other. If both have changed its text, each side keeps its own, and the device offers the room's as
 * the other version. It sends that file again only when the learner has chosen.
 *
 * The store must write a change as a whole or not at all, as a browser's does.
 *
 * Invariant: the room accepts a write only from a device that has seen the version which it replaces.
 */
import { array, object, optional, record, safeParse, string, type InferOutput } from "valibot";
import { textDigest } from "../../../platform/files/browser.ts";
import { WorkChange } from "./change.ts";
import { mergeWork } from "./merge-work.ts";
import { isBackup, isDocument, isWorkPath } from "./paths.ts";
import type { WorkStore } from "./store.ts";
import { validFiles, type Work } from "./work-file.ts";

type Digests = Readonly<Record<string, string | undefined>>;

/** A participant's work in the room. */
export interface Remote {
  /** Null if the work still has this digest. */
  read(unless: string): Promise<Work | null>;
  /** @returns false if a file is no longer at its base, in which case nothing is written. */
  write(files: Readonly<Record<string, string | null>>, bases: Digests): Promise<boolean>;
}

export const digestOfFile = (text: string | null | undefined): string | undefined =>
  typeof text === "string" ? textDigest(text).slice(0, 16) : undefined;

export const digestOfWork = (digests: Digests): string =>
  digestOfFile(JSON.stringify(Object.entries(digests).sort(([a], [b]) => (a < b ? -1 : 1))))!;

const version = object({
  /** Absent for a deleted file. */
  digest: optional(string()),
  /** The id of the typed text, if the file has one. */
  typed: optional(string()),
});

const schema = object({
  /** The access key of the participant whose work this describes. */
  key: string(),
  bases: record(string(), version),
  /** The versions that were sent without a reply. The room may have any of them. */
  sent: record(string(), array(version)),
});

type SyncState = InferOutput<typeof schema>;
type Version = InferOutput<typeof version>;

/** The state is stored with the work, so that neither can outlive the other, and all tabs share it. */
const statePath = ".room.json";
const maxUnacknowledged = 8;

/** Merges in what other devices have saved. @returns the paths of the files that have changed or have another version. */
export async function pull(store: WorkStore, remote: Remote, key: string): Promise<readonly string[]> {
  const { bases } = stateIn(await store.text(statePath), key);
  const theirs = await remote.read(digestOfWork(digestsOf(bases)));
  if (theirs === null) return [];
  const { result } = await store.changeAll((change) => {
    const state = stateIn(change.text(statePath), key);
    // Another tab has synced in the meantime, so this reply may be older than the bases.
    if (JSON.stringify(state.bases) !== JSON.stringify(bases)) return null;
    const asked = mergeRemote(change, theirs, state);
    change.write(statePath, JSON.stringify(state));
    return [...asked, ...[...change.written.keys()].filter(isWorkPath)];
  });
  return result ?? pull(store, remote, key);
}

/** Updates the bases in `state` too. @returns the paths for which the learner has to choose. */
function mergeRemote(change: WorkChange, theirs: Work, { bases, sent }: SyncState): readonly string[] {
  const incoming = new Map<string, string>();
  const typedBases = new Map<string, string | undefined>();
  for (const path of new Set([...theirs.keys(), ...Object.keys(bases)])) {
    const [text, base] = [theirs.get(path), bases[path]];
    const digest = digestOfFile(text);
    if (digest === base?.digest) continue;
    const isOurs = sent[path]?.some((one) => one.digest === digest) === true;
    delete sent[path];
    if (text === undefined) delete bases[path];
    else bases[path] = versionOf(change, path, text);
    if (isOurs || !isWorkPath(path)) continue;
    const isUnchanged = !isBackup(path) && digestOfFile(change.text(path)) === base?.digest;
    if (text === undefined) {
      if (isUnchanged) change.replace(path, null);
    } else if (isUnchanged && validFiles([[path, text]]).problems.length === 0) change.edit(path, text);
    else {
      incoming.set(path, text);
      typedBases.set(path, base?.typed);
    }
  }
  const { notTaken } = mergeWork(change, validFiles(incoming).work, (path, ids) =>
    ids.own === typedBases.get(path) ? "newer" : ids.incoming === typedBases.get(path) ? "older" : "unknown",
  );
  const asked = notTaken.filter(({ age }) => age === "unknown").map(({ path }) => path);
  for (const path of asked) {
    // The room's new version supersedes any that was on offer. As a backup, this device's reaches the room meanwhile.
    const superseded = typedBases.get(path);
    if (superseded !== undefined) change.settle(path, superseded);
    change.keep(path, change.text(path)!);
  }
  return asked;
}

/** Sends this device's changes. @returns false if another device was first, so that a pull is needed. */
export async function push(store: WorkStore, remote: Remote, key: string): Promise<boolean> {
  const { result } = await store.changeAll((change) => {
    const state = stateIn(change.text(statePath), key);
    const outgoing = findOutgoing(change, state.bases);
    const versions = new Map([...outgoing].map(([path, text]) => [path, versionOf(change, path, text)]));
    for (const [path, one] of versions)
      state.sent[path] = [...(state.sent[path] ?? []), one].slice(-maxUnacknowledged);
    if (outgoing.size > 0) change.write(statePath, JSON.stringify(state));
    return { outgoing, versions, bases: digestsOf(state.bases) };
  });
  const { outgoing, versions, bases } = result;
  if (outgoing.size === 0) return true;
  const replaced = Object.fromEntries([...outgoing.keys()].map((path) => [path, bases[path]]));
  if (!(await remote.write(Object.fromEntries(outgoing), replaced))) return false;
  await store.change(statePath, (change) => {
    const state = stateIn(change.text(statePath), key);
    for (const [path, one] of versions) {
      // Another tab may have pulled a later version already.
      if (state.bases[path]?.digest !== bases[path]) continue;
      if (one.digest === undefined) delete state.bases[path];
      else state.bases[path] = one;
      delete state.sent[path];
    }
    change.write(statePath, JSON.stringify(state));
  });
  return true;
}

function findOutgoing(change: WorkChange, bases: SyncState["bases"]): ReadonlyMap<string, string | null> {
  const outgoing = new Map<string, string | null>();
  // Two devices can give different backups the same name, so a backup is sent if the room lacks its contents.
  const backups = Object.entries(bases).filter(([path]) => isBackup(path));
  const inRoom = new WorkChange(
    new Map(backups.map(([path, { digest = "" }]) => [path, digest])),
    change.now,
  );
  for (const path of new Set([...change.files.keys(), ...Object.keys(bases)].filter(isWorkPath))) {
    const [text, base] = [change.text(path), bases[path]];
    const digest = digestOfFile(text);
    if (digest === base?.digest) continue;
    if (isBackup(path)) {
      const name = digest && inRoom.keep(path, digest);
      if (name && !(name in bases)) outgoing.set(name, text);
    } else if (!change.versions.undecided[path]?.includes(base?.typed ?? "")) outgoing.set(path, text);
  }
  return outgoing;
}

const versionOf = (change: WorkChange, path: string, text: string | null): Version => ({
  digest: digestOfFile(text),
  typed: text !== null && isDocument(path) ? change.typed(path, text).id : undefined,
});

const digestsOf = (bases: SyncState["bases"]): Digests =>
  Object.fromEntries(Object.entries(bases).map(([path, { digest }]) => [path, digest]));

/** Without a state, every difference counts as a change on both sides, which loses nothing. */
function stateIn(text: string | null, key: string): SyncState {
  const { success, output } = safeParse(schema, JSON.parse(text ?? "null"));
  return success && output.key === key ? output : { key, bases: {}, sent: {} };
}
