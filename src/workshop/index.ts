/** Starts a workshop server, which hosts the static course and a room that tracks the participants. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, rm, stat, writeFile } from "node:fs/promises";
import { isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import { join, resolve } from "node:path";
import staticFiles from "@fastify/static";
import Fastify from "fastify";
import { catalogue as exercises } from "../judge/core/index.ts";
import { notFoundMessage, fileLimits, makeFolder, readBytes, readText } from "../platform/files/index.ts";
import { LabStartError, listen, addErrorHandlers } from "../lab/server/http.ts";
import { courseFileOf } from "../platform/command/index.ts";
import type { SiteCourse } from "../site/course.ts";
import { courseNotebooks, readCourse, writeCourse } from "../site/index.ts";
import { packageRoot } from "../judge/study/package-root.ts";
import { addGameRoutes } from "./games.ts";
import { readPlan, type Plan, type PlannedCourse, questionsIn, minutesNeeded } from "./plan.ts";
import { storePlan, loadStoredPlan, planText, type PlanText } from "./plan-file.ts";
import { Room } from "./room.ts";
import { addRoomRoutes, addSlideRoutes } from "./routes.ts";
import { RoomStore, readSetting, databasePath } from "./store.ts";

/** Network options. If none is given, those of the previous start are reused, so that open pages can reconnect. */
interface Network {
  readonly host?: string | undefined;
  readonly port?: number | undefined;
  /** The paths of a PEM certificate and its private key. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
  /** The public URL, if it is not this machine's own: that of a tunnel, or the host name in the certificate. */
  readonly address?: string | undefined;
}

export interface WorkshopOptions extends Network {
  /** The workshop's name. Default: the previous name in this folder, or else the title of the plan. */
  readonly name?: string | undefined;
  /** The data folder. Starting again with the same folder resumes the same room. */
  readonly folder: string;
  /** A YAML file or the name of a built-in plan. Default: the previous plan in this folder. */
  readonly plan: string | undefined;
  /** A course file that adds exercises. Default: the previous one in this folder. */
  readonly course?: string | undefined;
}

export interface Workshop {
  /** The URL for participants. */
  readonly address: string;
  readonly code: string;
  /** The URL including the join code, for the QR code. */
  readonly link: string;
  /** The instructor's URL, which contains their secret key. */
  readonly instructorAddress: string;
  /** Warnings for the instructor about the plan, stored games and the network. */
  readonly warnings: readonly string[];
  close(): Promise<void>;
}

const defaultPort = 8270;
const defaultName = "Paxos Lab workshop";

