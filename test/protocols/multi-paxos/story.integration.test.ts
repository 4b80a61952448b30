import { describe, expect, it } from "vitest";
import { simulate, describeTrace, type Run } from "../../../src/engine/sim/index.ts";
import {
  itemsFrom,
  majority,
  milliseconds,
  seconds,
  type NodeId,
  at,
  type Scheduled,
} from "../../../src/protocols/core/index.ts";
import {
  directly,
  jointly,
  multiPaxosPhrases,
  oneByOne,
  type Membership,
  type Read,
} from "../../../src/protocols/multi-paxos/index.ts";
import { askAt } from "../letters.ts";
import { steadyNetwork } from "../network.ts";
import { lettersOn, type Letters } from "./letters.ts";

const request = (time: number, node: number, client: number, sequence: number): Scheduled<Letters> =>
  at(time, { kind: "request", node, request: { kind: "execute", client, sequence, command: "x" } });

const three = ["Andheri", "Bandra", "Colaba"];

/** A seed with which Bandra is the first to lead. */
const seed = 1;

it("multiPaxosPhrases narrate a command from request to reply", () => {
  const { trace } = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: three,
    seed,
    network: steadyNetwork,
    schedule: [askAt(milliseconds(410), 2, "a")],
    untilTime: milliseconds(420),
  });
  const story = describeTrace(trace, multiPaxosPhrases).filter(({ at }) => at >= milliseconds(410));
  expect(story.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A client asks Colaba to execute “a” for client 0; Colaba forwards “a” for client 0 → Bandra.",
      "Bandra receives the forwarded request for “a” for client 0 from Colaba; it writes to disk and proposes “a” for client 0 in slot 0 at ballot 1:1 → Andheri, Colaba.",
      "Andheri receives the request to accept “a” for client 0 in slot 0 at ballot 1:1 from Bandra; it writes to disk and accepts slot 0 at ballot 1:1 → Bandra.",
      "Colaba receives the request to accept “a” for client 0 in slot 0 at ballot 1:1 from Bandra; it writes to disk and accepts slot 0 at ballot 1:1 → Bandra.",
      "Bandra receives the acceptance of slot 0 at ballot 1:1 from Andheri; it applies slot 0 (“a” for client 0) and announces that all slots before 1 are chosen → Andheri, Colaba.",
      "Bandra receives the acceptance of slot 0 at ballot 1:1 from Colaba.",
      "Andheri receives from Bandra the announcement that all slots before 1 are chosen; it applies slot 0 (“a” for client 0).",
      "Colaba receives from Bandra the announcement that all slots before 1 are chosen; it applies slot 0 (“a” for client 0) and answers client 0: “a”.",
    ]
  `);
});

it("a new leader takes over after a crash, and retried commands execute once", () => {
  const [crash, later] = [milliseconds(700), milliseconds(1_500)];
  const asked = Array.from({ length: 60 }, (_, nth) =>
    request(milliseconds(500 + 10 * nth), nth % 3, nth, 0),
  );
  const askedAgain = asked.map(({ at: time }, nth) => request(time + later, (nth % 2) * 2, nth, 0));
  const run = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: three,
    seed,
    schedule: [...asked, ...askedAgain, at(crash, { kind: "crash", node: 1 })],
    untilTime: seconds(4),
  });
  const leaders = run.trace.events.flatMap((event) =>
    event.kind === "send" && event.message.kind === "heartbeat" ? [event.node] : [],
  );
  expect(leaders[0]).toBe(1);
  expect(new Set(leaders).size).toBe(2);
  const [andheri, , colaba] = run.states;
  expect(andheri?.replica).toEqual(colaba?.replica);
  expect(andheri?.replica.service).toHaveLength(60);
});

it("a lagging replica catches up from a snapshot, and logs stay short", () => {
  const run = simulate<Letters>({
    protocol: lettersOn(3, { snapshotEvery: 20, batch: { size: 1 } }),
    nodes: three,
    seed,
    schedule: [
      ...Array.from({ length: 500 }, (_, nth) =>
        request(milliseconds(500 + nth), 0, nth % 26, Math.floor(nth / 26)),
      ),
      at(milliseconds(550), { kind: "crash", node: 2 }),
      at(seconds(2), { kind: "restart", node: 2 }),
    ],
    untilTime: seconds(3),
  });
  expect(run.states.map((state) => state?.replica.service.length)).toEqual([500, 500, 500]);
  expect(run.states.map((state) => itemsFrom(state!.log).length <= 40)).toEqual([true, true, true]);
  const told = run.trace.events.flatMap((event) =>
    event.kind === "send" && event.to === 2 ? [event.message.kind] : [],
  );
  expect(told).toContain("snapshot");
});

const [andheri, bandra] = [0, 1];
const begin = milliseconds(500);

const reading = (node: number, client: number, by: Read<string>["by"], ms: number): Scheduled<Letters> =>
  at(begin + milliseconds(ms), {
    kind: "request",
    node,
    request: { kind: "read", client, sequence: 0, command: "?", by },
  });

it("multiPaxosPhrases narrate lease reads and quorum reads", () => {
  const { trace } = simulate<Letters>({
    protocol: lettersOn(3, {
      service: {
        name: "text",
        initial: "",
        apply: (text, letter) => ({ state: letter === "?" ? text : text + letter, result: text }),
      },
      clockDrift: 0.1,
    }),
    nodes: ["Andheri", "Bandra", "Colaba"],
    // With this seed, Bandra leads.
    seed: 1,
    network: steadyNetwork,
    schedule: [
      askAt(milliseconds(450), bandra, "a"),
      reading(bandra, 7, "lease", 0),
      reading(andheri, 8, "lease", 1),
      reading(andheri, 9, "quorum", 6),
    ],
    untilTime: begin + milliseconds(11),
  });
  const story = describeTrace(trace, multiPaxosPhrases).filter(
    ({ at, text }) => at >= begin && !text.includes("heartbeat"),
  );
  expect(story.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A client asks Bandra to read “?” for client 7 by lease; Bandra answers client 7 by lease: “a”.",
      "A client asks Andheri to read “?” for client 8 by lease; Andheri asks which slots client 8's read 0 needs (by lease) → Bandra.",
      "Bandra receives the lease check for client 8's read 0 from Andheri; it answers that client 8's read 0 needs all slots before 1 → Andheri.",
      "Andheri receives from Bandra the answer that client 8's read 0 needs all slots before 1; it answers client 8 by lease: “a”.",
      "A client asks Andheri to read “?” for client 9 by quorum; Andheri asks which slots client 9's read 0 needs (by quorum) → Bandra, Colaba.",
      "Bandra receives the quorum check for client 9's read 0 from Andheri; it answers that client 9's read 0 needs all slots before 1 → Andheri.",
      "Colaba receives the quorum check for client 9's read 0 from Andheri; it answers that client 9's read 0 needs all slots before 1 → Andheri.",
      "Andheri receives from Bandra the answer that client 9's read 0 needs all slots before 1; it answers client 9 by quorum: “a”.",
      "Andheri receives from Colaba the answer that client 9's read 0 needs all slots before 1.",
    ]
  `);
});

