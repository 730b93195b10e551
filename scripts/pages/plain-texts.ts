/** A node as axe holds it during a run, in one tree with what shadow trees hold. */
type Held = {
  readonly actualNode: Node;
  readonly parent?: Held | null;
  readonly children: readonly Held[];
};

type Colour = { readonly alpha: number; parseString(text: string): Colour };

/** The parts of axe's interface for custom rules that are used here, most of which its types leave out. */
type ForRules = {
  readonly utils: { getRule(id: string): { matches: (element: Element, held: Held) => boolean } };
  readonly commons: {
    readonly color: {
      readonly Color: new () => Colour;
      getContrast(background: Colour, foreground: Colour): number;
    };
  };
};

/** An element of the page. */
type Part = {
  readonly element: Element;
  readonly style: CSSStyleDeclaration;
  /** From its parent to the root. */
  readonly around: readonly Part[];
  readonly background: Colour;
  /** Whether it is seen, and nothing shines through it nor through a part around it. */
  readonly isSolid: boolean;
};

/**
 * A script for a page with axe. It spares axe, for one run, working out what lies on what where that cannot matter.
 * A text is left out of the rule `color-contrast` only when its colour has enough contrast, for letters of any size,
 * with every background that may lie under it. A link is left out of `link-in-text-block` only when it is underlined
 * and the text around it is not. The script's value is a function that makes the rules whole again.
 */
export const passOverPlainTexts = `(() => {
  ${[narrowRules, partsBelow, readableAmong, isUnderlinedAlone, remembered].join("\n")}
  return narrowRules(axe);
})()`;

function narrowRules({ utils, commons }: ForRules): () => void {
  const colourOf = remembered((text: string) => new commons.color.Color().parseString(text));
  const rootOf: (held: Held) => Held = remembered((held) =>
    held.parent == null ? held : rootOf(held.parent),
  );
  const pageOf = remembered((root: Held) => {
    const parts = partsBelow(root, colourOf);
    return { parts, isReadable: readableAmong([...parts.values()], colourOf, commons.color) };
  });
  const restorers = (["color-contrast", "link-in-text-block"] as const).map((id) => {
    const rule = utils.getRule(id);
    const { matches } = rule;
    rule.matches = (element, held) => {
      const { parts, isReadable } = pageOf(rootOf(held));
      const isPlain = id === "color-contrast" ? isReadable : isUnderlinedAlone;
      const part = parts.get(held);
      return (part === undefined || !isPlain(part)) && matches(element, held);
    };
    return () => Object.assign(rule, { matches });
  });
  return () => {
    for (const restore of restorers) restore();
  };
}

function partsBelow(root: Held, colourOf: (text: string) => Colour): ReadonlyMap<Held, Part> {
  const parts = new Map<Held, Part>();
  const add = (held: Held, around: readonly Part[]): void => {
    const element = held.actualNode;
    if (!(element instanceof Element)) return;
    const style = getComputedStyle(element);
    const isSolid =
      around[0]?.isSolid !== false &&
      `${style.opacity} ${style.mixBlendMode} ${style.visibility}` === "1 normal visible";
    const part = { element, style, around, background: colourOf(style.backgroundColor), isSolid };
    parts.set(held, part);
    const line = [part, ...around];
    for (const child of held.children) add(child, line);
  };
  add(root, []);
  return parts;
}

/** Returns a test of whether a part's letters are readable whichever of the page's backgrounds is on top. */
function readableAmong(
  parts: readonly Part[],
  colourOf: (text: string) => Colour,
  { getContrast }: ForRules["commons"]["color"],
): (part: Part) => boolean {
  /** What WCAG 2 asks of small letters. */
  const enough = 4.5;
  const isPainted = ({ background }: Part) => background.alpha > 0;
  const doubtfulFor = remembered((colour: Colour) => {
    const isDoubtful = remembered(
      (it: Colour) => it.alpha < 1 || getContrast(it, colour) <= enough,
    );
    return parts.filter((it) => isPainted(it) && (!it.isSolid || isDoubtful(it.background)));
  });
  const boxOf = remembered(({ element }: Part) => element.getBoundingClientRect());
  const scrolls = remembered(({ style }: Part) => /auto|scroll/.test(style.overflow));
  const meet = (a: DOMRect, b: DOMRect): boolean =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const holds = (a: DOMRect, b: DOMRect): boolean =>
    a.left <= b.left && b.right <= a.right && a.top <= b.top && b.bottom <= a.bottom;
  const covers = (ground: Part, part: Part): boolean =>
    ground === part ||
    (ground.element.getClientRects().length === 1 && holds(boxOf(ground), boxOf(part)));

  return (part) => {
    const { webkitTextFillColor, webkitTextStrokeWidth, textShadow } = part.style;
    const colour = colourOf(webkitTextFillColor);
    const isFlat = colour.alpha === 1 && textShadow === "none" && webkitTextStrokeWidth === "0px";
    const ground = isPainted(part) ? part : part.around.find(isPainted);
    if (!part.isSolid || !isFlat || ground === undefined) return false;
    const doubtful = doubtfulFor(colour);
    // What scrolls takes its texts over all that lies under it.
    const scrolling = doubtful.length === 0 ? [] : part.around.filter(scrolls);
    return doubtful.every((other) => {
      if (other === ground) return false;
      if (ground.around.includes(other)) return covers(ground, part);
      const moved = scrolling.filter((it) => !other.around.includes(it));
      return ![part, ...moved].some((it) => meet(boxOf(it), boxOf(other)));
    });
  };
}

function isUnderlinedAlone({ style, around }: Part): boolean {
  const isUnderlined = style.display === "inline" && style.textDecorationLine === "underline";
  return isUnderlined && around.every((it) => it.style.textDecorationLine === "none");
}

/** Returns the same function, which computes each value once. */
function remembered<Key, Value>(of: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    const value = known.get(key) ?? of(key);
    known.set(key, value);
    return value;
  };
}
