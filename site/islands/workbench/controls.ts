import { workbenchWords } from "../../i18n/workbench-words.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { fill } from "../widget/elements.ts";
import { updateRecipeFields } from "./recipe-fields.ts";
import { ranges, type Settings, wholeIn } from "./settings.ts";

/** Access to the form. The settings live only in its inputs. */
export type Controls = {
  /** Returns the settings, or undefined while a number is out of range. */
  readonly read: () => Settings | undefined;
  /** Focuses the first number that is out of range, and returns the message for the reader. */
  readonly explainInvalid: () => string;
  readonly write: (settings: Settings) => void;
  /** Shows or hides the note that the reader has edited the batch. */
  readonly showOwnBatch: (isOwn: boolean) => void;
  readonly onBatchChange: (listener: () => void) => void;
};

const recipeNames = ["count", "hotShare", "seed"] as const;
const numberNames = [...recipeNames, "searchBound"] as const;

export function controlsIn(host: HTMLElement): Controls {
  const input = (name: string): HTMLInputElement => partOf(host, `input[name="${name}"]`);
  const parity = input("parity");
  const choice = (value: string) =>
    partOf<HTMLInputElement>(host, `input[name="batch"][value="${value}"]`);
  const showRecipe = () => {
    updateRecipeFields(host);
    fill(partOf(host, "output"), `${input("hotShare").value} %`);
  };
  const invalid = () =>
    numberNames.find(
      (it) => input(it).matches(":enabled") && wholeIn(input(it).value, ranges[it]) === undefined,
    );
  showRecipe();
  return {
    read: () => {
      if (invalid() !== undefined) return undefined;
      const value = (name: string) => Number(input(name).value);
      const recipe = { count: value("count"), hotShare: value("hotShare"), seed: value("seed") };
      return {
        recipe: choice("generated").checked ? recipe : undefined,
        parity: parity.checked,
        searchBound: value("searchBound"),
      };
    },
    explainInvalid: () => {
      const name = invalid();
      if (name === undefined) return "";
      input(name).focus();
      const words = workbenchWords[pageLanguage];
      return words.outOfRange(words[name], ranges[name].min, ranges[name].max);
    },
    write: ({ recipe, parity: isParity, searchBound }) => {
      choice(recipe === undefined ? "sample" : "generated").checked = true;
      for (const name of recipeNames) {
        if (recipe !== undefined) input(name).value = String(recipe[name]);
      }
      parity.checked = isParity;
      input("searchBound").value = String(searchBound);
      showRecipe();
    },
    showOwnBatch: (isOwn) => {
      partOf(host, ".own-batch").hidden = !isOwn;
    },
    onBatchChange: (listener) => {
      const changed = () => {
        showRecipe();
        listener();
      };
      for (const name of recipeNames) input(name).addEventListener("input", changed);
      for (const value of ["sample", "generated"]) {
        choice(value).addEventListener("change", changed);
      }
    },
  };
}
