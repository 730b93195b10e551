// Turns the recorded benchmark into one row for each workload and number of transfers in flight.
import { readFileSync, writeFileSync } from "node:fs";

const { figures } = JSON.parse(readFileSync("../../../../bench/results/admission.json", "utf8"));
const rows = figures.map(({ id, outcome }) => {
  if (outcome.status !== "measured") throw new Error(`${id} was not measured`);
  const [workload, inFlight] = id.split("-").slice(-2);
  return {
    workload,
    inFlight: Number(inFlight),
    ratio: outcome.ratio.median,
    service: outcome.value.median,
    sql: outcome.reference.median,
  };
});
writeFileSync("ratios.json", `${JSON.stringify(rows, null, 2)}\n`);
