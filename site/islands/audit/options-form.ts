import { databaseFiles } from "receipts:database-files";
import { auditMessages } from "../../i18n/en/audit.ts";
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
  const [pagesCheckbox, databaseCheckbox] = [checkbox(true), checkbox(true)];
  const [manifestDigestInput, executionDigestInput] = [textInput(), textInput()];
  const size = formatMegabytes(getDownloadSize(databaseFiles));
  const host = element(
    "details",
    { class: "options", spellcheck: "false" },
    element("summary", "", messages.options),
    element("label", "choice", pagesCheckbox, ` ${messages.includePages}`),
    element("label", "choice", databaseCheckbox, ` ${messages.includeDatabaseRuns(size)}`),
    field(messages.manifestDigest, manifestDigestInput),
    field(messages.executionDigest, executionDigestInput),
    inputEditor.element,
  );
  const read = (): BrowserAuditOptions | undefined => {
    if (![manifestDigestInput, executionDigestInput].every(validateDigest)) return undefined;
    return {
      withPages: pagesCheckbox.checked,
      withDatabase: databaseCheckbox.checked,
      manifest: readDigest(manifestDigestInput),
      execution: readDigest(executionDigestInput),
      edit: inputEditor.getEdit(),
      tampered: getTamperedFile(),
    };
  };
  return { host, read, databaseSize: size };
}

function readDigest(input: HTMLInputElement): string | undefined {
  return input.value.trim().toLowerCase() || undefined;
}

function validateDigest(input: HTMLInputElement): boolean {
  const isValid = /^(?:[0-9a-f]{64})?$/.test(readDigest(input) ?? "");
  input.setCustomValidity(isValid ? "" : messages.invalidDigest);
  return input.reportValidity();
}
