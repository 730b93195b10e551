import { defineWidget, queryRequired } from "./widget/define.ts";

/** `<balance-switch>` has a toggle button, whose state selects one of the two cases that the build rendered. */
defineWidget("balance-switch", (host) => {
  const button = queryRequired(host, "button");
  button.addEventListener("click", () => {
    button.ariaPressed = String(button.ariaPressed !== "true");
  });
});
