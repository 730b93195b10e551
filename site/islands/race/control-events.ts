/**
 * Calls `dispatch` with the command in the `data-does` attribute of each control that the reader uses. For an input
 * element, the input's value is appended to the command.
 */
export function listenToControls(host: HTMLElement, dispatch: (command: string) => void): void {
  host.addEventListener("click", ({ target }) => {
    const pressed = target instanceof Element ? target.closest<HTMLElement>("[data-does]") : null;
    if (pressed === null || pressed instanceof HTMLInputElement) return;
    dispatch(pressed.dataset["does"] ?? "");
  });
  host.addEventListener("input", ({ target }) => {
    if (target instanceof HTMLInputElement) dispatch(`${target.dataset["does"]} ${target.value}`);
  });
}
