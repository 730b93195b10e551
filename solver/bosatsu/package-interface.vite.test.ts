import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { compile } from "./compile.ts";
import { evaluate } from "./evaluate/evaluate.ts";
import { createLibraryExternals } from "./evaluate/externals.ts";
import { collectTransitiveImports } from "./evaluate/transitive-imports.ts";
import { getLibraryPackageNames } from "./library-selection.ts";
import {
  decodeInterface,
  decodeValues,
  encodeInterface,
  encodeValues,
  getValuesKey,
} from "./package-interface.ts";
import { loadLibraryPackage } from "./shipped-library.ts";
import type { CheckedPackage } from "./tree/checked.ts";
import type { Source } from "./tree/source.ts";

test.each(getLibraryPackageNames())(
  "the interface of library package %s is unchanged by encoding and decoding",
  (name) => {
    const fullPackage = loadLibraryPackage(name);
    const requested: string[] = [];
    const decoded = decodeInterface(encodeInterface(fullPackage), {
      values: () => {
        requested.push("values");
        return fullPackage.resolved.values;
      },
      checked: () => {
        requested.push("checked");
        return fullPackage;
      },
    });
    expect({ ...decoded.resolved }).toEqual(fullPackage.resolved);
    expect(decodeValues(encodeValues(fullPackage.resolved))).toEqual(fullPackage.resolved.values);
    expect(decoded.types).toEqual(fullPackage.types);
    expect(decoded.valueTypes).toEqual(fullPackage.valueTypes);
    requested.length = 0;
    expect(decoded.resolved.values).toBe(fullPackage.resolved.values);
    expect(decoded.exprTypes).toBe(fullPackage.exprTypes);
    expect(decoded.patternTypes).toBe(fullPackage.patternTypes);
    expect(decoded.localTypes).toBe(fullPackage.localTypes);
    expect(requested).toEqual(["values", "checked", "checked", "checked"]);
  },
);

test("compiling with precompiled interfaces gives the same results as without", async () => {
  const interfaces = Object.fromEntries(
    getLibraryPackageNames().flatMap((name) => [
      [name, encodeInterface(loadLibraryPackage(name))],
      [getValuesKey(name), encodeValues(loadLibraryPackage(name).resolved)],
    ]),
  );
  vi.resetModules();
  vi.doMock("./library/interfaces.ts", () => ({ libraryInterfaces: interfaces }));
  const { compile: compileWithInterfaces } = await import("./compile.ts");
  const directory = join(import.meta.dirname, "../../content/demos/language");
  // The build compiles every demo with the interfaces.
  const names = includesNightly ? readdirSync(directory) : ["library-json.bosatsu"];
  const demos = names.map((name): Source => {
    return { path: name, text: readFileSync(join(directory, name), "utf8") };
  });
  const invalidSource: Source = {
    path: "wrong.bosatsu",
    text: "package Wrong\nfrom Bosatsu/Json import JNul, parse_Jsn, follow\nx = add(1, True)\n",
  };
  const sources = [...demos, invalidSource];
  const [fromSources, fromInterfaces] = [compile(sources), compileWithInterfaces(sources)];
  expect(fromInterfaces.problems).toEqual(fromSources.problems);
  expect(fromSources.problems.length).toBe(4);
  expect(fromInterfaces.packages.map(listValueTypes)).toEqual(
    fromSources.packages.map(listValueTypes),
  );
  const needed = collectTransitiveImports(fromInterfaces.packages, "Conformance/Library/Json");
  const evaluation = evaluate(
    needed,
    createLibraryExternals(() => {}),
  );
  const [text] = [evaluation.value("Bosatsu/Json", "nan_text")];
  expect(text).toBe("NaN:0x7ff8000000000000");
});

function listValueTypes({ resolved, valueTypes }: CheckedPackage) {
  return [resolved.path, [...valueTypes]];
}
