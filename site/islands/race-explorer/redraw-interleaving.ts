import { decodeRace } from "@receipts/formats/solver/race.ts";
import { explorerMessages } from "../../i18n/en/race-explorer.ts";
import {
  type CompletedInterleaving,
  findBestExampleIndex,
  listCompletedInterleavings,
} from "../../views/race-explorer/completed-interleavings.ts";
import {
  explorerPartNames,
  type InterleavingView,
  renderExplorerPart,
} from "../../views/race-explorer/explorer-parts.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { fetchText } from "../widget/load.ts";

/** Fetches the recorded races. Returns a function that draws the interleaving selected in the controls. */
export async function createInterleavingRenderer(host: HTMLElement) {
  const radios = [...host.querySelectorAll<HTMLInputElement>("input[type=radio]")];
  const slider = queryRequired<HTMLInputElement>(host, "input[type=range]");
  const races = new Map<string, readonly CompletedInterleaving[]>();
  for (const { value, dataset } of radios) {
    races.set(
      value,
      listCompletedInterleavings(decodeRace(await fetchText(dataset["artifact"] ?? ""))),
    );
  }
  return async (hasRaceChanged: boolean): Promise<void> => {
    const run = radios.find(({ checked }) => checked)?.value ?? "";
    const interleavings = races.get(run) ?? [];
    if (hasRaceChanged) {
      slider.max = String(interleavings.length - 1);
      slider.value = String(findBestExampleIndex(interleavings));
    }
    const index = Number(slider.value);
    const valueText = explorerMessages[pageLanguage].positionAnnouncement(
      index + 1,
      interleavings.length,
      !!interleavings[index]?.isBroken,
    );
    slider.setAttribute("aria-valuetext", valueText);
    draw(host, { language: pageLanguage, run, interleavings, selectedIndex: index });
  };
}

function draw(host: HTMLElement, view: InterleavingView): void {
  const previousPositions = getBoxPositions(host);
  for (const part of explorerPartNames) {
    setContent(queryRequired(host, `[data-part=${part}]`), renderExplorerPart(part, view));
  }
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  // Animate each box from its previous position, so that the reader sees which steps moved.
  for (const [name, { box, x, y }] of getBoxPositions(host)) {
    const previous = previousPositions.get(name);
    if (previous === undefined || (previous.x === x && previous.y === y)) continue;
    const from = `translate(${previous.x - x}px, ${previous.y - y}px)`;
    box.animate([{ transform: from }, { transform: "none" }], {
      duration: 220,
      easing: "ease-out",
    });
  }
}

function getBoxPositions(host: HTMLElement) {
  const boxes = [...host.querySelectorAll<HTMLElement>("[data-step]")];
  return new Map(
    boxes.map((box) => {
      const { x, y } = box.getBoundingClientRect();
      return [box.dataset["step"] ?? "", { box, x, y }] as const;
    }),
  );
}
