import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";

/** Returns the path of a run's output in the project. */
export function getOutputPath({ directory }: Run, { name }: { readonly name: string }): string {
  return path.posix.join(directory, name);
}

/** Lists the outputs of a run, files first, each with the name of the `file` in which it is stored. */
export function listRunOutputs({ products, byproducts }: Run) {
  return [
    ...products.map((each) => ({ ...each, part: "product" as const, file: each.name })),
    ...byproducts.map((each) => ({
      ...each,
      part: "byproduct" as const,
      file: `${each.name}.txt`,
    })),
  ];
}

/** Lists the outputs of a run that its entry does not mark as withheld. */
export function listPublicOutputs(run: Run) {
  return listRunOutputs({ ...run, products: run.products.filter((output) => !isWithheld(output)) });
}
