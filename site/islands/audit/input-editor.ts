import { auditMessages } from "../../i18n/en/audit.ts";
import { pageLanguage } from "../widget/define.ts";
import { element } from "../widget/elements.ts";

const messages = auditMessages[pageLanguage];

/** The reader's replacement for a published source file. */
export type InputEdit = { readonly path: string; readonly text: string };

export type InputEditor = {
  readonly element: HTMLElement;
  /** Returns the reader's text if it differs from the published one. */
  readonly getEdit: () => InputEdit | undefined;
};

/**
 * Creates a collapsed editor for one input file of a run. Calls `listInputPaths` and `readInput` only after the reader
 * expands it.
 */
export function createInputEditor(
  listInputPaths: () => Promise<readonly string[]>,
  readInput: (path: string) => Promise<string>,
): InputEditor {
  const fileSelect = element("select", { "aria-label": messages.editInputLabel });
  const field = element("textarea", { rows: 12, "aria-label": messages.editTextLabel });
  const status = element("p", { role: "status" });
  let loadedFile = { path: "", text: "" };
  const loadSelectedFile = async () => {
    const path = fileSelect.value;
    try {
      const text = await readInput(path);
      // Another file may have been chosen meanwhile.
      if (path !== fileSelect.value) return;
      status.textContent = "";
      // A file that was selected twice is fetched twice. The second response must not overwrite the reader's edit.
      if (path === loadedFile.path) return;
      loadedFile = { path, text };
      field.value = loadedFile.text;
    } catch {
      status.textContent = messages.inputFetchFailed;
    }
  };
  fileSelect.addEventListener("change", () => void loadSelectedFile());
  const details = element(
    "details",
    "edit",
    element("summary", "", messages.edit),
    element("p", "", messages.editHelp),
    fileSelect,
    field,
    status,
  );
  details.addEventListener("toggle", async () => {
    if (!details.open || fileSelect.options.length > 0) return;
    const paths = await listInputPaths().catch(() => []);
    fileSelect.append(...paths.map((path) => new Option(path, path)));
    await loadSelectedFile();
  });
  return {
    element: details,
    getEdit: () =>
      loadedFile.path === "" || field.value === loadedFile.text
        ? undefined
        : { path: loadedFile.path, text: field.value },
  };
}
