/** TypeScript that has to be compiled. It declares `majorityOfThree`, which is 2 if every construct works. */
export const notErasable = `
enum Phase { Working, Done }
const enum Size { Three = 3 }
class Tally {
  outcome?: string;
  constructor(private readonly nodes: number, public phase = Phase.Working) {}
  get #quorum(): number { return Math.floor(this.nodes / 2) + 1; }
  needs(): number { return this.#quorum; }
}
namespace Tally {
  export const usual = new Tally(Size.Three);
}
namespace Tally {
  export const fields = Object.keys(usual).toSorted().join();
}
const majorityOfThree = Tally.fields === "nodes,outcome,phase" ? Tally.usual.needs() : NaN;
if (majorityOfThree !== 2 || Phase[Tally.usual.phase] !== "Working") throw new Error("miscompiled");
`;
