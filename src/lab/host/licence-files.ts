/** The licence files that the build puts beside the page. The lab, a site and a workshop serve them at their root. */
export const licenceFiles = { own: "LICENSE.txt", thirdParty: "THIRD-PARTY-NOTICES.txt" } as const;

/** The links to both, as HTML for a footer. @param base the path of the start page, which ends in a slash. */
export const licenceLinks = (base: string): string =>
  `Paxos Lab is free software under the <a href="${base}${licenceFiles.own}">Apache License 2.0</a>. ` +
  `It includes <a href="${base}${licenceFiles.thirdParty}">third-party libraries and fonts</a>.`;
