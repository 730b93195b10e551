import { workbenchMessages } from "../../i18n/messages/workbench.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { parseTrafficPattern } from "./generate-batch.ts";
import { updateGeneratorFields } from "./generator-fields.ts";
import { parseIntegerInRange, settingRanges, type WorkbenchSettings } from "./settings.ts";

/** Reads and writes the workbench's settings form. The form's inputs are the only place where the settings are stored. */
export type WorkbenchControls = {
  /** Returns the settings, or undefined while a number is out of range. */
  readonly read: () => WorkbenchSettings | undefined;
  /** Focuses the first number that is out of range, and returns the message for the reader. */
  readonly explainInvalid: () => string;
  readonly write: (settings: WorkbenchSettings) => void;
  /** Shows or hides the note that the reader has edited the batch. */
  readonly showBatchEditedNote: (isEdited: boolean) => void;
  readonly onBatchChange: (listener: () => void) => void;
};

const generatorFieldNames = ["count", "hotShare", "seed"] as const;
const numericFieldNames = [...generatorFieldNames, "searchBound"] as const;

export function bindControls(host: HTMLElement): WorkbenchControls {
  const input = (name: string): HTMLInputElement => queryRequired(host, `input[name="${name}"]`);
  const parityCheckbox = input("parity");
  const trafficSelect = queryRequired<HTMLSelectElement>(host, 'select[name="traffic"]');
  const batchRadio = (value: string) =>
    queryRequired<HTMLInputElement>(host, `input[name="batch"][value="${value}"]`);
  const updateGeneratorDisplay = () => {
    updateGeneratorFields(host);
    setContent(queryRequired(host, "output"), `${input("hotShare").value} %`);
  };
  const findInvalidField = () => numericFieldNames.find((name) => isInvalid(input(name), name));
  updateGeneratorDisplay();
  return {
    read: () => {
      const traffic = parseTrafficPattern(trafficSelect.value);
      if (traffic === undefined || findInvalidField() !== undefined) return undefined;
      const value = (name: string) => Number(input(name).value);
      const generatorParams = {
        count: value("count"),
        hotShare: value("hotShare"),
        seed: value("seed"),
        traffic,
      };
      return {
        generatorParams: batchRadio("generated").checked ? generatorParams : undefined,
        parity: parityCheckbox.checked,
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
    write: ({ generatorParams, parity: usesParityPolicy, searchBound }) => {
      batchRadio(generatorParams === undefined ? "sample" : "generated").checked = true;
      for (const name of generatorFieldNames) {
        if (generatorParams !== undefined) input(name).value = String(generatorParams[name]);
      }
      if (generatorParams !== undefined) trafficSelect.value = generatorParams.traffic;
      parityCheckbox.checked = usesParityPolicy;
      input("searchBound").value = String(searchBound);
      updateGeneratorDisplay();
    },
    showBatchEditedNote: (isEdited) => {
      queryRequired(host, ".own-batch").hidden = !isEdited;
    },
    onBatchChange: (listener) => {
      const onChange = () => {
        updateGeneratorDisplay();
        listener();
      };
      for (const name of generatorFieldNames) input(name).addEventListener("input", onChange);
      trafficSelect.addEventListener("input", onChange);
      for (const value of ["sample", "generated"]) {
        batchRadio(value).addEventListener("change", onChange);
      }
    },
  };
}

function isInvalid(field: HTMLInputElement, name: keyof typeof settingRanges): boolean {
  return (
    field.matches(":enabled") && parseIntegerInRange(field.value, settingRanges[name]) === undefined
  );
}
