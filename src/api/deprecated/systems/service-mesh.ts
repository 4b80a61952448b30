import { milliseconds, seconds, type Phrasebook, type Property } from "../../../protocols/core/index.ts";
import { calmNetwork, simulate } from "../../../engine/sim/index.ts";
import { resumed } from "../../../course/scenarios/scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { submit } from "../../../course/scenarios/schedule.ts";
import {
  keepsLastGood,
  serviceMesh,
  type Message,
  type ServiceMesh,
} from "../../../course/systems/service-mesh/node.ts";
import {
  type ControlPlaneOutageSummary,
  names,
  operator,
  publish,
  outageMoments,
} from "../../../course/systems/service-mesh/outage.ts";

/** Converts the summary to bars and marks for `spanChart`. */
export function outageBars({ versions }: ControlPlaneOutageSummary) {
  const { outage, back, broken, first } = outageMoments;
  const used = versions.map(({ proxy, version, from, until }) => {
    return { row: proxy, kind: version === 0 ? "no configuration" : `version ${version}`, from, until };
  });
  return {
    title: "Proxies without a control plane",
    spans: [{ row: "control plane", kind: "down", from: outage, until: back }, ...used],
    faults: ["down", "no configuration"],
    from: first,
    marks: [{ row: "control plane", at: broken, kind: "publishes a broken version 2" }],
  };
}

/** All proxies use version 1 when the operator publishes version 2, whose route is empty. */
export function brokenVersionScene(): Scene<ServiceMesh> {
  const proxy = operator + 1;
  const nodes = [...names.slice(0, proxy), "Kurla"];
  const setup = { protocol: serviceMesh(keepsLastGood), nodes, seed: 1, network: calmNetwork };
  const run = simulate<ServiceMesh>({
    ...setup,
    protocol: resumed({
      ...setup,
      schedule: [publish(seconds(1), "drains v1")],
      untilTime: milliseconds(1_450),
    }),
    schedule: [publish(milliseconds(1), ""), submit(proxy, { kind: "call" }, milliseconds(60))],
    properties: [callsAreRouted],
    untilTime: milliseconds(90),
  });
  return {
    run,
    title: "The operator has published a broken configuration",
    goal: "You are the proxy in Kurla, and you want every call to reach its service.",
    success: "You keep routing calls with version 1, and the control plane learns that version 2 is broken.",
    nodes: ["operator", "Kurla"],
    keyMoment: {
      step: "publish a broken configuration",
      label: "version 2 is published",
      text: "The control plane distributed version 2 without knowing that it was broken, and only your own validation could tell.",
    },
    you: "Kurla",
    phrases,
    ask: [
      {
        on: { kind: "configuration", version: 2 },
        question:
          "You are running version 1. Version 2 fails validation, but other proxies may already be " +
          "using it. What do you do?",
        right: "Keep version 1 and report the error",
        rule: "a proxy keeps its last good configuration, and reports the bad one.",
        choices: { "Use version 2: it is the latest": serviceMesh({ next: (_, offered) => offered }) },
      },
    ],
  };
}

const callsAreRouted: Property<ServiceMesh, boolean> = {
  name: "calls find their service",
  initial: true,
  watches: ["decide"],
  observe: (allRouted, _, event) =>
    allRouted && !(event.kind === "decide" && event.decision.kind === "call" && !event.decision.isServed),
  violation: (allRouted) =>
    allRouted ? null : "A call in Kurla fails: the proxy does not know where to send it",
};

function describeMessage(message: Message): string {
  switch (message.kind) {
    case "configuration":
      return `${message.route === "" ? "the broken " : ""}version ${message.version}`;
    case "discover":
      return message.rejected === null
        ? `an ACK of version ${message.version}`
        : `a NACK of version ${message.rejected} (keeping version ${message.version})`;
    case "call":
      return "a configuration to publish";
    case "reply":
      return "the confirmation that it was published";
    case "up to date":
      return "the reply that there is no newer version";
  }
}

const phrases: Phrasebook<ServiceMesh> = {
  card: {
    disk: () => ({}),
    memory: (state) =>
      state.kind === "proxy" ? { uses: `version ${state.configuration?.version ?? "–"}` } : {},
  },
  letter: describeMessage,
  act: (message) => `sends ${describeMessage(message)}`,
  wish: ({ kind }) => (kind === "publish" ? "to publish a broken configuration" : "to forward a call"),
  decision: (decision) =>
    decision.kind === "uses"
      ? `switches to version ${decision.version}`
      : decision.isServed
        ? "forwards the call"
        : "has no route for the call",
};
