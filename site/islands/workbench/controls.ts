import { workbenchMessages } from "../../i18n/en/workbench.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { setContent } from "../widget/elements.ts";
import { parseTrafficPattern } from "./generate-batch.ts";
import {
  defaultGeneratorParams,
  parseIntegerInRange,
  settingRanges,
  type WorkbenchSettings,
} from "./settings.ts";

/** Reads and writes the workbench's inputs, which are the only place where the settings are stored. */
export type WorkbenchControls = {
  /** Returns the settings, or undefined while a number is out of range. */
  readonly read: () => WorkbenchSettings | undefined;
  /** Returns the message for the first number that is out of range. */
  readonly explainInvalid: () => string;
  readonly write: (settings: WorkbenchSettings) => void;
  /** Shows the hot-account share if it describes the batch, and otherwise where the batch comes from. */
  readonly showBatchSource: (isEdited: boolean) => void;
  /** Attaches the amount slider to a transfer. Hides the slider if there is no amount. */
  readonly showAmount: (id: string, amount: number | undefined) => void;
  readonly listen: (listeners: ControlListeners) => void;
};

type ControlListeners = {
  readonly onSelect: (id: string) => void;
  readonly onAmount: (id: string, amount: string) => void;
  /** Called when the reader selects the sample or changes the generated batch. */
  readonly onBatch: (control: HTMLElement) => void;
  readonly onSetting: () => void;
};

const messages = workbenchMessages[pageLanguage];
const generatorFieldNames = ["count", "hotShare", "seed"] as const;

export function bindControls(host: HTMLElement): WorkbenchControls {
  const input = (name: string): HTMLInputElement => queryRequired(host, `input[name="${name}"]`);
  const trafficSelect = queryRequired<HTMLSelectElement>(host, 'select[name="traffic"]');
  const batchRadio = (value: string) =>
    queryRequired<HTMLInputElement>(host, `input[name="batch"][value="${value}"]`);
  const isGenerated = () => batchRadio("generated").checked;
  const findInvalidField = () =>
    [...(isGenerated() ? generatorFieldNames : []), "searchBound" as const].find(
      (name) => parseIntegerInRange(input(name).value, settingRanges[name]) === undefined,
    );
  const amountSlider = input("amount");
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
        generatorParams: isGenerated() ? generatorParams : undefined,
        parity: input("parity").checked,
        searchBound: value("searchBound"),
      };
    },
    explainInvalid: () => {
      const name = findInvalidField();
      if (name === undefined) return "";
      return messages.outOfRange(messages[name], settingRanges[name].min, settingRanges[name].max);
    },
    write: ({ generatorParams, parity, searchBound }) => {
      batchRadio(generatorParams === undefined ? "sample" : "generated").checked = true;
      const params = generatorParams ?? defaultGeneratorParams;
      for (const name of generatorFieldNames) input(name).value = String(params[name]);
      trafficSelect.value = params.traffic;
      input("parity").checked = parity;
      input("searchBound").value = String(searchBound);
    },
    showBatchSource: (isEdited) => {
      const source = isGenerated() ? `${input("hotShare").value} %` : messages.sampleBatch;
      setContent(queryRequired(host, ".share output"), isEdited ? messages.editedBatch : source);
      queryRequired(host, ".share").classList.toggle("idle", isEdited || !isGenerated());
    },
    showAmount: (id, amount) => {
      queryRequired(host, ".amount").hidden = amount === undefined;
      setContent(queryRequired(host, ".amount label"), messages.amount(id));
      setContent(queryRequired(host, ".amount output"), `${amount}`);
      amountSlider.dataset["id"] = id;
      amountSlider.value = `${amount}`;
    },
    listen: ({ onSelect, onAmount, onBatch, onSetting }) => {
      queryRequired(host, ".tiles").addEventListener("input", ({ target }) => {
        if (target instanceof HTMLInputElement) onSelect(target.value);
      });
      amountSlider.addEventListener("input", () => {
        setContent(queryRequired(host, ".amount output"), amountSlider.value);
        onAmount(amountSlider.dataset["id"] ?? "", amountSlider.value);
      });
      for (const field of [...generatorFieldNames.map(input), trafficSelect]) {
        field.addEventListener("input", () => {
          batchRadio("generated").checked = true;
          onBatch(field);
        });
      }
      for (const name of ["sample", "generated"])
        batchRadio(name).addEventListener("input", () => onBatch(batchRadio(name)));
      for (const name of ["parity", "searchBound"])
        input(name).addEventListener("input", onSetting);
    },
  };
}
