import { MultiPaxos } from "../src/course/listings/index.ts";
import { counterSystem } from "../src/course/scenarios/comparison/systems.ts";
import { simulate } from "../src/engine/sim/index.ts";
import { at, nodes, protocolOf, type Protocol, type ProtocolTypes } from "../src/protocols/core/index.ts";
import { SiteVisit } from "../test/site/e2e/site-visit.ts";
import { formatSeconds, median, secondsFor } from "./measure.ts";
import { inKernel, timesIn } from "./site/cells.ts";
import { sized } from "./size.ts";

/** How long `compare` takes in the kernel and on the site, and a class beside the library's protocol. */
export async function compare(): Promise<void> {
  console.table(sized([200, 2_000], [10]).map(classBesideLibrary));
  const visit = await SiteVisit.begin();
  try {
    const rows = [];
    for (const runs of sized([50, 500], [1])) rows.push(await inBothHosts(visit, runs));
    console.table(rows);
  } finally {
    await visit.end();
  }
}

/** Commands arrive one at a time at five nodes, which have had a second to elect a leader. */
function classBesideLibrary(commands: number) {
  function secondsOf(
    protocol: unknown,
    first: readonly object[],
    requestOf: (sequence: number) => object,
  ): number {
    const request = (time: number, request: object) =>
      at(time, { kind: "request", node: 0, request } as const);
    const schedule = [
      ...first.map((one) => request(0, one)),
      ...nodes(commands).map((nth) => request(1e6 + 20_000 * nth, requestOf(nth))),
    ];
    const untilTime = 1.1e6 + 20_000 * commands;
    return secondsFor(() => {
      const { decisions } = simulate({
        protocol: protocol as Protocol<ProtocolTypes>,
        nodes: 5,
        seed: 1,
        trace: "off",
        schedule,
        untilTime,
      });
      if (decisions.length < 5 * commands) throw new Error("Not every node has applied every command.");
    });
  }
  const own = secondsOf(protocolOf(MultiPaxos, 5), [{ kind: "timeout" }], (nth) => ({
    kind: "command",
    value: `pay ${nth}`,
  }));
  const library = secondsOf(counterSystem({ nodes: 5 }).protocol, [], (sequence) => ({
    kind: "execute",
    client: 0,
    sequence,
    command: 1,
  }));
  return {
    commands,
    "lesson 05's class": formatSeconds(own),
    library: formatSeconds(library),
    ratio: (own / library).toFixed(2),
  };
}

/** The first call in a new kernel, with its import, and a second one. */
async function inBothHosts(visit: SiteVisit, runs: number) {
  const cell = `{
  const times: number[] = [];
  for (let round = 0; round < 2; round++) {
    const start = performance.now();
    const { compare } = await import("paxoslab");
    await compare(["Multi-Paxos", "Fast Paxos", "PBFT", "HotStuff"], { fault: ["none", "leader crashes", "leader lies"], runs: ${runs} });
    times.push(Math.round(performance.now() - start));
  }
  console.log("times " + times.join(" "));
}`;
  const rounds: (readonly number[])[] = [];
  for (let round = 0; round < sized(3, 1); round++) {
    visit.visitor = await visit.browser.newContext();
    const lesson = await visit.openLesson("02-single-decree");
    const id = (await lesson.page.locator(".code-cell:has(.cm-content)").first().getAttribute("data-cell"))!;
    await lesson.type(id, cell);
    await lesson.run(id);
    const site = timesIn(await lesson.output(id).textContent());
    await visit.visitor.close();
    rounds.push([...timesIn(inKernel(visit.folder, cell)), ...site]);
  }
  const columns = ["kernel, first", "kernel, again", "site, first", "site, again"];
  return {
    runs,
    ...Object.fromEntries(
      columns.map((name, nth) => [name, formatSeconds(median(rounds.map((times) => times[nth]!)))]),
    ),
  };
}
