/** What the whole room sees of a game: its acceptors, its result and its replay. */
import { formatCount, formatList } from "../../../text/index.ts";
import { beliefLabels, type BoardView, type NodeStatus, type Scene } from "../../../course/evening/index.ts";

/** With more acceptors or bars than this, dots get smaller and lose their names, so that the board fits a projector. */
const manyAcceptors = 36;
const manyBars = 3;

/** The result of a game, and the reason for it. */
export function Verdict({
  result: { ending, scenes },
}: {
  readonly result: NonNullable<BoardView["result"]>;
}) {
  return (
    <>
      <p class="verdict" data-verdict={ending.verdict}>
        {ending.text}
      </p>
      <p>{scenes.find(({ isDecisive }) => isDecisive)?.text ?? "No proposal got the votes of a majority."}</p>
    </>
  );
}

/** An overview of all acceptors, which does not reveal who plays which. During the replay it shows a scene instead. */
export function Board({ view }: { readonly view: BoardView }) {
  const { wards, majority, people, phase, result, scene } = view;
  if (result && scene !== null) return <ReplayScene scenes={result.scenes} index={scene} />;
  const isCrowded = wards.length > manyAcceptors || view.tallies.length > manyBars;
  const wiped = wards.filter(({ hasLostDisk }) => hasLostDisk).map(({ name }) => name);
  return (
    <section class="evening-board" aria-label="All acceptors">
      <div role="status">
        {result && <Verdict result={result} />}
        {phase === "asking" && (
          <p class="verdict">
            Has a value been chosen? {view.believers} of {people} have guessed.
          </p>
        )}
        {view.isLossy && <p class="fault">Every third request is lost.</p>}
        {view.isFlooded && (
          <p class="fault">The network is partitioned: no message crosses the dashed line.</p>
        )}
        {wiped.length > 0 && (
          <p class="fault">
            {formatList(wiped)} lost {wiped.length === 1 ? "its disk" : "their disks"}, with every promise and
            vote.
          </p>
        )}
      </div>
      <div class="city" data-flooded={view.isFlooded} data-many={isCrowded}>
        <Dots wards={wards.slice(0, majority)} />
        <Dots wards={wards.slice(majority)} />
      </div>
      <p class="soft">
        {formatCount(people, "player")} · {wards.length} acceptors · majority {majority}
        {wards.some(({ hasPerson }) => !hasPerson) && " · squares are bots"}
        {phase === "playing" && ` · a ring marks a waiting message · ${view.answered} answered`}
        {wards.some(({ votes }) => votes.length > 1) && " · two colours: voted for both"}
      </p>
      <Bars view={view} />
    </section>
  );
}

/** Fills a dot with one stripe for each value. */
function stripes(values: readonly string[]): { readonly background?: string } {
  const edge = (index: number): string => `${(100 * index) / values.length}%`;
  const stops = values.map((value, index) => `var(--${value}) ${edge(index)} ${edge(index + 1)}`);
  return values.length === 0 ? {} : { background: `linear-gradient(90deg, ${stops.join(", ")})` };
}

function Dots({ wards }: { readonly wards: readonly NodeStatus[] }) {
  return (
    <ul>
      {wards.map(({ name, hasPerson, isCalled, isDown, votes }) => (
        <li key={name} title={name} data-down={isDown}>
          <i style={stripes(isDown ? [] : votes)} data-person={hasPerson} data-called={isCalled} />
          <span>{name}</span>
          <span class="visually-hidden">
            {isDown ? "is down" : votes.length > 0 && `voted for the ${votes.join(" and the ")}`}
          </span>
        </li>
      ))}
    </ul>
  );
}

function ReplayScene({ scenes, index }: { readonly scenes: readonly Scene[]; readonly index: number }) {
  const { title, groups, text, isDecisive } = scenes[index]!;
  const acceptors = groups.reduce((sum, { count }) => sum + count, 0);
  return (
    <section
      class="evening-scene"
      aria-label="Replay"
      aria-live="polite"
      data-decisive={isDecisive}
      style={{ "--groups": groups.length }}
    >
      <p class="soft">
        Step {index + 1} of {scenes.length}
        {isDecisive && <strong> · the decisive moment</strong>}
      </p>
      <h2>{title}</h2>
      <ul data-many={acceptors > manyAcceptors}>
        {groups.map(({ count, label, look, values, breaksRule }) => (
          <li key={label} data-look={look} class={breaksRule ? "fault" : ""}>
            <span>
              <strong>{count}</strong> {label}
            </span>
            <span aria-hidden="true">
              {Array.from({ length: count }, (_, nth) => (
                <i key={nth} style={stripes(values)} />
              ))}
            </span>
          </li>
        ))}
      </ul>
      <p class="moral">{text}</p>
    </section>
  );
}

function Bars({
  view: { tallies, beliefs: said, wards, majority, people, kind },
}: {
  readonly view: BoardView;
}) {
  return (
    <div class="bars">
      {tallies.map(({ ballot, plan, votes }) => (
        <p key={`${ballot} ${plan}`} data-plan={plan}>
          <span>{kind === "free" ? plan : `${plan} at ${ballot}`}</span>
          <i style={{ "--share": votes / wards.length, "--needed": majority / wards.length }} />
          <span>
            {formatCount(votes, "vote")}
            {votes >= majority && ": chosen"}
          </span>
        </p>
      ))}
      {said.length > 0 && people > 1 && (
        <div class="soft">
          The room guessed: {said.map(([one, count]) => `${count} × “${beliefLabels[one]}”`).join(" · ")}
        </div>
      )}
    </div>
  );
}
