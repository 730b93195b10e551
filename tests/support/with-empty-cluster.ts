import { registerHooks } from "node:module";

// Loaded before the tests. It gives the ledger the cluster that its bundles start from, since initdb takes
// longer than most tests.

const maker = new URL("../../scripts/programs/empty-cluster.ts", import.meta.url);
const source = `import { emptyClusterTar } from ${JSON.stringify(maker)};
  let made;
  export const emptyCluster = () => (made ??= emptyClusterTar().then((tar) => new Blob([tar])));`;

registerHooks({
  load: (url, context, next) =>
    url.endsWith("/ledger/store/empty-cluster.ts")
      ? { format: "module", source, shortCircuit: true }
      : next(url, context),
});
