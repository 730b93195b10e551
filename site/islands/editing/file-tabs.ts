import { editingWords } from "../../i18n/editing-words.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, element } from "../widget/elements.ts";

/** A file of an editor. Its tab shows the title, if there is one, and the path. */
export type TabFile<Name> = { readonly name: Name; readonly path: string; readonly title?: string };

const arrowSteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Creates the tabs that choose which file `place` shows. Arrow keys move between the visible ones. */
export function fileTabs<Name extends string>(
  files: readonly TabFile<Name>[],
  place: HTMLElement,
  onSelect: (name: Name) => void,
) {
  let selected = files[0]?.name;
  const tabs = files.map(({ name, path, title }, at) => {
    const label = title === undefined ? path : [`${title} `, element("code", "", path)];
    const id = `${place.id}-tab-${at}`;
    const attributes = { id, role: "tab", "data-tab": name, "aria-controls": place.id };
    return { name, tab: button(label, attributes, () => select(name)) };
  });
  const select = (chosen = selected): void => {
    selected = chosen;
    for (const { name, tab } of tabs) {
      tab.setAttribute("aria-selected", String(name === chosen));
      tab.tabIndex = name === chosen ? 0 : -1;
      if (name === chosen) place.setAttribute("aria-labelledby", tab.id);
    }
    if (chosen !== undefined) onSelect(chosen);
  };
  /** Shows one tab in the place of another. */
  const swap = (shown: Name, hidden: Name): void => {
    for (const { name, tab } of tabs) {
      if (name === shown || name === hidden) tab.hidden = name === hidden;
    }
    if (selected === hidden) select(shown);
  };
  const label = editingWords[pageLanguage].files;
  const host = element("div", { class: "tabs", role: "tablist", "aria-label": label });
  host.append(...tabs.map(({ tab }) => tab));
  host.addEventListener("keydown", (event) => {
    const step = arrowSteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const visible = tabs.filter(({ tab }) => !tab.hidden);
    const at = visible.findIndex(({ tab }) => tab === event.target);
    const next = visible.at((at + step) % visible.length);
    select(next?.name);
    next?.tab.focus();
  });
  select();
  return { host, select, swap };
}