const wards = ["Andheri", "Bandra", "Colaba", "Dadar", "Elphinstone", "Fort"];
const old: readonly NodeId[] = [0, 1, 2];

/** Six wards, the first three of them members; nobody asks for anything but other members and, later, one letter. */
function move(memberships: readonly Membership[], letterAt: NodeId, window: number): Run<Letters> {
  const reconfigure = memberships.map((membership, nth): Scheduled<Letters> => {
    const request = { kind: "reconfigure" as const, number: nth + 1, membership };
    return at(milliseconds(500 + nth), { kind: "request", node: 0, request });
  });
  const letter: Scheduled<Letters> = askAt(seconds(4), letterAt, "a");
  return simulate<Letters>({
    protocol: lettersOn(3, { quorums: majority(old), window }),
    nodes: wards,
    seed: 1,
    network: steadyNetwork,
    schedule: [...reconfigure, letter],
    untilTime: seconds(5),
  });
}

it("multiPaxosPhrases narrate adding a member", () => {
  const { trace } = move(directly([0, 1, 2, 3]), 0, 1);
  const [begin, end] = [milliseconds(500), milliseconds(510)];
  const story = describeTrace(trace, multiPaxosPhrases).filter(({ at }) => at >= begin && at <= end);
  expect(story.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A client asks Andheri for configuration 1, {Andheri, Bandra, Colaba, Dadar}; Andheri forwards the request for configuration 1, {Andheri, Bandra, Colaba, Dadar} → Colaba.",
      "Colaba receives from Andheri the request for configuration 1, {Andheri, Bandra, Colaba, Dadar}; it writes to disk and proposes configuration 1, {Andheri, Bandra, Colaba, Dadar} in slot 0 at ballot 1:2 → Andheri, Bandra.",
      "Andheri receives from Colaba the request to accept configuration 1, {Andheri, Bandra, Colaba, Dadar} in slot 0 at ballot 1:2; it writes to disk and accepts slot 0 at ballot 1:2 → Colaba.",
      "Bandra receives from Colaba the request to accept configuration 1, {Andheri, Bandra, Colaba, Dadar} in slot 0 at ballot 1:2; it writes to disk and accepts slot 0 at ballot 1:2 → Colaba.",
      "Colaba receives the acceptance of slot 0 at ballot 1:2 from Andheri; it applies slot 0 (configuration 1, {Andheri, Bandra, Colaba, Dadar}), learns that the members are {Andheri, Bandra, Colaba, Dadar} from slot 1 onwards, prepares ballot 1:2 from slot 1 onwards → Bandra, Dadar and announces that all slots before 1 are chosen → Andheri, Bandra.",
      "Colaba receives the acceptance of slot 0 at ballot 1:2 from Bandra.",
      "Bandra receives the prepare for ballot 1:2 from Colaba; it promises ballot 1:2 (nothing accepted there yet) → Colaba.",
      "Dadar receives the prepare for ballot 1:2 from Colaba; it writes to disk and promises ballot 1:2 (nothing accepted there yet) → Colaba.",
      "Andheri receives from Colaba the announcement that all slots before 1 are chosen; it applies slot 0 (configuration 1, {Andheri, Bandra, Colaba, Dadar}) and learns that the members are {Andheri, Bandra, Colaba, Dadar} from slot 1 onwards.",
      "Bandra receives from Colaba the announcement that all slots before 1 are chosen; it applies slot 0 (configuration 1, {Andheri, Bandra, Colaba, Dadar}) and learns that the members are {Andheri, Bandra, Colaba, Dadar} from slot 1 onwards.",
      "Colaba receives the promise for ballot 1:2 (nothing accepted there yet) from Bandra.",
      "Colaba receives the promise for ballot 1:2 (nothing accepted there yet) from Dadar.",
    ]
  `);
});

const ways = [
  { way: "in one go", steps: directly([3, 4, 5]) },
  { way: "over a joint configuration", steps: jointly(old, [3, 4, 5]) },
  { way: "one by one", steps: oneByOne(old, [3, 4, 5]) },
];

describe.each(ways)("replacing all members $way", ({ steps }) => {
  const { states } = move(steps, 5, 16);

  it("completes every step without client commands to fill the window", () => {
    expect(states[5]?.replica.tenures).toMatchObject([
      { number: steps.length, membership: { kind: "majority", nodes: [3, 4, 5] } },
    ]);
  });

  it("ends with a new member as leader, which serves clients", () => {
    const leaders = states.flatMap((state, node) => (state?.role.kind === "leading" ? [node] : []));
    expect(leaders).toHaveLength(1);
    expect(leaders[0]).toBeGreaterThan(2);
    // Those who have left still hear what is chosen, for they go on asking.
    expect(states.map((state) => state?.replica.service)).toEqual(wards.map(() => "a"));
  });
});
