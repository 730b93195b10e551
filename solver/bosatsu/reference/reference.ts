import { getCommentAbove } from "../inspect/comment-above.ts";
import { findNameRegion } from "../inspect/definitions.ts";
import { foldAliases, toAlias } from "../inspect/fold-aliases.ts";
import { formatType } from "../report/type-text.ts";
import type { CheckedPackage } from "../tree/checked.ts";
import type { ConstructorDeclaration, TypeDeclaration } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";

/** The API documentation of a package, in source order. */
export type PackageReference = {
  readonly package: string;
  /** The doc comment at the top of the file. `about` is the published JSON key for a doc comment. */
  readonly about: string;
  readonly types: readonly DescribedType[];
  readonly values: readonly DescribedValue[];
};

type DescribedType = {
  readonly name: string;
  /** The declaration in source syntax. Constructors appear only if the package exports them. */
  readonly declaration: string;
  /** The doc comment above the type's declaration. */
  readonly about: string;
};

type DescribedValue = {
  readonly name: string;
  readonly type: string;
  /** The parameter names, if the value is a `def`. */
  readonly parameters: readonly string[];
  /** The doc comment above the value's definition. */
  readonly about: string;
};

/** Builds the API reference of a package: each exported type and value, with the comment above its definition. */
export function buildReference(
  { resolved, valueTypes }: CheckedPackage,
  text: string,
): PackageReference {
  const { exports, types, values } = resolved;
  const aliases = types.flatMap((type) => toAlias(type, type.name));
  const describedValues = exports.flatMap((item) => {
    if (item.tag !== "value") return [];
    const value = values.find((it) => it.name === item.global);
    const type = valueTypes.get(item.global);
    if (value === undefined || type === undefined) return [];
    const { region } = value;
    return [
      {
        name: item.name,
        type: formatType(foldAliases(type, aliases)),
        parameters: findParameterNames(text, region, item.name),
        about: getCommentAbove(text, region),
        start: region.start,
      },
    ];
  });
  return {
    package: resolved.name,
    about: getCommentAbove(text, resolved.headerRegion),
    types: types.flatMap((type) => {
      const item = exports.find((it) => it.tag === "type" && it.name === type.name);
      if (item?.tag !== "type") return [];
      const declaration = formatDeclaration(type, item.constructors, text);
      return [{ name: type.name, declaration, about: getCommentAbove(text, type.region) }];
    }),
    values: describedValues
      .toSorted((one, other) => one.start - other.start)
      .map(({ start: _, ...value }) => value),
  };
}

function formatDeclaration(
  type: TypeDeclaration,
  exportsConstructors: boolean,
  text: string,
): string {
  const { name, params, body, region } = type;
  const head = `${name}${params.length === 0 ? "" : `[${params.map((it) => it.name).join(", ")}]`}`;
  if (body.tag === "alias") return `type ${head} = ${formatType(body.type)}`;
  if (body.tag === "external" || !exportsConstructors) return `type ${head}`;
  const isStruct = text.startsWith("struct", region.start);
  if (isStruct) return `struct ${head}${formatFields(body.constructors[0])}`;
  return `enum ${head}:\n${body.constructors.map((it) => `  ${it.name}${formatFields(it)}`).join("\n")}`;
}

function formatFields(declared: ConstructorDeclaration | undefined): string {
  const fields = declared?.fields ?? [];
  const existentialNames = declared?.existentials.map((it) => it.name) ?? [];
  const existentialList = existentialNames.length === 0 ? "" : `[${existentialNames.join(", ")}]`;
  const fieldTexts = fields.map(({ name, type }) => `${name}: ${formatType(type)}`);
  return fields.length === 0 ? existentialList : `${existentialList}(${fieldTexts.join(", ")})`;
}

/** Returns the parameter names in the first parameter list of a `def`. Parameters that are not plain names are skipped. */
function findParameterNames(text: string, region: Region, name: string): readonly string[] {
  const { end } = findNameRegion(text, region, name);
  const list = /^(?:\[[^(]*?\])?\(([^()]*(?:\([^()]*\)[^()]*)*)\)/.exec(
    text.slice(end, region.end),
  );
  return [...(list?.[1] ?? "").matchAll(/(?:^|,)\s*([a-z]\w*)\s*(?=:|,|$)/g)].flatMap(
    ([, it]) => it ?? [],
  );
}

/** Writes a reference as Markdown. */
export function formatReference({ package: name, about, types, values }: PackageReference): string {
  const sections = [
    `# ${name}`,
    about,
    ...formatSection(
      "Types",
      types.map(({ declaration, about: comment }) => formatEntry(declaration, comment)),
    ),
    ...formatSection(
      "Values",
      values.map(({ name: value, type, parameters, about: comment }) => {
        const parameterComment =
          parameters.length === 0 ? "" : `# ${value}(${parameters.join(", ")})\n`;
        return formatEntry(`${parameterComment}${value}: ${type}`, comment);
      }),
    ),
  ];
  return `${sections.filter((it) => it !== "").join("\n\n")}\n`;
}

function formatSection(title: string, entries: readonly string[]): readonly string[] {
  return entries.length === 0 ? [] : [`## ${title}`, ...entries];
}

function formatEntry(code: string, docComment: string): string {
  return `\`\`\`bosatsu\n${code}\n\`\`\`${docComment === "" ? "" : `\n\n${docComment}`}`;
}
