/**
 * Calls `dispatch` with the command in the `data-does` attribute of each control that the reader uses. For an input
 * element, the input's value is appended to the command.
 */
export function listenToControls(
  host: HTMLElement,
  dispatch: (command: string, control: HTMLElement) => void,
): void {
  host.addEventListener("click", ({ target, detail: clickCount }) => {
    const pressed = target instanceof Element ? target.closest<HTMLElement>("[data-does]") : null;
    if (pressed === null || pressed instanceof HTMLInputElement) return;
    const command = pressed.dataset["does"] ?? "";
    // "Your turn" replaces the button of the last step, so one quick click too many would discard the verdict.
    if (command !== "play" || clickCount <= 1) dispatch(command, pressed);
  });
  host.addEventListener("input", ({ target }) => {
    if (target instanceof HTMLInputElement)
      dispatch(`${target.dataset["does"]} ${target.value}`, target);
  });
}
