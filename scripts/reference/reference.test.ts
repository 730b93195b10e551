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
type Options = {\n\t/** The pool. */\n\tpool: Pool;\n};
/**
 * Opens it.
 *
 *     await open({ pool });
 */
export declare function open(options: Options): void;
/** @deprecated Use \`open\`. */
export declare const start: typeof open;
export { open as begin };
export {};`;
  const page = renderApiReference("tool", declarations);
  expect(page.slice(page.indexOf("## "))).toBe(
    [
      "## Functions and values",
      "### `open`",
      "```ts\nexport function open(options: Options): void;\n```",
      "Opens it.",
      "```ts\nawait open({ pool });\n```",
      "### `start`",
      "```ts\nexport const start: typeof open;\n```",
      "Deprecated. Use `open`.",
      "### `begin`",
      "```ts\nexport { open as begin };\n```",
      "## Types",
      "### `Options`",
      "```ts\ntype Options = {\n  /** The pool. */\n  pool: Pool;\n};\n```\n",
    ].join("\n\n"),
  );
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
