import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { type Admission, decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import { inRoot } from "../common/paths.ts";

/** Draws the README's picture from an accepted admission. Run this script after that result changes. */

type AdmissionKey = Admission["keys"][number];
type Scale = (amount: string) => number;

export const picturePath = inRoot(".github", "admission.svg");

const run = "admission/escrow";
const [width, margin, rowHeight, firstRowY] = [720, 24, 44, 104];
/** The horizontal extent of the balance axis, in pixels. */
const axis = { left: 130, width: 520 };
const colours = {
  paper: "#fbfaf7",
  text: "#1c1b19",
  muted: "#615d55",
  rule: "#d9d5cb",
  band: "#1f6f4a",
  limit: "#a3262a",
};

/** Returns an SVG with one band for each account, from its lowest to its highest balance in any order. */
export function renderReadmePicture(): string {
  const { keys, operations, admitted } = decodeAdmission(
    readFileSync(inRoot("accepted", run, "admission.json"), "utf8"),
  );
  const amounts = keys.flatMap(({ interval, bounds }) => [
    interval.high,
    ...bounds.map(({ limit }) => limit),
  ]);
  const largest = Math.max(...amounts.map(Number));
  const toX: Scale = (amount) => Math.round(axis.left + (Number(amount) / largest) * axis.width);
  const height = firstRowY + keys.length * rowHeight + 16;
  const title = `yichus admits ${admitted.length} of ${operations.length} transfers as safe in any order`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="14">`,
    `<title>${title}</title>`,
    `<rect width="${width}" height="${height}" rx="8" fill="${colours.paper}"/>`,
    renderText(title, `x="${margin}" y="38" font-size="20" font-weight="bold"`),
    renderText(
      "Each bar spans the balances that an account can pass through. Red lines are its limits.",
      `x="${margin}" y="64"`,
      colours.muted,
    ),
    ...keys.flatMap((key, index) => renderAccount(key, firstRowY + index * rowHeight, toX)),
    renderText(
      `Drawn from the run ${run}`,
      `x="${margin}" y="${height - 18}" font-size="12"`,
      colours.muted,
    ),
    "</svg>\n",
  ].join("\n");
}

function renderAccount(
  { key, interval: { low, high }, bounds }: AdmissionKey,
  y: number,
  toX: Scale,
): readonly string[] {
  const middle = (toX(low) + toX(high)) / 2;
  return [
    renderText(`Account ${key}`, `x="${margin}" y="${y + 5}"`),
    `<path d="M${axis.left} ${y}h${axis.width}" stroke="${colours.rule}" stroke-width="2"/>`,
    `<path d="M${toX(low)} ${y}H${toX(high)}" stroke="${colours.band}" stroke-width="24"/>`,
    renderText(
      `${low} to ${high}`,
      `x="${middle}" y="${y + 5}" text-anchor="middle"`,
      colours.paper,
    ),
    ...bounds.map(
      ({ limit }) =>
        `<path d="M${toX(limit)} ${y - 16}v32" stroke="${colours.limit}" stroke-width="3"/>`,
    ),
  ];
}

function renderText(text: string, attributes: string, colour = colours.text): string {
  return `<text ${attributes} fill="${colour}">${escapeHtml(text)}</text>`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(picturePath, renderReadmePicture());
}
