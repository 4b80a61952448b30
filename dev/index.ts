/** `npm run dev`: the lab and the static site from their sources. A change shows within a second, without a build. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer as createListener, type AddressInfo } from "node:net";
import { join } from "node:path";
import { createServer, type Plugin } from "vite";
import { root, sitePath, type Ports } from "./places.ts";

async function freePort(): Promise<number> {
  const listener = createListener().listen(0, "127.0.0.1");
  await once(listener, "listening");
  const { port } = listener.address() as AddressInfo;
  listener.close();
  await once(listener, "close");
  return port;
}

const ports: Ports = {
  lab: await freePort(),
  site: await freePort(),
  token: randomBytes(16).toString("hex"),
};
const served = spawn(
  process.execPath,
  ["--watch", "--watch-preserve-output", join(import.meta.dirname, "served.ts")],
  {
    stdio: ["ignore", "inherit", "inherit"],
    env: { ...process.env, PAXOSLAB_DEV: JSON.stringify(ports) },
  },
);

const isPage = (url: string): boolean =>
  url.startsWith(sitePath) ? /^[^.?]*\/(?:\?|$)/.test(url) : /^\/(?:$|\?|lessons\/|exercises\/)/.test(url);

/** The pages as lab and site send them, with the sources of the page in place of its built program. */
const pages: Plugin = {
  name: "pages",
  configureServer(server) {
    // What lessons and exercises say lies outside of the page's program.
    server.watcher.add([join(root, "notebooks"), join(root, "exercises")]);
    server.watcher.on("change", (path) => {
      if (/[\\/](?:notebooks|exercises)[\\/]/.test(path)) server.ws.send({ type: "full-reload" });
    });
    server.middlewares.use((request, response, next) => {
      if (request.method !== "GET" || !isPage(request.url!)) return next();
      void answer(request, response).catch((error: unknown) => response.destroy(error as Error));
    });

    async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
      const url = request.url!;
      const isSite = url.startsWith(sitePath);
      const page = await askPatiently(`http://127.0.0.1:${isSite ? ports.site : ports.lab}${url}`, request);
      response.statusCode = page.status;
      for (const [name, value] of page.headers)
        if (/^(?:content-type|location|set-cookie)$/.test(name)) response.appendHeader(name, value);
      const text = await page.text();
      const program = isSite ? "/site/main.tsx" : "/main.tsx";
      const withSources = text
        .replace(/<script type="module".*?<\/script>/s, `<script type="module" src="${program}"></script>`)
        .replaceAll(/<(?:link rel="(?:stylesheet|modulepreload)"|meta http-equiv)[^>]*>/g, "")
        .replace(/(?<=<link rel="icon" href=")[^"]*/, "/icon.svg");
      response.end(page.ok || page.status === 401 ? await server.transformIndexHtml(url, withSources) : text);
    }
  },
};

/** The lab may be starting again, after a change. */
async function askPatiently(url: string, { headers }: IncomingMessage): Promise<Response> {
  for (let tries = 0; ; tries++) {
    try {
      const { cookie = "", accept = "*/*" } = headers;
      return await fetch(url, { redirect: "manual", headers: { cookie, accept } });
    } catch (error) {
      if (tries === 100) throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}

const toSite = `http://127.0.0.1:${ports.site}`;
const toLab = { target: `http://127.0.0.1:${ports.lab}`, ws: true };
const server = await createServer({
  configFile: join(root, "vite.config.ts"),
  plugins: [pages],
  // Otherwise Vite finds libraries one by one, and loads the page again each time.
  optimizeDeps: { entries: ["**/*.{ts,tsx}", "!**/vite.config.ts"] },
  server: {
    host: "127.0.0.1",
    port: 5173,
    fs: { allow: [root] },
    proxy: {
      "^/(?:api|lab)/": toLab,
      [`^${sitePath}`]: toSite,
      // The page's program looks for the files of its site one folder above its own.
      "^/in-browser/(?:exercises/|notebooks/|[\\w-]+\\.json)": {
        target: toSite,
        rewrite: (path) => path.replace("/in-browser/", sitePath),
      },
    },
  },
});
await server.listen();
const address = server.resolvedUrls!.local[0]!.replace(/\/$/, "");
process.stdout.write(`
The lab     ${address}/?token=${ports.token}
The site    ${address}${sitePath}

A change of the page, of a lesson, of an exercise or of its judge shows at once. Ctrl-C ends both.
`);

for (const signal of ["SIGINT", "SIGTERM"] as const)
  process.once(signal, () => {
    served.kill();
    void server.close().then(() => process.exit());
  });
