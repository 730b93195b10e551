/** Calls `act` with the `data-does` of each control that the reader uses. An input adds its value. */
export function onControl(host: HTMLElement, act: (what: string) => void): void {
  host.addEventListener("click", ({ target }) => {
    const pressed = target instanceof Element ? target.closest<HTMLElement>("[data-does]") : null;
    if (pressed === null || pressed instanceof HTMLInputElement) return;
    act(pressed.dataset["does"] ?? "");
  });
  host.addEventListener("input", ({ target }) => {
    if (target instanceof HTMLInputElement) act(`${target.dataset["does"]} ${target.value}`);
  });
}
