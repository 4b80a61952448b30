// Protocols and your own classes side by side, under the same clients, network and faults.
import { compare } from "paxoslab/compare";

const { rows } = await compare(["Multi-Paxos", "PBFT"], { fault: ["none", "leader lies"], runs: 10 });
for (const { protocol, fault, wait, unsafe } of rows) console.log(protocol, fault, { wait, unsafe });
