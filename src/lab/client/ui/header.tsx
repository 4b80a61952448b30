import type { ComponentChildren } from "preact";
import { exerciseUrl, homeUrl } from "../address.ts";
import { Link, Button } from "./controls.tsx";
import type { ExerciseSummary } from "../../host/lessons.ts";
import { projectLabel } from "../../shared/paths.ts";
import { hinglish, setReadingLanguage, readingLanguage, type ReadingLanguage } from "./reading-language.ts";

/** The header of every page: the logo, followed by route-specific content. */
export function Header({ children }: { readonly children?: ComponentChildren }) {
  return (
    <header class="top">
      <Link to={homeUrl} class="brand">
        <Mark />
        {/* Narrow screens show only the logo, so the logo carries the accessible name. */}
        <span aria-hidden="true">Paxos Lab</span>
      </Link>
      {children}
    </header>
  );
}

/** The logo: three timelines with messages between them. */
function Mark() {
  return (
    <svg class="mark" viewBox="0 0 32 32" role="img" aria-label="Paxos Lab">
      <path class="lane" d="M4 8h24M4 16h24M4 24h24" />
      <path class="message" d="M8 8l8 8M16 16l8-8M8 8l16 16" />
      <circle cx="8" cy="8" r="2.6" />
      <circle cx="16" cy="16" r="2.6" />
      <circle cx="24" cy="8" r="2.6" />
      <circle cx="24" cy="24" r="2.6" />
    </svg>
  );
}

/** A list of exercises with their status. */
export function Exercises({ exercises }: { readonly exercises: readonly ExerciseSummary[] }) {
  if (exercises.length === 0) return null;
  return (
    <ul class="exercises">
      {exercises.map(({ slug, title, minutes, state, isProject, needsRecheck }) => (
        <li key={slug} class={state}>
          <Link to={exerciseUrl(slug)}>
            <span aria-hidden="true">{stateIcons[state]}</span> {title}
            {isProject && <span class="project-label"> {projectLabel(minutes)}</span>}
            <span class="visually-hidden">
              {isProject ? "" : ", an exercise"}: {stateLabels[state]}
            </span>
            {needsRecheck && <span class="news"> · check again</span>}
          </Link>
        </li>
      ))}
    </ul>
  );
}

const stateIcons = { untouched: "○", tried: "◐", passed: "✓" } as const;
const stateLabels = { untouched: "not started", tried: "in progress", passed: "passed" } as const;

const names: Readonly<Record<ReadingLanguage, string>> = { english: "English", hinglish: "Hinglish" };

/** @param corrections the path of the translation file, where readers can contribute corrections. */
export function LanguageSwitch({ corrections }: { readonly corrections: string }) {
  const chosen = readingLanguage.value;
  return (
    <div class="language">
      <span role="group" aria-label="Language of the text">
        {(["english", "hinglish"] as const).map((language) => (
          <Button
            key={language}
            class="quiet"
            aria-pressed={language === chosen}
            onClick={() => setReadingLanguage(language)}
          >
            {names[language]}
          </Button>
        ))}
      </span>
      {chosen === "hinglish" && (
        <p class="soft" lang={hinglish}>
          Yeh Hinglish text ek language model ne likha hai. Galti dikhe, toh <code>{corrections}</code> mein
          sudhaar bhejiye.
        </p>
      )}
    </div>
  );
}
