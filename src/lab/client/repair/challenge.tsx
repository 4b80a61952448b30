/** Paxos without one of its rules, and the link with which its winner challenges somebody else. */
import { useMemo, useState } from "preact/hooks";
import {
  beatFor,
  challenges,
  fragmentFor,
  type Challenge,
  type Dare,
} from "../../../course/repair/play/index.ts";
import { Play } from "./play.tsx";

interface ChallengeProps {
  readonly dare: Dare;
  /** The address of the start page. */
  readonly home: string;
  /** Whether the player has rules of their own to go back to. */
  readonly hasRules: boolean;
  readonly onDone: () => void;
}

export function ChallengeGame({ dare, home, hasRules, onDone }: ChallengeProps) {
  const beat = useMemo(() => beatFor(dare), [dare]);
  const rules = (
    <ul class="program in-words" aria-label="The rules of Paxos">
      {challenges.map(({ slug, rule }) => (
        <li key={slug}>{slug === dare.challenge.slug ? <del>{rule}</del> : rule}</li>
      ))}
    </ul>
  );
  const leave = (
    <button type="button" class="link" onClick={onDone}>
      {hasRules ? "Back to your rules" : "New here? Invent Paxos in five rounds"}
    </button>
  );
  return (
    <Play
      {...{ beat, onDone }}
      hints="none"
      dress={({ state }, moves) =>
        state === "over"
          ? { remark: <Link challenge={dare.challenge} {...{ moves, home }} /> }
          : {
              remark: (
                <p class="score">
                  <span>Moves, including those undone: {moves}</span> {leave}
                </p>
              ),
              rules,
            }
      }
    />
  );
}

interface LinkProps extends Pick<ChallengeProps, "home"> {
  readonly challenge: Challenge;
  readonly moves: number;
}

function Link({ challenge, moves, home }: LinkProps) {
  const [note, setNote] = useState(
    /^(?:localhost|127\.0\.0\.1|\[::1\])$/.test(new URL(home).hostname)
      ? "This link needs a lab on the reader’s own computer. One from a published site opens anywhere."
      : "",
  );
  const url = home + fragmentFor(challenge, moves);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(`I broke Paxos in ${moves} moves. Can you? ${url}`);
      setNote("Copied.");
    } catch {
      setNote("The browser does not let this page copy. Select the link, and copy it yourself.");
    }
  };
  return (
    <div class="send">
      <label>
        <b>You took {moves} moves. Challenge a friend:</b>
        <input readOnly value={url} onFocus={({ currentTarget }) => currentTarget.select()} />
      </label>
      <button type="button" class="primary" onClick={() => void copy()}>
        Copy
      </button>
      <p class="soft" role="status">
        {note}
      </p>
    </div>
  );
}
