import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { expect, test } from "vitest";
import { publishInto, refresh } from "../index.ts";
import { acceptAll, added, newProject, read, write } from "../runs/discovery/project.testing.ts";
import { audit, placeOf } from "./standalone/index.ts";

test.for([
  ["Windows-1252", "printf '\\2005\\n'", "windows-1252", "€5"],
  ["UTF-16 without a byte order mark", "printf '4\\0002\\000'", "utf-16le", "42"],
] as const)(
  "a marker must name %s to be published, but not to pass the audit of an earlier release's copy",
  async ([, command, encoding, value]) => {
    newProject({});
    await added("a/b", command);
    await acceptAll();
    const rerun = await refresh({});
    const declaration = `with encoding=${encoding}`;
    const declared = `<!-- receipts a/b stdout.txt /0 ${declaration} -->${value}<!-- /receipts -->`;
    const undeclared = declared.replace(declaration, " ".repeat(declaration.length));
    const publish = (page: string) => {
      write("dist/index.html", page);
      return publishInto("dist", rerun, { startedOn: new Date() });
    };
    await expect(publish(undeclared)).rejects.toThrow(/set encoding/);
    await publish(declared);
    expect(await audit(await placeOf("dist"))).toMatchObject({ figures: 1, problems: [] });

    const digest = (page: string) => sha256(Buffer.from(page));
    const execution = read("dist/execution.json").replace(digest(declared), digest(undeclared));
    write("dist/execution.json", execution);
    write("dist/index.html", undeclared);
    expect(await audit(await placeOf("dist"))).toMatchObject({ figures: 1, problems: [] });
  },
);
