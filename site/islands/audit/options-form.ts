import { databaseFiles } from "receipts:database-files";
import { auditMessages } from "../../i18n/messages/audit.ts";
import { formatMegabytes, getDownloadSize } from "../database/files.ts";
import { pageLanguage } from "../widget/define.ts";
import { element } from "../widget/elements.ts";
import { checkbox, field, textInput } from "../widget/fields.ts";
import type { InputEditor } from "./input-editor.ts";
import type { BrowserAuditOptions } from "./run-checks.ts";
import { getTamperedFile } from "./tampered-file.ts";

const messages = auditMessages[pageLanguage];

/** Creates the audit's collapsible options. If a digest is malformed, `read` shows the error and returns undefined. */
export function createOptionsForm(inputEditor: InputEditor) {
  const [pages, database] = [checkbox(true), checkbox(false)];
  const [manifest, execution] = [textInput(), textInput()];
  const size = formatMegabytes(getDownloadSize(databaseFiles));
  const host = element(
    "details",
    { class: "options", spellcheck: "false" },
    element("summary", "", messages.options),
    element("label", "choice", pages, ` ${messages.withPages}`),
    element("label", "choice", database, ` ${messages.withDatabase(size)}`),
    field(messages.manifestDigest, manifest),
    field(messages.executionDigest, execution),
    inputEditor.element,
  );
  const read = (): BrowserAuditOptions | undefined => {
    if (![manifest, execution].every(validateDigest)) return undefined;
    return {
      withPages: pages.checked,
      withDatabase: database.checked,
      manifest: readDigest(manifest),
      execution: readDigest(execution),
      edit: inputEditor.getEdit(),
      tampered: getTamperedFile(),
    };
  };
  const includeDatabase = (): void => {
    database.checked = true;
  };
  return { host, read, includeDatabase, databaseSize: size };
}

function readDigest(input: HTMLInputElement): string | undefined {
  return input.value.trim().toLowerCase() || undefined;
}

function validateDigest(input: HTMLInputElement): boolean {
  const isValid = /^(?:[0-9a-f]{64})?$/.test(readDigest(input) ?? "");
  input.setCustomValidity(isValid ? "" : messages.invalidDigest);
  return input.reportValidity();
}
