/** A node of axe's virtual tree, which includes the contents of shadow trees. */
type VirtualNode = {
  readonly actualNode: Node;
  readonly parent?: VirtualNode | null;
  readonly children: readonly VirtualNode[];
};

type Colour = { readonly alpha: number; parseString(text: string): Colour };

/**
 * The parts of axe's API for custom rules that this file uses. Most of them are missing from axe's own type
 * declarations.
 */
type AxeInternals = {
  readonly utils: {
    getRule(id: string): { matches: (element: Element, node: VirtualNode) => boolean };
  };
  readonly commons: {
    readonly color: {
      readonly Color: new () => Colour;
      getContrast(background: Colour, foreground: Colour): number;
    };
  };
};

/** An element of the page. */
type StyledElement = {
  readonly element: Element;
  readonly style: CSSStyleDeclaration;
  /** The ancestors, from the parent to the root. */
  readonly ancestors: readonly StyledElement[];
  readonly background: Colour;
  /** Whether the element and all its ancestors are visible, opaque and not blended. */
  readonly isSolid: boolean;
};

/**
 * A script to evaluate in a page that has axe loaded. It speeds up one axe run by skipping the overlap computation for
 * elements where overlap cannot affect the result. Text is excluded from the `color-contrast` rule only if its colour
 * has enough contrast, at any font size, with every background that may be under it. A link is excluded from
 * `link-in-text-block` only if it is underlined and the surrounding text is not. The script evaluates to a function
 * that restores the rules.
 */
export const axePrefilterScript = `(() => {
  ${[narrowRules, collectElements, createReadabilityCheck, isUnderlinedAlone, memoize].join("\n")}
  return narrowRules(axe);
})()`;

function narrowRules({ utils, commons }: AxeInternals): () => void {
  const parseColour = memoize((text: string) => new commons.color.Color().parseString(text));
  const findRoot: (node: VirtualNode) => VirtualNode = memoize((node) =>
    node.parent == null ? node : findRoot(node.parent),
  );
  const analyzePage = memoize((root: VirtualNode) => {
    const elements = collectElements(root, parseColour);
    return {
      elements,
      isReadable: createReadabilityCheck([...elements.values()], parseColour, commons.color),
    };
  });
  const restorers = (["color-contrast", "link-in-text-block"] as const).map((id) => {
    const rule = utils.getRule(id);
    const { matches } = rule;
    rule.matches = (element, node) => {
      const { elements, isReadable } = analyzePage(findRoot(node));
      const canSkip = id === "color-contrast" ? isReadable : isUnderlinedAlone;
      const styled = elements.get(node);
      return (styled === undefined || !canSkip(styled)) && matches(element, node);
    };
    return () => Object.assign(rule, { matches });
  });
  return () => {
    for (const restore of restorers) restore();
  };
}

function collectElements(
  root: VirtualNode,
  parseColour: (text: string) => Colour,
): ReadonlyMap<VirtualNode, StyledElement> {
  const elements = new Map<VirtualNode, StyledElement>();
  const add = (node: VirtualNode, ancestors: readonly StyledElement[]): void => {
    const element = node.actualNode;
    if (!(element instanceof Element)) return;
    const style = getComputedStyle(element);
    const isSolid =
      ancestors[0]?.isSolid !== false &&
      `${style.opacity} ${style.mixBlendMode} ${style.visibility}` === "1 normal visible";
    const styled = {
      element,
      style,
      ancestors,
      background: parseColour(style.backgroundColor),
      isSolid,
    };
    elements.set(node, styled);
    const childAncestors = [styled, ...ancestors];
    for (const child of node.children) add(child, childAncestors);
  };
  add(root, []);
  return elements;
}

/**
 * Returns a predicate that tests whether an element's text has enough contrast with every background that may be under
 * it.
 */
function createReadabilityCheck(
  elements: readonly StyledElement[],
  parseColour: (text: string) => Colour,
  { getContrast }: AxeInternals["commons"]["color"],
): (styled: StyledElement) => boolean {
  /** The contrast ratio that WCAG 2 requires for small text. */
  const contrastMin = 4.5;
  const hasBackground = ({ background }: StyledElement) => background.alpha > 0;
  const findLowContrastBackgrounds = memoize((colour: Colour) => {
    const mayLackContrast = memoize(
      (it: Colour) => it.alpha < 1 || getContrast(it, colour) <= contrastMin,
    );
    return elements.filter(
      (it) => hasBackground(it) && (!it.isSolid || mayLackContrast(it.background)),
    );
  });
  const getBox = memoize(({ element }: StyledElement) => element.getBoundingClientRect());
  const isScrollable = memoize(({ style }: StyledElement) => /auto|scroll/.test(style.overflow));
  const overlaps = (a: DOMRect, b: DOMRect): boolean =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const contains = (a: DOMRect, b: DOMRect): boolean =>
    a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom;
  const covers = (backdrop: StyledElement, styled: StyledElement): boolean =>
    backdrop === styled ||
    (backdrop.element.getClientRects().length === 1 && contains(getBox(backdrop), getBox(styled)));

  return (styled) => {
    const { webkitTextFillColor, webkitTextStrokeWidth, textShadow } = styled.style;
    const colour = parseColour(webkitTextFillColor);
    const isPlainOpaqueText =
      colour.alpha === 1 && textShadow === "none" && webkitTextStrokeWidth === "0px";
    const backdrop = hasBackground(styled) ? styled : styled.ancestors.find(hasBackground);
    if (!styled.isSolid || !isPlainOpaqueText || backdrop === undefined) return false;
    const lowContrastBackgrounds = findLowContrastBackgrounds(colour);
    // Scrolling can move a text over any background under its scroll container.
    const scrollContainers =
      lowContrastBackgrounds.length === 0 ? [] : styled.ancestors.filter(isScrollable);
    return lowContrastBackgrounds.every((other) => {
      if (other === backdrop) return false;
      if (backdrop.ancestors.includes(other)) return covers(backdrop, styled);
      const independentScrollers = scrollContainers.filter((it) => !other.ancestors.includes(it));
      return ![styled, ...independentScrollers].some((it) => overlaps(getBox(it), getBox(other)));
    });
  };
}

function isUnderlinedAlone({ style, ancestors }: StyledElement): boolean {
  const isUnderlined = style.display === "inline" && style.textDecorationLine === "underline";
  return isUnderlined && ancestors.every((it) => it.style.textDecorationLine === "none");
}

/** Returns a version of the function that computes each value once. */
function memoize<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const cache = new Map<Key, Value>();
  return (key) => {
    const value = cache.get(key) ?? compute(key);
    cache.set(key, value);
    return value;
  };
}
