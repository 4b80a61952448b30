import { array, boolean } from "valibot";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { allAttacks, basicAttacks, recovery } from "./attacks.ts";
import { reports } from "./certificates.ts";
import { quorums } from "./logs.ts";
import { everyRun } from "./model.ts";
import { normalCaseMutants } from "./mutants/normal-case.ts";
import { viewChangeMutants } from "./mutants/view-change.ts";
import { newViews } from "./new-views.ts";
import { prePrepares } from "./pre-prepares.ts";
import { certificateSchema, orderSchema, type PbftBackupModule } from "./reference.ts";
import { orders } from "./view-changes.ts";

interface Prepared {
  readonly replica: number;
  readonly digest: string;
}

const inContract = { none: "The contract lists the conditions one by one." };

export const exercise = exerciseOfFunctions<PbftBackupModule>("pbft-backup", {
  provides: { "paxoslab/protocols/byzantine": ["digestOf"] },
  harm: "two correct replicas commit different requests at one sequence number",
  answers: {
    mayAccept: boolean(),
    isPrepared: boolean(),
    isCommittedLocal: boolean(),
    certificates: array(certificateSchema),
    ordersOf: array(orderSchema),
    isJustified: boolean(),
  },
  points: 36,
  cases: [
    {
      name: "accepts a valid pre-prepare from its primary",
      points: 2,
      needs: ["refuses a pre-prepare for another", "refuses a second request"],
      hint: inContract,
      why: "A backup that refuses without need forces a view change. Votes, and pre-prepares for other views or sequence numbers, are no reason to refuse.",
      run: prePrepares("accepts"),
    },
    {
      name: "refuses a pre-prepare for another view, from another replica, or during a view change",
      points: 2,
      needs: ["accepts a valid pre-prepare from its primary"],
      hint: inContract,
      why: "Only the primary of the current view assigns sequence numbers, and only after its new view has shown which of them are already taken.",
      run: prePrepares("sender"),
    },
    {
      name: "refuses a sequence number that is too low or too high for its checkpoint",
      points: 0,
      hint: inContract,
      why: "Everything up to the stable checkpoint is settled, and without an upper bound a faulty primary could exhaust the sequence numbers and fill every log.",
      run: prePrepares("water marks"),
    },
    {
      name: "refuses a digest that does not match the batch",
      points: 0,
      hint: inContract,
      why: "The votes name only the digest, so replicas could agree on it and still execute different batches.",
      run: prePrepares("digest"),
    },
    {
      name: "refuses a second request for the same view and sequence number",
      points: 2,
      needs: ["accepts a valid pre-prepare from its primary"],
      hint: inContract,
      why: "A faulty primary can send different requests to different backups. A backup that accepts both helps both of them to a quorum.",
      run: prePrepares("conflict"),
    },
    {
      name: "a request is prepared with its pre-prepare and 2f matching prepares",
      points: 1,
      needs: ["a request is not prepared with fewer", "a request is not prepared without"],
      hint: 1,
      why: "With the primary, 2f backups form a quorum, and with f replicas silent there may be no more. Messages can arrive twice and in any order.",
      run: quorums("prepared"),
    },
    {
      name: "a request is not prepared with fewer than 2f matching prepares from different backups",
      points: 2,
      needs: ["a request is prepared"],
      hint: 1,
      why: "Only the primary and 2f different backups form a quorum. With any fewer, another request can prepare at the same view and sequence number.",
      run: quorums("too few prepares"),
    },
    {
      name: "a request is not prepared without its pre-prepare",
      points: 1,
      needs: ["a request is prepared"],
      hint: 1,
      why: "Prepares carry only a digest. Without the pre-prepare, the replica has neither the batch nor the primary's part of the certificate.",
      run: quorums("no pre-prepare"),
    },
    {
      name: "a prepared request is committed-local with 2f + 1 matching commits",
      points: 1,
      needs: ["a request is not committed-local with fewer"],
      hint: 1,
      why: "Commits from any 2f + 1 replicas are enough, the primary included, and with f replicas silent there may be no more.",
      run: quorums("committed"),
    },
    {
      name: "a request is not committed-local with fewer than 2f + 1 matching commits from different replicas",
      points: 2,
      needs: ["a prepared request is committed-local"],
      hint: 1,
      why: "Only 2f + 1 commits prove that the request has prepared at f + 1 correct replicas, so that every later view hears of it.",
      run: quorums("too few commits"),
    },
    {
      name: "a request is not committed-local unless it is prepared",
      points: 0,
      hint: 1,
      why: "The definition requires both. Commits show that the request has prepared elsewhere, and this replica may not even have its batch.",
      run: quorums("not prepared"),
    },
    {
      name: "reports exactly the requests that have prepared after the stable checkpoint, each with its proof",
      points: 2,
      hint: 2,
      why: "A prepared request may have been executed somewhere, so the next view has to hear of it. A certificate that proves nothing makes the whole view change invalid.",
      run: reports("reports"),
    },
    {
      name: "reports the latest view in which a sequence number has prepared",
      points: 2,
      hint: 2,
      why: "A later view has already allowed for the earlier ones, but it supersedes a certificate only once its own request has prepared.",
      run: reports("reports the latest"),
    },
    {
      name: "orders every request that has prepared after the latest checkpoint, and fills gaps with no-ops",
      points: 0,
      hint: 2,
      why: "A single certificate may be the only trace of an executed request. Where there is none, nothing was executed, and a no-op keeps later sequence numbers from waiting.",
      run: orders("orders"),
    },
    {
      name: "orders the request that has prepared in the highest view",
      points: 1,
      hint: 2,
      why: "The certificate from the highest view supersedes the others, however many replicas report those.",
      run: orders("orders the latest"),
    },
    {
      name: "orders nothing if no request has prepared after the latest checkpoint",
      points: 0,
      hint: 2,
      why: "Everything up to the latest stable checkpoint is settled, even if a replica that lags behind still reports it.",
      run: orders("orders nothing"),
    },
    {
      name: "enters a correct new view",
      points: 1,
      needs: ["rejects a new view whose", "rejects a new view unless", "rejects a new view that contains"],
      hint: 3,
      why: "A backup that rejects correct new views can keep the group from ever replacing a faulty primary.",
      run: newViews("enters"),
    },
    {
      name: "rejects a new view whose orders do not follow from its view changes",
      points: 2,
      needs: ["enters a correct new view"],
      hint: 3,
      why: "The new primary may be faulty too. Every backup has the same signed view changes, so it can recompute the orders instead of trusting them.",
      run: newViews("wrong orders"),
    },
    {
      name: "rejects a new view unless it comes from its primary, with view changes for it from 2f + 1 replicas",
      points: 2,
      needs: ["enters a correct new view"],
      hint: 3,
      why: "Only the primary may start a view, and only a full quorum of view changes for this view is sure to include a correct replica that knows of each executed request.",
      run: newViews("no quorum"),
    },
    {
      name: "rejects a new view that contains an invalid certificate",
      points: 2,
      needs: ["enters a correct new view"],
      hint: 3,
      why: "A signature shows who made a claim, and not that it is true. A correct primary leaves invalid view changes out, so a new view that contains one comes from a faulty primary.",
      run: newViews("invalid certificate"),
    },
    {
      name: "commits a request after a silent or equivocating primary has been replaced",
      points: 0,
      isRun: true,
      why: "The correct replicas must be able to make progress on their own, because the faulty ones may never send anything.",
      run: recovery("progress"),
    },
    {
      name: "never lets two correct replicas commit different requests at one sequence number",
      points: 0,
      isRun: true,
      why: "This is what all the rules are for: once a request may have been executed, neither its own view nor any later one may put another in its place.",
      run: withPlayableRun(allOf(basicAttacks, ifSuspect(allAttacks)), everyRun),
    },
  ],
  mutants: [...normalCaseMutants, ...viewChangeMutants],
  lessonFunctions: {
    hasPrepared: {
      build: (
        hasPrepared: (digest: string, votes: readonly Prepared[], primary: number, faults: number) => boolean,
      ) => ({
        isPrepared(log, { view, sequence, digest }, faults) {
          const here = log.filter((message) => message.view === view && message.sequence === sequence);
          const isOrdered = here.some(
            (message) => message.kind === "pre-prepare" && message.digest === digest,
          );
          const votes = here.filter(({ kind }) => kind === "prepare");
          return isOrdered && hasPrepared(digest, votes, view % (3 * faults + 1), faults);
        },
      }),
    },
  },
});
