import { command } from "@receipts/command-line/command-table.ts";
import { formatManPage } from "@receipts/command-line/manual.ts";
import { indexSchemasByName, renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import { expect, test } from "vitest";
import * as z from "zod";
import { renderApiReference } from "./api.ts";
import { renderCommandReference } from "./commands.ts";
import { renderFormatReference } from "./formats.ts";

test("the command reference lists each command with its options and notes, and escapes Markdown characters", () => {
  const greet = command({
    name: "greet",
    description: "greet <somebody>",
    notes: "Without --times it greets\nonce:\n  tool greet \\\n    Ann\n.Done",
    operands: { who: { description: "a name, or *" } },
    flags: { times: { valueName: "n", description: "one | two", default: 1 } },
    run: () => 0,
  });
  const manual = formatManPage({
    name: "tool",
    version: "1",
    description: "Greets.",
    commands: [greet],
  });
  const page = renderCommandReference("tool", manual);
  expect(page).toContain("\n\nGreets.\n\n");
  expect(page.slice(page.indexOf("## "))).toBe(
    [
      "## tool greet",
      "```text\ntool greet <who>\n```",
      "Greet \\<somebody\\>.",
      "| Argument or option | Description |\n| --- | --- |\n| `who` | a name, or \\* |\n| `--times <n>` | one \\| two (default: 1) |",
      "Without `--times` it greets once:",
      "```sh\ntool greet \\\n  Ann\n```",
      ".Done\n",
    ].join("\n\n"),
  );
});

test("the command reference rejects a man page request that it cannot convert", () => {
  expect(() => renderCommandReference("tool", ".IP x\n")).toThrow("unknown request .IP");
});

test("the API reference lists values before types, with comments, examples and aliases", () => {
  const declarations = `import { Pool } from "pg";
type Handle = {\n\t/** The pool. */\n\tpool: Pool;\n};
/**
 * Opens it.
 *
 *     await open();
 */
export declare function open(): Handle;
export declare function close(handle: Handle): void;
export { open as begin };
export {};`;
  const page = renderApiReference("tool", declarations);
  expect(page.slice(page.indexOf("## "))).toBe(
    [
      "## Functions and values",
      "### `open`",
      "```ts links=Handle#handle\nexport function open(): Handle;\n```",
      "Opens it.",
      "```ts\nawait open();\n```",
      "### `close`",
      "```ts links=Handle#handle\nexport function close(handle: Handle): void;\n```",
      "### `begin`",
      "```ts links=open#open\nexport { open as begin };\n```",
      "## Types",
      "### `Handle`",
      "```ts\ntype Handle = {\n  /** The pool. */\n  pool: Pool;\n};\n```\n",
    ].join("\n\n"),
  );
});

test.for([
  ["a named type", "options: Options", ["| `size?` | `number` | The size. |"]],
  ["an optional parameter", "options?: Options", ["| `size?` | `number` | The size. |"]],
  [
    "a Pick",
    'options: Pick<Base, "ids">',
    ["| `ids` | <code>readonly [Id](#id)\\[\\]</code> |  |"],
  ],
  [
    "an intersection with a union",
    "options: ({ a: 1 | 2 } | { b: true }) & Options",
    ["| `a?` | `1 \\| 2` |  |", "| `size?` | `number` | The size. |", "| `b?` | `true` |  |"],
  ],
  [
    "several objects",
    "name: string, input: { a: string }, options: Options",
    ["| `input.a` | `string` |  |", "| `options.size?` | `number` | The size. |"],
  ],
  [
    "a nested object",
    "options: { layout?: {\n/** The key. */\nkey: string } }",
    ["| `layout?` | `object` |  |", "| `layout.key` | `string` | The key. |"],
  ],
  ["no object", "names: readonly string[], id: Id", []],
] as const)(
  "the API reference lists the options of a function that takes %s",
  ([, parameters, rows]) => {
    const page = renderApiReference(
      "tool",
      `type Id = string;
type Base = { ids: readonly Id[]; other: string };
type Options = {\n/** The size. */\nsize?: number | undefined };
export declare function run(${parameters}): void;`,
    );
    expect(page.match(/^\| `.*/gm) ?? []).toEqual(rows);
  },
);

test("the API reference lists the options of a constant that has a method's type", () => {
  const page = renderApiReference(
    "tool",
    `type Write<Input> = { write(input: Input): void }["write"];
export declare const add: Write<{ title: string }>;`,
  );
  expect(page).toContain("| `title` | `string` |  |");
});

test("the API reference does not repeat the type of a table", () => {
  const page = renderApiReference(
    "tool",
    `export type Options = { size?: number };
export declare function open(options: Options): void;`,
  );
  expect(page.slice(page.indexOf("| Option"))).toBe(
    [
      "| Option | Type | Description |\n| --- | --- | --- |\n| `size?` | `number` |  |",
      "## Types",
      "### `Options`",
      "Its fields are listed under [`open`](#open).\n",
    ].join("\n\n"),
  );
});

test("the API reference lists a value that is not exported under the types that need it", () => {
  const page = renderApiReference(
    "tool",
    `declare const texts: { a: string };
export type Texts = typeof texts;
export default function tool(): Texts;`,
  );
  expect(page.match(/^##.*/gm)).toEqual([
    "## Functions and values",
    "### `tool`",
    "## Types",
    "### `texts`",
    "### `Texts`",
  ]);
});

test("the API reference turns a link tag into a link to its entry, or else into code", () => {
  const page = renderApiReference(
    "tool",
    `/** Takes an {@link Undo}, like {@link other}. */
export declare function undo(): void;
export type Undo = { /** See {@link undo}. */ id: string };`,
  );
  expect(page).toContain("Takes an [`Undo`](#undo-1), like `other`.");
  expect(page).toContain("/** See `undo`. */");
});

test("the format reference shows optional fields, unions, arrays and maps, and omits other programs' formats", () => {
  const toolSchema = z.object({
    schema: z.literal("tool.list/1"),
    note: z.string().nullable().optional(),
    kinds: z.array(z.enum(["a", "b"])),
    pair: z.tuple([z.int(), z.boolean()]),
    byName: z.record(z.string(), z.object({ count: z.int() })),
  });
  const otherSchema = z.object({ schema: z.literal("other.list/1") });
  const page = renderFormatReference(
    "tool",
    renderJsonSchemas(indexSchemasByName([toolSchema, otherSchema])),
  );
  expect(page.slice(page.indexOf("## "))).toBe(`## \`tool.list/1\`

[JSON Schema](/schemas/tool.list-1.json)

\`\`\`text
{
  schema: "tool.list/1"
  note?: string | null
  kinds: ("a" | "b")[]
  pair: [integer, boolean]
  byName: { [key]: { count: integer } }
}
\`\`\`
`);
});
