import { decodeRace, type Race } from "@receipts/formats/solver/race.ts";
import type { Language } from "../../i18n/language.ts";
import type { ShownRace } from "../../views/race/shown-race.ts";
import { shownRace } from "../../views/race/site-race.ts";
import { fetchText } from "../widget/load.ts";

/** What a radio button shows: a race at one of its levels. */
export type Scene = {
  readonly radio: HTMLInputElement;
  readonly run: string;
  readonly shown: ShownRace;
  readonly level: number;
};

/** Fetches each document once, however many of its levels can be chosen. */
export async function scenesOf(host: HTMLElement, language: Language): Promise<readonly Scene[]> {
  const races = new Map<string, Promise<Race>>();
  const radios = [...host.querySelectorAll<HTMLInputElement>("input[type=radio]")];
  return Promise.all(
    radios.map(async (radio) => {
      const { run = "", artifact = "", document: page = "", level } = radio.dataset;
      const race = races.get(artifact) ?? fetchText(artifact).then(decodeRace);
      races.set(artifact, race);
      const shown = shownRace(await race, { language, run, document: page });
      return { radio, run, shown, level: Number(level) };
    }),
  );
}
