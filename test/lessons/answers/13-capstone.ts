import type { EditableCell } from "../editable-cell.ts";

const praise = /All goals met/;
const inThreeBuildings = 'places: ["Bandra", "Kurla", "Dadar"],';
const early = 'alarm: "when the next loss stops it",';
const stops = /Failed: .*longest outage/;

export const cells: readonly EditableCell[] = [
  {
    id: "seats-night",
    judgedBy: ["seats-night"],
    replace: `protocol: "Multi-Paxos",\n  ${inThreeBuildings}\n  alarm: "none",`,
    praise,
    untouched: stops,
    solution: `protocol: "Multi-Paxos", ${inThreeBuildings} ${early}`,
    mistakes: [
      {
        code: `protocol: "copies without a vote", ${inThreeBuildings} ${early}`,
        seen: /Failed: seats sold twice/,
      },
      { code: `protocol: "Raft", places: ["Bandra", "Kurla"], ${early}`, seen: stops },
      { code: `protocol: "Raft", ${inThreeBuildings}`, seen: stops },
      { code: `protocol: "Raft", places: ["Bandra", "Kurla", "Kurla"], ${early}`, seen: stops },
    ],
  },
  {
    id: "rota-night",
    judgedBy: ["rota-night"],
    replace: `protocol: "Raft",\n  ${inThreeBuildings}\n  reads: "from any copy",`,
    praise,
    untouched: /Failed: calls to the wrong person/,
    solution: `protocol: "Multi-Paxos", ${inThreeBuildings} reads: "by quorum",`,
    mistakes: [
      {
        code: 'protocol: "Raft", places: ["Bandra", "Bandra", "Bandra"], reads: "from any copy",',
        seen: stops,
      },
      {
        code: `protocol: "Raft", ${inThreeBuildings} reads: "through the log",`,
        seen: /Failed: read latency from Kurla/,
      },
      {
        code: `protocol: "Multi-Paxos", ${inThreeBuildings} reads: "by lease", electionTimeout: 1000,`,
        seen: stops,
      },
    ],
  },
  {
    id: "shop-night",
    judgedBy: ["shop-night"],
    replace: 'places: ["Mumbai", "Mumbai", "Mumbai", "Frankfurt", "Frankfurt"],',
    praise,
    untouched: /Failed: orders lost/,
    solution: 'places: ["Mumbai", "Singapore", "Frankfurt"],',
    mistakes: [
      { code: 'places: ["Mumbai", "Mumbai", "Frankfurt", "Frankfurt"],', seen: stops },
      { code: 'places: ["Bandra", "Kurla", "Frankfurt"],', seen: /Failed: orders lost/ },
      {
        code: 'places: ["Mumbai", "Mumbai", "Mumbai", "Frankfurt", "Frankfurt"], quorums: { phase1: 4, phase2: 2 },',
        seen: /Failed: orders lost/,
      },
    ],
  },
];
