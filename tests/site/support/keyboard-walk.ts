import type { Page } from "playwright-core";

/** The result of tabbing through part of a page. Elements are identified by their name or text. */
export type KeyboardWalk = {
  /** The tab stops, in order. */
  readonly stops: readonly string[];
  /** Visible controls that Tab did not reach. */
  readonly missed: readonly string[];
  /** Stops that precede an earlier stop in document order. */
  readonly backward: readonly string[];
  /** Stops that have no focus outline or are outside the viewport. */
  readonly unseen: readonly string[];
  /** Whether Tab leaves the element at its end, and Shift+Tab returns into it. */
  readonly leaves: boolean;
};

const stopsMax = 400;

/**
 * Tabs through an element from its start to the first stop after it, and then one step back. Descends into shadow
 * trees. A radio group counts as one stop.
 */
export async function walkByKeyboard(page: Page, selector: string): Promise<KeyboardWalk> {
  await page.evaluate(beginWalk, selector);
  let isInside = true;
  for (let index = 0; isInside && index < stopsMax; index += 1) {
    await page.keyboard.press("Tab");
    isInside = await page.evaluate(async () => (await window.keyboardWalk?.recordStop()) === true);
  }
  await page.keyboard.press("Shift+Tab");
  return page.evaluate((hasLeft) => {
    if (window.keyboardWalk === undefined) throw new Error("no walk has begun");
    return window.keyboardWalk.end(hasLeft);
  }, !isInside);
}

declare global {
  interface Window {
    keyboardWalk?: {
      readonly recordStop: () => Promise<boolean>;
      readonly end: (hasLeft: boolean) => KeyboardWalk;
    };
  }
}

/** Runs in the page. Moves the focus to the start of the element, and records each stop. */
function beginWalk(selector: string): void {
  const host = document.querySelector<HTMLElement>(selector);
  if (host === null) throw new Error(`no element matches ${selector}`);
  const stops: Element[] = [];
  const unseen: Element[] = [];
  const describeElement = (it: Element): string => {
    const label = it instanceof HTMLInputElement ? it.labels?.[0]?.textContent : undefined;
    const accessibleName = it.getAttribute("aria-label") ?? it.getAttribute("name") ?? label;
    return `${it.localName} ${accessibleName ?? it.textContent?.trim().slice(0, 40) ?? ""}`;
  };
  const listDescendants = (root: ParentNode): readonly Element[] =>
    [...root.querySelectorAll("*")].flatMap((it) =>
      it.shadowRoot === null ? [it] : [it, ...listDescendants(it.shadowRoot)],
    );
  const getFocused = (): Element | null => {
    let active = document.activeElement;
    while (active?.shadowRoot?.activeElement != null) active = active.shadowRoot.activeElement;
    return active;
  };
  const isControl = (it: Element): boolean => {
    if (!(it instanceof HTMLElement) || it.tabIndex < 0 || !it.checkVisibility()) return false;
    if (it.matches(":disabled") || it.closest("[inert]") !== null) return false;
    // A radio group is entered at its checked button.
    return !(it instanceof HTMLInputElement && it.type === "radio" && !it.checked);
  };
  const hasVisibleFocus = (it: Element): boolean => {
    const outlined = [it, it.closest(".cm-editor")].some((part) => {
      if (part === null) return false;
      const { outlineStyle, outlineWidth } = getComputedStyle(part);
      return outlineStyle !== "none" && Number.parseFloat(outlineWidth) >= 1;
    });
    const { width, height, top, bottom } = it.getBoundingClientRect();
    return outlined && width > 0 && height > 0 && bottom > 0 && top < innerHeight;
  };
  host.tabIndex = -1;
  host.focus();
  window.keyboardWalk = {
    recordStop: async () => {
      const active = getFocused();
      const isInside = active !== null && listDescendants(host).includes(active);
      if (!isInside) return false;
      stops.push(active);
      // An editor draws its outline some time after it gets the focus, so wait for it. Stop waiting once any stop has
      // failed this check.
      for (
        let tries = 0;
        tries < 1000 && unseen.length === 0 && !hasVisibleFocus(active);
        tries += 1
      ) {
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
      if (!hasVisibleFocus(active)) unseen.push(active);
      return true;
    },
    end: (hasLeft) => {
      host.removeAttribute("tabindex");
      const all = listDescendants(host);
      const focusedAfterReturn = getFocused();
      const positions = stops.map((it) => all.indexOf(it));
      return {
        stops: stops.map(describeElement),
        missed: all.filter((it) => isControl(it) && !stops.includes(it)).map(describeElement),
        backward: stops
          .filter((_, index) => (positions[index] ?? 0) < (positions[index - 1] ?? -1))
          .map(describeElement),
        unseen: unseen.map(describeElement),
        leaves: hasLeft && focusedAfterReturn !== null && all.includes(focusedAfterReturn),
      };
    },
  };
}
