/** The text areas of a `Rerun`, one for each editable input. */
export type Editors = {
  readonly read: () => readonly string[];
  /** Returns whether the editors have exactly these texts. */
  readonly have: (texts: readonly string[]) => boolean;
  readonly published: readonly string[];
  readonly reset: () => void;
  readonly setReadOnly: (isReadOnly: boolean) => void;
};

/** Connects the editors and their tabs. */
export function enableEditors(host: HTMLElement, onInput: () => void): Editors {
  const areas = [...host.querySelectorAll("textarea")];
  const tabs = [...host.querySelectorAll<HTMLElement>("[role=tab]")];
  enableTabs(tabs, host.querySelectorAll<HTMLElement>("[role=tabpanel]"));
  const markTabs = () => {
    for (const [index, area] of areas.entries())
      tabs[index]?.toggleAttribute("data-edited", area.value !== area.defaultValue);
  };
  for (const area of areas) {
    area.oninput = () => {
      markTabs();
      onInput();
    };
  }
  return {
    read: () => areas.map(({ value }) => value),
    have: (texts) => areas.every(({ value }, index) => value === texts[index]),
    published: areas.map(({ defaultValue }) => defaultValue),
    reset() {
      for (const area of areas) area.value = area.defaultValue;
      markTabs();
    },
    setReadOnly(isReadOnly) {
      for (const area of areas) area.readOnly = isReadOnly;
    },
  };
}

function enableTabs(tabs: readonly HTMLElement[], panels: NodeListOf<HTMLElement>): void {
  const select = (selected: HTMLElement) => {
    for (const [index, tab] of tabs.entries()) {
      tab.setAttribute("aria-selected", String(tab === selected));
      tab.tabIndex = tab === selected ? 0 : -1;
      panels[index]?.toggleAttribute("hidden", tab !== selected);
    }
    selected.focus();
  };
  for (const [index, tab] of tabs.entries()) {
    const targets: Readonly<Record<string, HTMLElement | undefined>> = {
      ArrowLeft: tabs.at(index - 1),
      ArrowRight: tabs[(index + 1) % tabs.length],
      Home: tabs[0],
      End: tabs.at(-1),
    };
    tab.onclick = () => select(tab);
    tab.onkeydown = (event) => {
      const target = targets[event.key];
      if (target === undefined) return;
      event.preventDefault();
      select(target);
    };
  }
}
