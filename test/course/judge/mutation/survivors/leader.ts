const truthy = "An object is never falsy.";
const given = "The stub provides this code, and the task says that it is not judged.";

export const equivalent = {
  "agenda: highest.get(from + nth)?.value ?? noOp → ((highest.get(from + nth)?.value) || (noOp))": truthy,
  "ballotOf: proposal?.ballot ?? null → ((proposal?.ballot) || (null))": truthy,
  "adopts: agenda([promise], slot, [])[0] ?? null → ((agenda([promise], slot, [])[0]) || (null))": truthy,
};

export const allowed = {
  "leaderRules: { return { asksFrom, reports, adopts }; } → {}": given,
  "leaderRules: { asksFrom, reports, adopts } → ({})": given,
  "leaderRules: { asksFrom, reports, adopts } → ({ reports, adopts })": given,
  "leaderRules: { asksFrom, reports, adopts } → ({ asksFrom, adopts })": given,
  "leaderRules: { asksFrom, reports, adopts } → ({ asksFrom, reports })": given,
  "adopts: { const promise = itemsFrom(reported).map(({ index, item }) …([promise], slot, [])[0] ?? null; } → {}":
    given,
  "adopts: { slot: index, ...item } → ({})": given,
  "adopts: { slot: index, ...item } → ({ ...item })": given,
  "adopts: { slot: index, ...item } → ({ slot: index })": given,
  "adopts: agenda([promise], slot, [])[0] ?? null → ((agenda([promise], slot, [])[0]) && (null))": given,
  "adopts: agenda([promise], slot, [])[0] ?? null → agenda([promise], slot, [])[0]": given,
  "adopts: agenda([promise], slot, [])[0] ?? null → null": given,
  "adopts: [promise] → []": given,
  'adopts: [] → ["mutant"]': given,
  "adopts: 0 → 1": given,
  "adopts: 0 → (-1)": given,
};
