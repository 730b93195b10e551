import { element } from "./elements.ts";

/** Removes the notice of the widget in `host`. */
export function clearNotice(host: Element): void {
  host.querySelector(".widget-notice")?.remove();
}

/** Replaces the widget's notice. It appears at the widget's top, or at the end of `part`. */
export function showNotice(host: Element, text: string, part?: Element | null): void {
  const previous = host.querySelector(".widget-notice");
  // A screen reader announces every replacement, even with the same text.
  if (previous?.textContent === text && previous.parentElement === (part ?? host)) return;
  previous?.remove();
  const notice = element("p", { class: "widget-notice", role: "alert" }, text);
  if (part) part.append(notice);
  else host.prepend(notice);
}
