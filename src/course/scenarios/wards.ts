import { nodes, type NodeId } from "../../protocols/core/index.ts";

export { committee } from "../../protocols/core/index.ts";

/** The seats of Mumbai's municipal corporation. */
export const corporatorCount = 227;

/**
 * Places that stand for the corporation's 24 administrative wards.
 *
 * The number of seats is real; the even distribution (9 or 10 a ward) is a simplification.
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
    throw new RangeError(`There is no ward "${ward}"; choose from ${wards.join(", ")}.`);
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

/** The plans that the corporation votes on. */
export const drains = "₹500 crore for the Bandra-Kurla drains";
export const pumps = "₹300 crore for the Dadar pumps";
export const promenade = "₹200 crore for the Bandra promenade";

/** The nodes of the committee's wards, and of a sixth one that joins it in some stories. */
export const [bandra, kurla, andheri, dadar, colaba, worli] = [0, 1, 2, 3, 4, 5] as const;
