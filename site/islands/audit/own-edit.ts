import { auditWords } from "../../i18n/audit-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { element } from "../widget/elements.ts";

const words = auditWords[pageLanguage];

/** A text that a reader puts in the place of a published source. */
export type OwnEdit = { readonly path: string; readonly text: string };

export type EditField = {
  readonly element: HTMLElement;
  /** Returns the reader's text if it differs from the published one. */
  readonly edit: () => OwnEdit | undefined;
};

/** Creates a folded editor for one input of the runs. Calls `list` and `read` only after the reader unfolds it. */
export function editField(
  list: () => Promise<readonly string[]>,
  read: (path: string) => Promise<string>,
): EditField {
  const choice = element("select", { "aria-label": words.editWhich });
  const field = element("textarea", { rows: 12, "aria-label": words.editText });
  const status = element("p", { role: "status" });
  let published = { path: "", text: "" };
  const show = async () => {
    const path = choice.value;
    try {
      const text = await read(path);
      // Another file may have been chosen meanwhile.
      if (path !== choice.value) return;
      status.textContent = "";
      // A file that was chosen twice arrives twice. The second copy must not replace the reader's edit.
      if (path === published.path) return;
      published = { path, text };
      field.value = published.text;
    } catch {
      status.textContent = words.editUnreachable;
    }
  };
  choice.addEventListener("change", () => void show());
  const whole = element(
    "details",
    "edit",
    element("summary", "", words.edit),
    element("p", "", words.editHelp),
    choice,
    field,
    status,
  );
  whole.addEventListener("toggle", async () => {
    if (!whole.open || choice.options.length > 0) return;
    const paths = await list().catch(() => []);
    choice.append(...paths.map((path) => new Option(path, path)));
    await show();
  });
  return {
    element: whole,
    edit: () =>
      published.path === "" || field.value === published.text
        ? undefined
        : { path: published.path, text: field.value },
  };
}
