import type axe from "axe-core";

/** An element as axe holds it during a run. */
type Held = {
  readonly actualNode: Element;
  readonly parent?: Held | null;
  getComputedStylePropertyValue(property: string): string;
};

type Colour = object | null;

/** The parts of axe's interface for custom rules that are used here, most of which its types leave out. */
type ForRules = {
  readonly utils: {
    getRule(id: string): { matches: (element: Element, held: Held) => boolean };
    getNodeFromTree(element: Element): Held;
  };
  readonly commons: {
    readonly dom: { getTextElementStack(element: Element): readonly (readonly Element[])[] };
    readonly color: {
      getBackgroundColor(element: Element): Colour;
      getForegroundColor(element: Element, noScroll: boolean, background: Colour): Colour;
      getContrast(background: Colour, foreground: Colour): number | null;
    };
  };
};

/**
 * Spares axe measuring the same contrast thousands of times, for one run; runs in the page. A text is left out
 * of the rule `color-contrast` only when axe has found enough contrast, for letters of any size, in another text of
 * the same colour that lies on the same backgrounds. Returns what makes the rule whole again.
 */
export function measureAlikeTextsOnce(engine: typeof axe): () => void {
  const { utils, commons } = engine as unknown as ForRules;
  const rule = utils.getRule("color-contrast");
  const { matches } = rule;
  /** What WCAG 2 asks of small letters. */
  const enough = 4.5;
  const readable = new Set<string>();

  const remembered = <Value>(of: (held: Held) => Value) => {
    const known = new Map<Held, Value>();
    return (held: Held): Value => {
      const value = known.get(held) ?? of(held);
      known.set(held, value);
      return value;
    };
  };
  const styles = (held: Held, ...properties: string[]): string =>
    properties.map((it) => held.getComputedStylePropertyValue(it)).join();
  /** Tells whether nothing shines through an element, nor through one around it. */
  const isSolid: (held: Held) => boolean = remembered(
    (held) =>
      styles(held, "opacity", "mix-blend-mode") === "1,normal" &&
      (held.parent == null || isSolid(held.parent)),
  );
  const backgroundOf = remembered((held) => styles(held, "background-color", "background-image"));

  /** Returns all that the contrast of an element's own text depends on, or `undefined` where that is more. */
  const lookOf = (held: Held): string | undefined => {
    const hasText = [...held.actualNode.childNodes].some(
      (it) => it instanceof Text && it.data.trim() !== "",
    );
    if (!hasText || styles(held, "text-shadow", "-webkit-text-stroke-width") !== "none,0px") return;
    const stacks = commons.dom.getTextElementStack(held.actualNode);
    const below = stacks.flat().map((it) => utils.getNodeFromTree(it));
    if (!isSolid(held) || !below.every(isSolid)) return;
    const backgrounds = below.map(backgroundOf).filter((it) => it !== "rgba(0, 0, 0, 0),none");
    return [styles(held, "color", "-webkit-text-fill-color"), ...backgrounds].join();
  };
  const isReadable = (element: Element): boolean => {
    const background = commons.color.getBackgroundColor(element);
    if (background === null) return false;
    const foreground = commons.color.getForegroundColor(element, false, background);
    return (commons.color.getContrast(background, foreground) ?? 0) > enough;
  };

  rule.matches = (element, held) => {
    const look = lookOf(held);
    if (look !== undefined && readable.has(look)) return false;
    if (!matches(element, held)) return false;
    if (look !== undefined && isReadable(element)) readable.add(look);
    return true;
  };
  return () => {
    rule.matches = matches;
  };
}
