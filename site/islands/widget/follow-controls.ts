// A control can change without an event that its widget sees: before the script has loaded, or when the browser restores
// the page after Back or a reload.

/** Calls `update` on input, and whenever the controls may differ from the result that the build rendered. */
export function followControls(host: HTMLElement, update: () => void): void {
  host.addEventListener("input", update);
  followRestoredControls(host, update);
}

/** Does the same as `followControls`, for a widget that listens to input by itself. */
export function followRestoredControls(host: HTMLElement, update: () => void): void {
  const check = (event?: PageTransitionEvent): void => {
    if (event?.persisted === true || listChangedControls(host).length > 0) update();
  };
  addEventListener("pageshow", check);
  check();
}

/** Lists the controls whose values are not those in the page's HTML. */
export function listChangedControls(host: HTMLElement): readonly Element[] {
  return [...host.querySelectorAll("input, textarea, select")].filter((control) => {
    if (control instanceof HTMLSelectElement) {
      const initial = [...control.options].findIndex((option) => option.defaultSelected);
      return control.selectedIndex !== Math.max(initial, 0);
    }
    const { type, value, defaultValue, checked, defaultChecked } = control as HTMLInputElement;
    if (type === "radio") return checked && !defaultChecked;
    return type === "checkbox" ? checked !== defaultChecked : value !== defaultValue;
  });
}
