import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  demo: "Scenario",
  edit: "Edit the sources",
  downloadSize: (kilobytes: number) =>
    `This downloads the editor and the checker, up to ${kilobytes} kB compressed.`,
  run: "Run it here",
  reset: "Reset to the published files",
  ready: "Edit the files, then run the checker.",
  running: "Running…",
  stopped: "Stopped before the checker finished.",
  tookTooLong: (seconds: number) =>
    `Timed out after ${seconds} seconds. Use fewer operations or steps to reduce the number of interleavings.`,
  // Shown if the checker itself fails to run.
  broken: (reason: string) => `The checker could not run: ${reason}`,
  invalidInput: "The program or the scenario has an error, so nothing ran:",
  outputMatches: "The output matches the published result byte for byte.",
  outputDiffers: "The sources are unchanged, but the output differs from the published result.",
  edited: "edited",
  editedDetail: "You edited the sources, so there is no published result to compare with.",
  outdated: "The result below is from before this edit. Run the checker again.",
  reproduced: "reproduced",
  different: "different",
  violated: (properties: readonly string[]) => `Violated: ${properties.join("; ")}.`,
  holds: "Every property holds.",
  undecided: "Some properties could not be decided.",
};

export type InterleavingWidgetMessages = typeof messages;

export const interleavingWidgetMessages = withFallback(
  messages,
  importTranslations("interleaving-widget"),
);
