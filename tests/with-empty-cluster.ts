import { registerHooks } from "node:module";
import { inRoot } from "../scripts/paths.ts";

// Loaded before the tests. It gives the ledger the cluster that its bundles start from, since initdb takes
// longer than most tests.

const program = inRoot("scripts", "programs", "print-empty-cluster.ts");
const source = `import { execFileSync } from "node:child_process";
  const options = { env: { TZ: "UTC" }, maxBuffer: 2 ** 26 };
  let made;
  export const emptyCluster = async () =>
    (made ??= new Blob([execFileSync(process.execPath, [${JSON.stringify(program)}], options)]));`;

registerHooks({
  load: (url, context, next) =>
    url.endsWith("/ledger/store/empty-cluster.ts")
      ? { format: "module", source, shortCircuit: true }
      : next(url, context),
});
