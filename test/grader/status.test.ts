import { expect, it } from "vitest";
import { readRoster } from "../../src/grader/class/roster.ts";
import { readStatus } from "../../src/grader/class/status.ts";

it.each([
  ["Status", "Submitted for grading - 2 days late - Graded - Extension granted until:", "25 October 2026"],
  ["Status", "No submission - Assignment is overdue by: 3 days -  - Extension granted until:", "2026-10-25"],
  ["Status", "Zur Bewertung abgegeben - 1 Tag zu spät - Verlängertes Abgabeende bis:", "25. Oktober 2026"],
  ["Statut", "Remis pour évaluation - Prolongation accordée jusqu’au\u00A0:", "25 octobre 2026, 23:59"],
  ["Estado", "Enviado para calificar - Plazo ampliado hasta:", "martes, 27 de octubre de 2026, 23:59"],
  ["Estado", "Submetido para avaliação - Prazo prolongado até", "terça-feira, 27 de outubro de 2026"],
  ["Stato", "Consegnato per la valutazione - Proroga concessa fino a:", "25 ottobre 2026, 23:59"],
  ["Status", "Opdracht ingestuurd om te beoordelen - Extra tijd gegeven tot:", "25 oktober 2026, 23:59"],
  ["Durum", "Not verilmesi için gönderildi - Şu zamana kadar ek süre tanındı :", "25 Ekim 2026, Pazar"],
  ["Estat", "S'ha tramès per qualificar - Pròrroga concedida fins:", "25 d’octubre 2026, 23:59"],
])("readStatus reads the extension in the column %s: %s", (title, words, until) => {
  const [row] = readRoster(`ID,${title}\nParticipant 1,"${words} ${until}"`, "worksheet.csv");
  expect(readStatus(row!.status!, true)).toEqual({ extendedTo: [until], leftovers: [] });
});

it.each([
  ["Entwurf (nicht abgegeben)", "draft"],
  ["Reopened", "status"],
  ["Extension granted until: 3/11/2026", "status"],
  ["Submitted for grading", "status"],
])("readStatus flags the status %s for a student without a file", (name, kind) => {
  expect(readStatus(name, false)).toEqual({ extendedTo: [], leftovers: [{ kind, name }] });
});

it("readRoster ignores the most common status", () => {
  const rows = readRoster("Name,Status\nAsha,Enrolled\nBela,Enrolled\nChitra,On leave", "class.csv");
  expect(rows.map(({ status }) => status)).toEqual([undefined, undefined, "On leave"]);
});
