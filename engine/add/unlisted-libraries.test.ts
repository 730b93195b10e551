import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { newProject } from "../runs/discovery/project.testing.ts";
import type { Accesses } from "../runs/execution/tracing/accesses.ts";
import { findUnlistedLibraries } from "./unlisted-libraries.ts";

const site = ".venv/lib/python3.12/site-packages";
const installed = {
  [`${site}/chart_kit-1.2.dist-info/METADATA`]:
    'Name: Chart_Kit\nVersion: 1.2\nRequires-Dist: six>=1\nRequires-Dist: pyyaml; extra == "all"\n',
  [`${site}/chart_kit-1.2.dist-info/RECORD`]: "charts/__init__.py,,\n",
  [`${site}/six-1.17.dist-info/METADATA`]: "Name: six\nVersion: 1.17\n",
  [`${site}/six-1.17.dist-info/RECORD`]: "six.py,,\n",
  [`${site}/pyyaml-6.0.dist-info/METADATA`]: "Name: PyYAML\nVersion: 6.0\n",
  [`${site}/pyyaml-6.0.dist-info/RECORD`]: "yaml/__init__.py,,\n",
};
const charts = ["charts/__init__.py", "six.py"];

test.for([
  [charts, {}, "chart-kit==1.2"],
  [charts, { "requirements.txt": "# chart-kit\nsix\n" }, "chart-kit==1.2"],
  [charts, { "requirements.txt": "chart.kit>=1\r\n" }, undefined],
  [charts, { "pyproject.toml": 'dependencies = ["Chart-Kit"]' }, undefined],
  [[...charts, "yaml/__init__.py"], { "requirements.txt": "chart-kit" }, "pyyaml==6.0"],
  [["__pycache__/six.cpython-312.pyc"], {}, "six==1.17"],
] as const)("a command that imports %j, with %j, lacks %s", async ([files, lists, expected]) => {
  newProject({ ...installed, ...lists });
  const project = new Map(files.map((name) => [`${site}/${name}`, { uses: new Set(["read"]) }]));
  const accesses = { project, machine: new Map() } as unknown as Accesses;
  const pins = await findUnlistedLibraries(
    { directory: "." } as Run,
    accesses,
    async () => undefined,
  );
  expect(pins).toEqual(expected ? [expected] : []);
});
