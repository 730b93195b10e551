import type { Page } from "playwright-core";

/** The result of tabbing through part of a page. Elements are identified by their name or text. */
export type KeyboardWalk = {
  /** The tab stops, in order. */
  readonly stops: readonly string[];
  /** Visible controls that Tab did not reach. */
  readonly unreachedControls: readonly string[];
  /** Stops that precede an earlier stop in document order. */
  readonly outOfOrderStops: readonly string[];
  /** Stops that have no focus outline or are outside the viewport. */
  readonly stopsWithoutVisibleFocus: readonly string[];
  /** Whether Tab leaves the element at its end, and Shift+Tab returns into it. */
  readonly canLeaveAndReturn: boolean;
};

const stopsMax = 400;

/**
 * Tabs through an element from its start to the first stop after it, and then one step back. Descends into shadow
 * trees. A radio group counts as one stop.
 */
export async function tabThroughElement(page: Page, selector: string): Promise<KeyboardWalk> {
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
  const stopsWithoutVisibleFocus: Element[] = [];
  const describeElement = (element: Element): string => {
    const label =
      element instanceof HTMLInputElement ? element.labels?.[0]?.textContent : undefined;
    const accessibleName =
      element.getAttribute("aria-label") ?? element.getAttribute("name") ?? label;
    return `${element.localName} ${accessibleName ?? element.textContent?.trim().slice(0, 40) ?? ""}`;
  };
  const listDescendants = (root: ParentNode): readonly Element[] =>
    [...root.querySelectorAll("*")].flatMap((element) =>
      element.shadowRoot === null ? [element] : [element, ...listDescendants(element.shadowRoot)],
    );
  const getFocused = (): Element | null => {
    let active = document.activeElement;
    while (active?.shadowRoot?.activeElement != null) active = active.shadowRoot.activeElement;
    return active;
  };
  const isControl = (element: Element): boolean => {
    if (!(element instanceof HTMLElement) || element.tabIndex < 0 || !element.checkVisibility())
      return false;
    if (element.matches(":disabled") || element.closest("[inert]") !== null) return false;
    // A radio group is entered at its checked button.
    return !(element instanceof HTMLInputElement && element.type === "radio" && !element.checked);
  };
  const hasVisibleFocus = (element: Element): boolean => {
    const outlined = [element, element.closest(".cm-editor")].some((part) => {
      if (part === null) return false;
      const { outlineStyle, outlineWidth } = getComputedStyle(part);
      return outlineStyle !== "none" && Number.parseFloat(outlineWidth) >= 1;
    });
    const { width, height, top, bottom } = element.getBoundingClientRect();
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
        tries < 1000 && stopsWithoutVisibleFocus.length === 0 && !hasVisibleFocus(active);
        tries += 1
      ) {
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
      if (!hasVisibleFocus(active)) stopsWithoutVisibleFocus.push(active);
      return true;
    },
    end: (hasLeft) => {
      host.removeAttribute("tabindex");
      const descendants = listDescendants(host);
      const focusedAfterReturn = getFocused();
      const positions = stops.map((element) => descendants.indexOf(element));
      return {
        stops: stops.map(describeElement),
        unreachedControls: descendants
          .filter((element) => isControl(element) && !stops.includes(element))
          .map(describeElement),
        outOfOrderStops: stops
          .filter((_, index) => (positions[index] ?? 0) < (positions[index - 1] ?? -1))
          .map(describeElement),
        stopsWithoutVisibleFocus: stopsWithoutVisibleFocus.map(describeElement),
        canLeaveAndReturn:
          hasLeft && focusedAfterReturn !== null && descendants.includes(focusedAfterReturn),
      };
    },
  };
}
