import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { updateRecipeFields } from "./recipe-fields.ts";
import { parseIntegerInRange, settingRanges, type WorkbenchSettings } from "./settings.ts";

/** Reads and writes the workbench's settings form. The form's inputs are the only place where the settings are stored. */
export type WorkbenchControls = {
  /** Returns the settings, or undefined while a number is out of range. */
  readonly read: () => WorkbenchSettings | undefined;
  /** Focuses the first number that is out of range, and returns the message for the reader. */
  readonly explainInvalid: () => string;
  readonly write: (settings: WorkbenchSettings) => void;
  /** Shows or hides the note that the reader has edited the batch. */
  readonly showOwnBatch: (isOwn: boolean) => void;
  readonly onBatchChange: (listener: () => void) => void;
};

const recipeNames = ["count", "hotShare", "seed"] as const;
const numberNames = [...recipeNames, "searchBound"] as const;

export function bindControls(host: HTMLElement): WorkbenchControls {
  const input = (name: string): HTMLInputElement => queryRequired(host, `input[name="${name}"]`);
  const parity = input("parity");
  const batchRadio = (value: string) =>
    queryRequired<HTMLInputElement>(host, `input[name="batch"][value="${value}"]`);
  const updateRecipeDisplay = () => {
    updateRecipeFields(host);
    setContent(queryRequired(host, "output"), `${input("hotShare").value} %`);
  };
  const findInvalidField = () =>
    numberNames.find(
      (fieldName) =>
        input(fieldName).matches(":enabled") &&
        parseIntegerInRange(input(fieldName).value, settingRanges[fieldName]) === undefined,
    );
  updateRecipeDisplay();
  return {
    read: () => {
      if (findInvalidField() !== undefined) return undefined;
      const value = (name: string) => Number(input(name).value);
      const recipe = { count: value("count"), hotShare: value("hotShare"), seed: value("seed") };
      return {
        recipe: batchRadio("generated").checked ? recipe : undefined,
        parity: parity.checked,
        searchBound: value("searchBound"),
      };
    },
    explainInvalid: () => {
      const name = findInvalidField();
      if (name === undefined) return "";
      input(name).focus();
      const messages = workbenchMessages[pageLanguage];
      return messages.outOfRange(messages[name], settingRanges[name].min, settingRanges[name].max);
    },
    write: ({ recipe, parity: isParity, searchBound }) => {
      batchRadio(recipe === undefined ? "sample" : "generated").checked = true;
      for (const name of recipeNames) {
        if (recipe !== undefined) input(name).value = String(recipe[name]);
      }
      parity.checked = isParity;
      input("searchBound").value = String(searchBound);
      updateRecipeDisplay();
    },
    showOwnBatch: (isOwn) => {
      queryRequired(host, ".own-batch").hidden = !isOwn;
    },
    onBatchChange: (listener) => {
      const onChange = () => {
        updateRecipeDisplay();
        listener();
      };
      for (const name of recipeNames) input(name).addEventListener("input", onChange);
      for (const value of ["sample", "generated"]) {
        batchRadio(value).addEventListener("change", onChange);
      }
    },
  };
}
