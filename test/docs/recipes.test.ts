import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { root } from "../../dev/places.ts";

const read = (file: string): string => readFileSync(join(root, file), "utf8");

it("no batch file or workflow lets npx download a package called paxoslab", () => {
  const files = globSync(["docs/**/*.{yml,yaml,sbatch,sh}", ".github/workflows/*", ".ci/run"], { cwd: root });
  const calls = files.flatMap((file) => read(file).match(/(?<=^[^#\n]*)npx .*paxoslab .*/gm) ?? []);
  expect(calls).not.toEqual([]);
  // Without a terminal, npx assumes --yes. Without the `--`, it takes the command's options for its own.
  expect(
    calls.filter((call) => !/^npx (?:--no -- |--yes --package \S+\.tgz"? )paxoslab /.test(call)),
  ).toEqual([]);
});

it("the Helm values replace the chart's authenticator, which accepts any password, and admit nobody by default", () => {
  const text = read("docs/jupyterhub/kubernetes.yaml");
  expect(parse(text)).toMatchObject({
    hub: {
      config: { JupyterHub: { authenticator_class: "github" }, GitHubOAuthenticator: { allowed_users: [] } },
    },
    proxy: { https: { enabled: true } },
  });
  expect(text).not.toContain("allow_all");
});
