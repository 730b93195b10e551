/** A fragment of a page as data, so that the build and the browser render it with the same code. */
export type Markup = string | MarkupElement | undefined | readonly Markup[];

export type MarkupElement = {
  readonly tag: string;
  readonly attributes: Attributes;
  readonly children: readonly Markup[];
  /** JSON pointers to the parts of a result that contain the numbers in this element. */
  readonly sources?: readonly string[];
};

/**
 * An element's attributes. A value of `false` or `undefined` omits the attribute, and `true` renders it without a
 * value.
 */
export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

export function element(
  tag: string,
  attributes: Attributes = {},
  ...children: readonly Markup[]
): MarkupElement {
  return { tag, attributes, children };
}

/** Records where an element's numbers come from, so that the build can mark them for the audit. */
export function withSources(target: MarkupElement, ...sources: readonly string[]): MarkupElement {
  return { ...target, sources };
}

/** Returns the attributes that are set, as pairs of name and text. */
export function toAttributePairs(attributes: Attributes): readonly (readonly [string, string])[] {
  return Object.entries(attributes).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    return [[name, value === true ? "" : String(value)] as const];
  });
}

/** Creates a verdict label, to which the style sheet adds a shape and a colour. */
export function createVerdictBadge(verdict: string, label: string): MarkupElement {
  return element("span", { class: `mark ${verdict}` }, label);
}