/** Starts the server. @throws LabStartError, SiteError or RangeError with a message for the instructor. */
export async function startWorkshop(options: WorkshopOptions): Promise<Workshop> {
  const { folder } = options;
  const { network, lastPort, reuseNotice } = resolveNetwork(options);
  const { host = "0.0.0.0", port, tls } = network;
  const ownAddress = network.address === undefined ? null : publicAddress(network.address);
  const https = tls && (await readCertificate(tls));
  const given = options.plan === undefined ? null : await planText(options.plan);
  const named = courseFileOf(options.course ?? readSetting(folder, "course"));
  const courseFile = named === undefined ? undefined : resolve(named);
  const hiddenSolutions = courseFile === undefined ? [] : await loadCourseFile(courseFile);
  const course = await readCourse(courseNotebooks, hiddenSolutions);
  const { lessons } = course;
  const read = ({ text, name: file }: PlanText): Plan => readPlan(text, file, { lessons, exercises });
  // Validate the plan before creating the folder, so that an invalid one leaves nothing behind.
  const givenPlan = given && read(given);
  makeFolder(folder);
  const store = new RoomStore(databasePath(folder));
  if (options.name !== undefined) store.setSetting("name", options.name);
  if (courseFile !== undefined) store.setSetting("course", courseFile);
  if (given) storePlan(store, given);
  const before = givenPlan ? null : await loadStoredPlan(store);
  const plan = givenPlan ?? (before && read(before));
  await prepareSite(course, folder);

  // Earlier versions also stored the default name, which must not override the plan's title.
  const ownName = options.name ?? [store.getSetting("name")].find((name) => name !== defaultName);
  const settings = {
    room: ownName ?? plan?.title ?? defaultName,
    plan,
    questions: questionsIn(lessons),
    exercises: new Map(course.exercises.map(({ slug, stub }) => [slug, stub])),
  };
  // The URL includes the port, which is known only once the server is listening.
  let address = "";
  const room = new Room(store, { ...settings, address: () => address });
  const app = await createServer(folder, https);
  await addRoomRoutes(app, room);
  addSlideRoutes(app, room, lessons);
  const gameWarnings = addGameRoutes(app, room, store, plan);
  app.addHook("onClose", async () => room.close());
  const found = await listen(app, { host, port, last: lastPort }, defaultPort).catch(
    async (error: unknown) => {
      await app.close();
      if (error instanceof LabStartError && reuseNotice !== null) error.message += ` ${reuseNotice}`;
      throw error;
    },
  );
  store.setSetting("network", JSON.stringify({ ...network, port: found }));
  address = ownAddress ?? addressFor(host, found, tls !== undefined);
  const hasMoved = port === undefined && lastPort !== undefined && lastPort !== found;
  return {
    ...room.secrets.entrance,
    instructorAddress: `${(tls === undefined && loopbackAddress(host, found)) || address}instructor/#${room.secrets.instructorKey}`,
    warnings: [
      ...(plan ? [...plan.warnings, ...warnAboutShortSteps(plan, { lessons, exercises })] : []),
      ...gameWarnings,
      ...(reuseNotice === null ? [] : [reuseNotice]),
      ...(hasMoved
        ? [
            `The previous port, ${lastPort}, is in use, so pages that are already open will not find the room on ${found}.`,
          ]
        : []),
    ],
    close: async () => app.close(),
  };
}

/** Resolves the network options. Also returns the previous port, and a notice that lists any reused options. */
function resolveNetwork({ folder, host, port, tls, address }: WorkshopOptions): {
  readonly network: Network;
  readonly lastPort: number | undefined;
  readonly reuseNotice: string | null;
} {
  const { port: lastPort, ...before } = JSON.parse(readSetting(folder, "network") ?? "{}") as Network;
  if ([host, port, tls, address].some((option) => option !== undefined)) {
    const files = tls && { cert: resolve(tls.cert), key: resolve(tls.key) };
    return { network: { host, port, tls: files, address }, lastPort, reuseNotice: null };
  }
  const flags = Object.entries({ host: before.host, address: before.address, ...before.tls })
    .filter(([, value]) => value !== undefined && value !== "0.0.0.0")
    .map(([flag, value]) => `--${flag} ${value}`);
  const reuseNotice = `Reusing the previous options: ${flags.join(" ")}. To use just the local network, pass --host 0.0.0.0.`;
  return { network: before, lastPort, reuseNotice: flags.length === 0 ? null : reuseNotice };
}

/**
 * Registers the custom exercises and the points of a course file, and returns the exercises whose solutions it hides.
 * @throws RangeError if the file is missing or invalid.
 */
async function loadCourseFile(file: string): Promise<readonly string[]> {
  if (!existsSync(file))
    throw new RangeError(
      `${notFoundMessage("File", file)}\nUse --course to specify the course file that adds your exercises.`,
    );
  // Import the grader lazily, since only rooms with a course file need it.
  const { addExercises, applyScales, exercisesIn, readCourse: validate } = await import("../grader/index.ts");
  const text = await readText(file, fileLimits.course);
  await addExercises(exercisesIn(text, file), file);
  // Validate the whole file, so that a misspelt key cannot publish solutions that were meant to be hidden.
  const course = validate(text, file, true);
  await applyScales(course);
  return course.hiddenSolutions;
}

interface Certificate {
  readonly cert: Buffer;
  readonly key: Buffer;
}

const readCertificate = async ({ cert, key }: NonNullable<Network["tls"]>): Promise<Certificate> => ({
  cert: await readBytes(cert, fileLimits.certificate),
  key: await readBytes(key, fileLimits.certificate),
});

