import { auditMessages } from "../../i18n/en/audit.ts";
import { pageLanguage } from "../widget/define.ts";
import { element } from "../widget/elements.ts";
import { setOptions } from "../widget/fields.ts";
import { showLoading } from "../widget/show-loading.ts";

const messages = auditMessages[pageLanguage];

/** The reader's replacement for a published source file. */
export type InputEdit = { readonly path: string; readonly text: string };

export type InputEditor = {
  readonly element: HTMLElement;
  /** Returns the reader's texts that differ from the published ones. */
  readonly getEdits: () => readonly InputEdit[];
};

/**
 * Creates a collapsed editor for the input files of runs. Calls `listInputPaths` and `readInput` only after the reader
 * expands it.
 */
export function createInputEditor(
  listInputPaths: () => Promise<readonly string[]>,
  readInput: (path: string) => Promise<string>,
): InputEditor {
  const fileSelect = element("select", { "aria-label": messages.editInputLabel });
  const field = element("textarea", {
    rows: 12,
    readonly: true,
    "aria-label": messages.editTextLabel,
  });
  const status = element("p", { role: "status" });
  /** The files that have been fetched, by path. Each keeps its edits while another is selected. */
  const files = new Map<string, { readonly published: string; text: string }>();
  const update = async () => {
    if (fileSelect.options.length === 0) {
      const paths = await showLoading(status, listInputPaths());
      if (paths === undefined) return;
      setOptions(
        fileSelect,
        paths.map((value) => ({ value, text: value })),
      );
    }
    const path = fileSelect.value;
    field.readOnly = !files.has(path);
    field.value = files.get(path)?.text ?? "";
    const published = await showLoading(
      status,
      Promise.resolve(files.get(path)?.published ?? readInput(path)),
    );
    if (published === undefined || files.has(path)) return;
    files.set(path, { published, text: published });
    if (path === fileSelect.value) await update();
  };
  fileSelect.addEventListener("change", () => void update());
  field.addEventListener("input", () => {
    const file = files.get(fileSelect.value);
    if (file !== undefined) file.text = field.value;
  });
  const details = element(
    "details",
    "edit",
    element("summary", "", messages.edit),
    element("p", "", messages.editHelp),
    fileSelect,
    field,
    status,
  );
  details.addEventListener("toggle", () => {
    if (details.open) void update();
  });
  return {
    element: details,
    getEdits: () =>
      [...files].flatMap(([path, { published, text }]) =>
        text === published ? [] : { path, text },
      ),
  };
}
