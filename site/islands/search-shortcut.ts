// Opens the search with `/`, Ctrl+K or Cmd+K.

document.addEventListener("keydown", (event) => {
  const link = document.querySelector<HTMLAnchorElement>(".site-header a[aria-keyshortcuts]");
  if (link === null || event.defaultPrevented || !isSearchShortcut(event)) return;
  event.preventDefault();
  const field = document.querySelector<HTMLInputElement>("#query");
  if (field === null) location.href = `${link.href}#query`;
  else field.focus();
});

function isSearchShortcut({ key, ctrlKey, metaKey, altKey, shiftKey, target }: KeyboardEvent) {
  const isEditing =
    target instanceof HTMLElement &&
    (target.isContentEditable || target.matches("input, textarea, select"));
  // In a field, `/` is text, and on a Mac Ctrl+K deletes the rest of the line.
  if (isEditing || altKey) return false;
  return ctrlKey || metaKey ? key === "k" && !shiftKey : key === "/";
}
