import { createHash } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";

/** The files of a package by name, of which one is its package.json. */
export type Files = Readonly<Record<string, string>>;

export interface Site {
  readonly address: string;
  /** What was asked for, in order. */
  readonly asked: readonly string[];
  readonly close: () => void;
}

/** A server on this machine with files by path; it answers 404 for others. */
export async function serve(answerTo: (path: string) => string | Buffer | undefined): Promise<Site> {
  const asked: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    asked.push(url);
    const answer = answerTo(decodeURIComponent(url));
    response.writeHead(answer === undefined ? 404 : 200).end(answer ?? "{}");
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked, close };
}

export interface Registry extends Site {
  /** Adds a package, or replaces its version. */
  readonly publish: (files: Files) => Promise<void>;
}

/** A registry in the form of npm's, with one version of each package. */
export async function serveRegistry(packages: readonly Files[]): Promise<Registry> {
  const answers = new Map<string, string | Buffer>();
  const site = await serve((path) => answers.get(path));
  const publish = async (files: Files): Promise<void> => {
    const [manifest, tarball] = [manifestOf(files), await tarballOf(files)];
    const { name, version } = manifest;
    const integrity = `sha512-${createHash("sha512").update(tarball).digest("base64")}`;
    const dist = { tarball: `${site.address}/${name}.tgz`, integrity };
    const versions = { [version]: { ...manifest, dist } };
    answers.set(`/${name}`, JSON.stringify({ name, "dist-tags": { latest: version }, versions }));
    answers.set(`/${name}.tgz`, tarball);
  };
  for (const files of packages) await publish(files);
  return { ...site, publish };
}

function manifestOf(files: Files): { readonly name: string; readonly version: string } {
  return JSON.parse(files["package.json"] ?? "") as ReturnType<typeof manifestOf>;
}

async function tarballOf(files: Files): Promise<Buffer> {
  const archive = pack();
  for (const [name, text] of Object.entries(files)) archive.entry({ name: `package/${name}` }, text);
  archive.finalize();
  return gzipSync(await buffer(archive));
}
