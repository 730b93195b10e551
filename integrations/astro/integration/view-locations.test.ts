import { expect, test } from "vitest";
import { addLocations } from "./view-locations.ts";

const head = 'import { Rounds, Verdicts as V } from "@receipts/astro/yichus";\n\n';

test.for([
  ['<Rounds run="a" />', '<Rounds where={"p.mdx:3"} run="a" />'],
  ["A\n\n<V\n/>", 'A\n\n<V where={"p.mdx:5"}\n/>'],
  ["<Verdicts /> <RoundsOfMine />"],
  ["`<Rounds />`"],
  ["```mdx\n<Rounds />\n```"],
])("only an imported view outside code gets its line: %j", async ([body, located = body]) => {
  expect(await addLocations(head + body, "p.mdx")).toBe(head + located);
});
