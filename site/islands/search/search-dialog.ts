import { queryRequired } from "../widget/define.ts";
import { lazy } from "../widget/load.ts";
import { showLoading } from "../widget/show-loading.ts";

// Opens the search dialog with `/`, Ctrl+K or Cmd+K. The search page has no dialog, so there the keys focus its field.
// The dialog opens before the search code has loaded, so that no keystroke is lost.

const dialog = document.querySelector<HTMLDialogElement>(".search-dialog");
const form = queryRequired(document, "form.search");
const field = queryRequired<HTMLInputElement>(form, "input");
const loadResults = lazy(async () => (await import("./results.ts")).mountResults());

document.addEventListener("keydown", (event) => {
  if (event.defaultPrevented || !isSearchShortcut(event)) return;
  event.preventDefault();
  if (dialog !== null) {
    form.hidden = false;
    dialog.showModal();
    void showResults();
  }
  field.focus();
  field.select();
});

dialog?.addEventListener("submit", async (event) => {
  event.preventDefault();
  await showResults();
  if (dialog.open) dialog.querySelector("a")?.click();
});

dialog?.addEventListener("keydown", (event) => {
  if (event.key !== "Escape" || event.isComposing) return;
  // In a search field, the browser would clear the text instead.
  event.preventDefault();
  // Until the next frame, the hidden field would keep the focus, and take `/` as text.
  field.blur();
  dialog.close();
});

dialog?.addEventListener("click", ({ target, clientX, clientY }) => {
  const { left, right, top, bottom } = dialog.getBoundingClientRect();
  const isOutside = clientX < left || clientX > right || clientY < top || clientY > bottom;
  // A result can be on the current page, which the dialog would still cover.
  const isControl = target instanceof Element && target.closest("a, button") !== null;
  if (isControl || (target === dialog && isOutside)) dialog.close();
});

async function showResults(): Promise<void> {
  const status = queryRequired(document, ".search-status");
  await (await showLoading(status, loadResults()))?.();
}

function isSearchShortcut(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  // The code editor is in a shadow tree, where `event.target` would be the tree's host.
  const [target] = event.composedPath();
  const isEditing = target instanceof HTMLElement && target.matches(":read-write, select");
  // In a field, `/` is text, and on a Mac Ctrl+K deletes the rest of the line.
  const isTextKey = key === "/" || (ctrlKey && navigator.userAgent.includes("Mac"));
  if (altKey || (isEditing && isTextKey)) return false;
  return ctrlKey || metaKey ? key === "k" && !shiftKey : key === "/";
}