/** Creates the HTTP server and serves the static pages. */
async function createServer(folder: string, https: Certificate | undefined) {
  const app = Fastify({ forceCloseConnections: true, logger: { level: "error" }, ...(https && { https }) });
  addErrorHandlers(app);
  app.addHook("onRequest", async (request, reply) => {
    reply.headers({ "x-content-type-options": "nosniff", "referrer-policy": "no-referrer" });
    if (request.url.startsWith("/room/")) reply.header("cache-control", "no-store");
    // Protect the instructor's page from clickjacking.
    if (request.url.startsWith("/instructor"))
      reply.header("content-security-policy", "frame-ancestors 'none'");
  });
  await app.register(staticFiles, { root: join(folder, "site"), redirect: true });
  // Their names contain their hashes. Over plain HTTP, only the browser's cache can start a worker while the server is down.
  const assets = { root: join(folder, "site/assets"), prefix: "/assets/", decorateReply: false };
  await app.register(staticFiles, { ...assets, immutable: true, maxAge: "7d" });
  return app;
}

/** A warning for each step that is allotted less time than a class is likely to need. */
function warnAboutShortSteps({ steps }: Plan, course: PlannedCourse): readonly string[] {
  return steps.flatMap((step, index) => {
    const needed = minutesNeeded(step, course, steps[index + 1]);
    if (step.minutes >= Math.floor(needed)) return [];
    return `“${step.title}” has ${step.minutes} minutes in the plan, but a class needs about ${Math.ceil(needed)}.`;
  });
}

/** Validates and normalises the `--address` option. @throws RangeError unless it is a bare HTTP or HTTPS origin. */
export function publicAddress(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    throw new RangeError(
      `“${text}” is not a valid public address. Use a URL such as https://lab.example.org, with nothing after the host or port.`,
    );
  return url.href;
}

const wildcardHosts = ["0.0.0.0", "::"];

/** The URL for participants. If the server listens on all interfaces, it uses this machine's LAN address. */
export function addressFor(host: string, port: number, isSecure: boolean): string {
  const name = wildcardHosts.includes(host) ? (localAddress() ?? "localhost") : host;
  return `${isSecure ? "https" : "http"}://${isIPv6(name) ? `[${name}]` : name}:${port}/`;
}

/** The URL by which the instructor's key stays off the network, or null if the server does not listen there. */
export function loopbackAddress(host: string, port: number): string | null {
  if (wildcardHosts.includes(host)) return addressFor("127.0.0.1", port, false);
  return /^(?:localhost|127\.[\d.]+|::1)$/.test(host) ? addressFor(host, port, false) : null;
}

function localAddress(): string | undefined {
  const found = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return found.find(({ family, internal }) => family === "IPv4" && !internal)?.address;
}

/** The package folders from which the site is generated. */
const sources = ["notebooks", "exercises", "solutions", "docs", "dist"];

/** Generates the site unless it is up to date, so that a restart after a crash does not keep the class waiting. */
async function prepareSite(course: SiteCourse, folder: string): Promise<void> {
  const site = join(folder, "site");
  // The stamp is inside the site folder, so deleting the site also invalidates it.
  const stamp = join(site, ".prepared-from");
  const wanted = await fingerprint(course);
  const found = await readText(stamp).catch(() => null);
  if (found === wanted) return;
  await rm(stamp, { force: true });
  await writeCourse(course, { out: site, base: "/", isWorkshop: true });
  await writeFile(stamp, wanted);
}

/** A hash that changes whenever a source file is modified, or the custom exercises or hidden solutions change. */
async function fingerprint({ exercises }: SiteCourse): Promise<string> {
  const customised = exercises.filter(({ judge, reference }) => judge !== undefined || reference === null);
  const hash = createHash("sha256").update(JSON.stringify(customised));
  for (const source of sources) {
    const files = await readdir(join(packageRoot, source), { recursive: true });
    const lines = files.map(async (file) => {
      const { mtimeMs, size } = await stat(join(packageRoot, source, file));
      return `${file} ${mtimeMs} ${size}`;
    });
    hash.update((await Promise.all(lines)).toSorted().join("\n"));
  }
  return hash.digest("hex");
}
