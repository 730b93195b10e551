import { defineWidget, queryRequired } from "./widget/define.ts";

/** `<failed-transfer>` has a toggle button, whose state selects one of the two cases that the build rendered. */
defineWidget("failed-transfer", (host) => {
  const button = queryRequired(host, "button");
  button.addEventListener("click", () => {
    button.ariaPressed = String(button.ariaPressed !== "true");
  });
});
