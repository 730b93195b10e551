import { databaseFiles } from "receipts:database-files";
import { auditWords } from "../../i18n/audit-words.ts";
import { megabytes, sizeOf } from "../database/files.ts";
import { pageLanguage } from "../widget/define.ts";
import { element } from "../widget/elements.ts";
import { checkbox, field, textInput } from "../widget/fields.ts";
import type { CheckOptions } from "./check.ts";
import { forgedFile } from "./forged-file.ts";
import type { EditField } from "./own-edit.ts";

const words = auditWords[pageLanguage];

/** Creates the audit's folded options. `read` returns undefined, and shows why, if a digest is malformed. */
export function optionsForm(edit: EditField) {
  const [pages, database] = [checkbox(true), checkbox(false)];
  const [manifest, execution] = [textInput(), textInput()];
  const size = megabytes(sizeOf(databaseFiles));
  const host = element(
    "details",
    { class: "options", spellcheck: "false" },
    element("summary", "", words.choices),
    element("label", "choice", pages, ` ${words.withPages}`),
    element("label", "choice", database, ` ${words.withDatabase(size)}`),
    field(words.manifestDigest, manifest),
    field(words.executionDigest, execution),
    edit.element,
  );
  const read = (): CheckOptions | undefined => {
    if (![manifest, execution].every(validateDigest)) return undefined;
    return {
      withPages: pages.checked,
      withDatabase: database.checked,
      manifest: digestIn(manifest),
      execution: digestIn(execution),
      edit: edit.edit(),
      forged: forgedFile(),
    };
  };
  const includeDatabase = (): void => {
    database.checked = true;
  };
  return { host, read, includeDatabase, databaseSize: size };
}

function digestIn(input: HTMLInputElement): string | undefined {
  return input.value.trim().toLowerCase() || undefined;
}

function validateDigest(input: HTMLInputElement): boolean {
  const isValid = /^(?:[0-9a-f]{64})?$/.test(digestIn(input) ?? "");
  input.setCustomValidity(isValid ? "" : words.digestWrong);
  return input.reportValidity();
}
