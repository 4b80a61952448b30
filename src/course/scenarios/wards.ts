import { nodes, type NodeId } from "../../protocols/core/index.ts";

export { committee } from "../../protocols/core/index.ts";

/** The number of seats in Mumbai's municipal corporation (the BMC), whose members are called corporators. */
export const corporatorCount = 227;

/**
 * Place names that stand for the corporation's 24 administrative wards.
 *
 * The number of seats is real, but their even distribution (9 or 10 per ward) is a simplification.
 */
export const wards = [
  "Colaba",
  "Sandhurst Road",
  "Marine Lines",
  "Grant Road",
  "Byculla",
  "Parel",
  "Matunga",
  "Worli",
  "Dadar",
  "Khar",
  "Bandra",
  "Andheri",
  "Jogeshwari",
  "Kurla",
  "Govandi",
  "Chembur",
  "Ghatkopar",
  "Malad",
  "Goregaon",
  "Dahisar",
  "Borivali",
  "Kandivali",
  "Bhandup",
  "Mulund",
] as const;

export type Ward = (typeof wards)[number];

/** The ward of a corporator; corporators of one ward have consecutive numbers. */
export function wardOf(corporator: NodeId): Ward {
  return wards[Math.floor((corporator * wards.length) / corporatorCount)] as Ward;
}

/**
 * All corporators of a ward; the first is its representative.
 *
 * @throws RangeError for an unknown ward.
 */
export function corporatorsOf(ward: Ward): readonly NodeId[] {
  const members = corporators.filter((corporator) => wardOf(corporator) === ward);
  if (members.length === 0)
    throw new RangeError(`Unknown ward "${ward}". Choose one of: ${wards.join(", ")}.`);
  return members;
}

/** The corporator who makes the proposals of a ward. */
export function representativeOf(ward: Ward): NodeId {
  return corporatorsOf(ward)[0] as NodeId;
}

export const corporators: readonly NodeId[] = nodes(corporatorCount);

/** `Bandra 1` … `Bandra 10`, in the order of the nodes. */
export const corporatorNames: readonly string[] = corporators.map((corporator) => {
  const ward = wardOf(corporator);
  return `${ward} ${corporator - representativeOf(ward) + 1}`;
});

/** The values that the corporation votes on. */
export const drains = "₹500 crore for the Bandra-Kurla drains";
export const pumps = "₹300 crore for the Dadar pumps";

/** The node IDs of the committee's five wards, and of a sixth that joins in some scenarios. */
export const [bandra, kurla, andheri, dadar, colaba, worli] = [0, 1, 2, 3, 4, 5] as const;
