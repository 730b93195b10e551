// Turns the recorded benchmark into two tables, with one row for each workload and number of transfers in flight.
import { readFileSync, writeFileSync } from "node:fs";

const { figures } = JSON.parse(readFileSync("../../../../bench/results/admission.json", "utf8"));

const historyLabels = {
  hot: { ja: "ホット口座あり" },
  uniform: { ja: "偏りなし" },
};

const fundsLabels = {
  paying: { en: "One account pays", ja: "1口座から出金" },
  "sold-out": { en: "That account is empty", ja: "その口座が空" },
  "lacking-2": { en: "2% lack funds", ja: "2%が残高不足" },
  "lacking-20": { en: "20% lack funds", ja: "20%が残高不足" },
};

writeRows(
  "ratios.json",
  listLoads("history").map(({ workload, inFlight, id }) => ({
    workload,
    ...historyLabels[workload],
    inFlight,
    ...compareRates(id),
  })),
);

writeRows(
  "funds.json",
  listLoads("funds").map(({ workload, inFlight, id }) => ({
    workload,
    ...fundsLabels[workload],
    inFlight,
    connections: Number(/(\d+) connection/.exec(getFigure(id).reference.en)[1]),
    ...compareRates(id),
    batch: compareRates(id.replace("postgres-", "postgres-loop-")).sql,
  })),
);

function listLoads(family) {
  const pattern = new RegExp(`^admission/postgres-${family}-(.+)-(\\d+)$`);
  return figures.flatMap(({ id }) => {
    const match = pattern.exec(id);
    return match ? [{ workload: match[1], inFlight: Number(match[2]), id }] : [];
  });
}

/** Returns the median rates of the service and its baseline, and their quotient. */
function compareRates(id) {
  const { value, reference } = getFigure(id).outcome;
  const [service, sql] = [Math.round(value.median), Math.round(reference.median)];
  return { ratio: Number((service / sql).toFixed(2)), service, sql };
}

function getFigure(id) {
  const figure = figures.find((each) => each.id === id);
  if (figure?.outcome.status !== "measured") throw new Error(`${id} was not measured`);
  return figure;
}

function writeRows(file, rows) {
  writeFileSync(file, `${JSON.stringify(rows, null, 2)}\n`);
}
