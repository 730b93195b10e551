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

/** Creates the audit's collapsible options. If a digest is malformed, `validate` shows the error and returns false. */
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
  const read = (): BrowserAuditOptions => {
    return {
      withPages: pagesCheckbox.checked,
      withDatabase: databaseCheckbox.checked,
      manifest: readDigest(manifestDigestInput),
      execution: readDigest(executionDigestInput),
      edits: inputEditor.getEdits(),
      tampered: getTamperedFile(),
    };
  };
  const validate = (): boolean =>
    [manifestDigestInput, executionDigestInput].every((input) => validateDigest(input, host));
  return { host, read, validate, databaseSize: size };
}

function readDigest(input: HTMLInputElement): string | undefined {
  return input.value.trim().toLowerCase() || undefined;
}

function validateDigest(input: HTMLInputElement, options: HTMLDetailsElement): boolean {
  const isValid = /^(?:[0-9a-f]{64})?$/.test(readDigest(input) ?? "");
  input.setCustomValidity(isValid ? "" : messages.invalidDigest);
  // A browser reports nothing for a field that is folded away.
  if (!isValid) options.open = true;
  return input.reportValidity();
}
