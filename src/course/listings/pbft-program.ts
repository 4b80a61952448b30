/** The listing of lesson 09, for the games and figures that run it. It marks its letters as program.ts does, and a test compares the texts. */
import {
  Process,
  sameData,
  type NodeId,
  type PbftReport as Report,
  type PbftVote as Vote,
} from "../../protocols/core/index.ts";

/** PBFT for one sequence number. */
export class Replica extends Process<Replica, Vote> {
  view = 0;
  proposedIn = -1;
  reports = new Map<NodeId, Report>();
  supported: Vote | null = null;
  prepares = new Set<NodeId>();
  commits = new Set<NodeId>();
  certificate: Vote | null = null;
  hasExecuted = false;
  get faults(): number {
    return Math.floor((this.n - 1) / 3);
  }
  get quorum(): number {
    return Math.floor((this.n + this.faults) / 2) + 1;
  }
  get primary(): NodeId {
    return this.view % this.n;
  }

  onRequest({ value }: { value: string }): void {
    const reports = [...this.reports.values()];
    if (this.id !== this.primary || !this.areEnough(reports)) return;
    if (this.has("A") && this.proposedIn === this.view) return;
    this.proposedIn = this.view;
    this.broadcast("prePrepare", { view: this.view, value: this.forcedBy(reports) ?? value, reports });
  }

  onPrePrepare({ view, value, reports }: Vote & { reports: Report[] }, from: NodeId): void {
    if (view !== this.view || from !== this.primary) return;
    if (this.has("B") && this.supported?.view === view) return;
    if (this.has("C") && !this.areEnough(reports)) return;
    const forced = this.forcedBy(reports);
    if (this.has("D") && forced !== null && forced !== value) return;
    this.supported = { view, value };
    this.prepares = new Set([from]);
    this.commits.clear();
    if (this.id !== from) this.broadcast("prepare", { view, value });
  }

  onPrepare(vote: Vote, from: NodeId): void {
    if (this.has("E") && vote.view !== this.view) return;
    if (!sameData(vote, this.supported) || this.prepares.size >= this.quorum) return;
    this.prepares.add(from);
    if (this.has("F") && this.prepares.size < this.quorum) return;
    if (this.has("G")) this.certificate = vote;
    this.broadcast("commit", vote);
  }

  onCommit(vote: Vote, from: NodeId): void {
    if (vote.view !== this.view || this.hasExecuted) return;
    if (!sameData(vote, this.supported) || this.prepares.size < this.quorum) return;
    this.commits.add(from);
    if (this.has("H") && this.commits.size < this.quorum) return;
    this.hasExecuted = true;
    this.decide(vote);
  }

  onTimeout(): void {
    this.view += 1;
    this.reports.clear();
    this.broadcast("viewChange", { view: this.view, signer: this.id, certificate: this.certificate });
  }
  onViewChange(report: Report): void {
    if (report.view === this.view && this.id === this.primary) this.reports.set(report.signer, report);
  }

  areEnough(reports: Report[]): boolean {
    const signers = reports.filter(({ view }) => view === this.view).map(({ signer }) => signer);
    return this.view === 0 || new Set(signers).size >= this.quorum;
  }
  forcedBy(reports: Report[]): string | null {
    const certificates = reports
      .map(({ certificate }) => certificate)
      .filter((one): one is Vote => one !== null);
    const [highest] = certificates.sort((a, b) => b.view - a.view);
    return highest ? highest.value : null;
  }

  /** @internal Whether the line with this letter is part of the program. */
  has(_letter: string): boolean {
    return true;
  }
}
