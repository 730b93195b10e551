import { editingMessages } from "../../i18n/en/editing.ts";
import { pageLanguage } from "../widget/define.ts";
import { button, element } from "../widget/elements.ts";

/** A file in an editor. Its tab shows the optional title and the path. */
export type TabFile<Name> = { readonly name: Name; readonly path: string; readonly title?: string };

const arrowSteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Creates the tabs that select which file `panel` shows. Arrow keys move between the visible tabs. */
export function createFileTabs<Name extends string>(
  files: readonly TabFile<Name>[],
  panel: HTMLElement,
  onSelect: (name: Name) => void,
) {
  let selected = files[0]?.name;
  const tabs = files.map(({ name, path, title }, index) => {
    const label = title === undefined ? path : [`${title} `, element("code", "", path)];
    const id = `${panel.id}-tab-${index}`;
    const attributes = { id, role: "tab", "data-tab": name, "aria-controls": panel.id };
    return { name, tab: button(label, attributes, () => select(name)) };
  });
  const select = (chosen = selected): void => {
    selected = chosen;
    for (const { name, tab } of tabs) {
      tab.setAttribute("aria-selected", String(name === chosen));
      tab.tabIndex = name === chosen ? 0 : -1;
      if (name === chosen) panel.setAttribute("aria-labelledby", tab.id);
    }
    if (chosen !== undefined) onSelect(chosen);
  };
  /** Shows one tab instead of another. */
  const swap = (visibleName: Name, hiddenName: Name): void => {
    for (const { name, tab } of tabs) {
      if (name === visibleName || name === hiddenName) tab.hidden = name === hiddenName;
    }
    if (selected === hiddenName) select(visibleName);
  };
  const label = editingMessages[pageLanguage].files;
  const host = element("div", { class: "tabs", role: "tablist", "aria-label": label });
  host.append(...tabs.map(({ tab }) => tab));
  host.addEventListener("keydown", (event) => {
    const step = arrowSteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const visible = tabs.filter(({ tab }) => !tab.hidden);
    const index = visible.findIndex(({ tab }) => tab === event.target);
    const next = visible.at((index + step) % visible.length);
    select(next?.name);
    next?.tab.focus();
  });
  select();
  return { host, select, swap };
}
