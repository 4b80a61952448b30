import { createRandom } from "../../../protocols/core/index.ts";
import { deliver, runOf, take, boardSheet } from "../../../tools/board/index.ts";
import type { Sheet } from "../../../figures/sheet/index.ts";
import type { Table } from "../rule.ts";
import { requestOf, voteModel } from "../vote/model.ts";
import { colaba, dadar, voters, type FundVote } from "../vote/protocol.ts";
import { rulesFrom } from "../vote/rules.ts";

/** One of the runs that the checker's last search covers: three attempts, with a random part of their messages delivered. */
export function sampleSheet(tables: readonly Table[], seed: number): Sheet {
  const random = createRandom(seed, "sample");
  let run = runOf(voteModel(rulesFrom(tables, "missing"), tables.length, [[1, 3], [2]]));
  for (const [index, proposer] of [colaba, dadar, colaba].entries()) {
    run = take(run, requestOf(proposer, index + 1));
    for (let taps = index === 0 ? random.integer(1, 4) : random.integer(4, 9); taps > 0; taps--) {
      const waiting = run.state.inFlight.filter(({ to }) => voters.includes(to));
      if (waiting.length === 0) break;
      const next = random.pick(waiting);
      run = deliver(run, next, [next.to], true).reduce(take<FundVote>, run);
    }
  }
  return boardSheet(run, [], 0).sheet;
}
