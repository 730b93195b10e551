import { raceSchema } from "@receipts/formats/solver/race.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { element } from "@receipts/markup/markup.ts";
import { failBuild } from "receipts/presentation/fail-build.ts";
import { interpolate } from "receipts/presentation/language/messages.ts";
import type { RacePlan } from "../browser/race.ts";
import { getFileUrl } from "../context/page.ts";
import { readSourceText, type View } from "../context/view.ts";
import { findBoardObstacle, listRaceNotes } from "../reading/race-board.ts";
import { loadDocument } from "../views/documents.ts";
import { createBlogView } from "../views/race/blog-view.ts";
import { renderChoices, renderFrame } from "../views/race/frame.ts";
import { listStatementTemplates } from "../views/race/parameters.ts";

/** Returns the parts of `<Race>`. Fails the build if the board would misstate the result. */
export function renderRace(request: View, levelName: string | undefined, isPuzzle: boolean) {
  const { run, page, usage, isJapanese } = request;
  const { file, document: race } = loadDocument(request, "yichus.race", raceSchema);
  const obstacle = findBoardObstacle(race);
  if (obstacle !== undefined) failBuild(usage, `${obstacle}. Show the run with <Transcript>`);
  const names = race.levels.map(({ level }): string => level);
  // The command spells a level with hyphens.
  const level = levelName === undefined ? 0 : names.indexOf(levelName.replaceAll("-", " "));
  if (level < 0)
    failBuild(usage, `the race has no level "${levelName}". Its levels: ${names.join(", ")}`);
  const plan: RacePlan = {
    language: page.language,
    isJapanese,
    run,
    document: page.getRunUrl(run, file.name),
    templates: listStatementTemplates(readSourceText(request, race.source.sha256)),
    url: getFileUrl(`artifacts/${run}/${file.name}`),
    integrity: `sha256-${sha256(file.bytes, "base64")}`,
    missing: interpolate(page.messages.rerunMissing, { name: file.name }),
  };
  const frame = { view: createBlogView(race, plan), level, isPuzzle };
  const legend = frame.view.messages.levels;
  const choices = names.map((label) => ({ label, data: {} }));
  // A form keeps the radio buttons apart from those of another board.
  const form = element("form", {}, renderChoices({ name: "level", legend, choices }, level));
  const levelLine = element("p", { class: "levels" }, `${legend}: ${names[level]}`);
  return {
    plan,
    file,
    notes: listRaceNotes(race),
    played: renderHtml(Object.values(renderFrame(frame, "interactive", form))),
    read: renderHtml(Object.values(renderFrame(frame, "static", levelLine))),
  };
}
