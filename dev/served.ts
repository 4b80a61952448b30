/**
 * Serves the lab and the static site from their sources; Vite adds the page's program. `npm run dev` starts this process.
 * When a module changes that it has loaded, Node starts it again.
 */
import { realpathSync, watch } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { filesOf, readCourse } from "../src/site/index.ts";
import { startLab } from "../src/lab/server/index.ts";
import { root, sitePath, type Ports } from "./places.ts";

// Otherwise the processes that judge solutions and run cells would report their modules to their parents.
delete process.env["WATCH_REPORT_DEPENDENCIES"];

const { lab, site, token } = JSON.parse(process.env["PAXOSLAB_DEV"]!) as Ports;

/** The page's program comes from Vite. */
const client = {
  files: new Map(),
  styles: [],
  scripts: ["site/main.tsx"],
  parts: { start: [], lesson: [], exercise: [] },
  icon: "icon.svg",
  font: Buffer.alloc(0),
};

const read = async (): Promise<ReturnType<typeof filesOf>> =>
  filesOf(await readCourse(join(root, "notebooks")), { base: sitePath, origin: null, source: null }, client);
/** Read when somebody asks. A half-written file then makes one answer fail, and not the lab. */
let files: ReturnType<typeof read> | undefined;
for (const folder of ["notebooks", "exercises"])
  watch(realpathSync.native(join(root, folder)), { recursive: true }, () => (files = undefined));

createServer((request, response) => {
  const path = decodeURIComponent(request.url!.slice(sitePath.length).replace(/[?#].*/, ""));
  const name = path === "" || path.endsWith("/") ? `${path}index.html` : path;
  const answer = async (): Promise<void> => {
    const make = (await (files ??= read())).get(name);
    const type = { html: "text/html; charset=utf-8", json: "application/json", ipynb: "application/json" }[
      name.split(".").at(-1)!
    ];
    if (make) response.setHeader("content-type", type ?? "application/octet-stream");
    response.statusCode = make ? 200 : 404;
    response.end(await make?.());
  };
  answer().catch((error: unknown) => {
    response.statusCode = 500;
    response.end(String(error));
  });
}).listen(site, "127.0.0.1");

// A solution among the exercises of the course would be a change of theirs, and load the page again.
const work = join(root, "node_modules/.cache/dev");
process.env["PAXOSLAB_EXERCISES"] ||= join(work, "exercises");
await startLab({ port: lab, token, work });
