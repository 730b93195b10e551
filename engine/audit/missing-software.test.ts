import { expect, test } from "vitest";
import type { Accesses } from "../runs/execution/tracing/accesses.ts";
import { createTraceParser } from "../runs/execution/tracing/parse-trace.ts";
import { listSoftware } from "../runs/execution/tracing/software.ts";
import { findMissingSoftware } from "./missing-software.ts";

// biome-ignore format: one case per line
test.for([
  ["/usr/bin/jq", "sh: 1: jq: not found", "jq"],
  ["/usr/bin/jq", "run.sh: line 2: jq: command not found", "jq"],
  ["/usr/bin/ruby", "/usr/bin/env: ‘ruby’: No such file or directory", "ruby"],
  ["/usr/bin/dot", "Error: spawnSync dot ENOENT", "dot"],
  ["/usr/lib/python3/dist-packages/__pycache__/six.cpython-311.pyc", "ModuleNotFoundError: No module named 'six'", "six"],
  ["/opt/lib/site-packages/numpy/core/a.py", "ModuleNotFoundError: No module named 'numpy.old'", undefined],
  ["/opt/lib/site-packages/numpy-1.0.dist-info/METADATA", "ModuleNotFoundError: No module named 'numpy'", undefined],
  ["/usr/lib/node_modules/a/node_modules/@b/c/index.js", "Error: Cannot find module '@b/c/util'", "@b/c"],
  ["/usr/lib/R/site-library/data.table/R/data.table", "Error in library(data.table) : there is no package called ‘data.table’", "data.table"],
  ["/var/lib/gems/3.1.0/gems/kramdown-2.4.0/lib/kramdown.rb", "cannot load such file -- kramdown (LoadError)", "kramdown"],
  ["/usr/share/perl5/Text/CSV.pm", "Can't locate Text/CSV.pm in @INC", "Text/CSV"],
  ["/usr/lib/libGL.so.1", "ImportError: libGL.so.1: cannot open shared object file", "libGL"],
  ["/usr/bin/jq", "jq: error: data.json: No such file or directory", undefined],
] as const)("if the publisher used %s, the error %j reports %s as missing", ([file, error, expected]) => {
  const parser = createTraceParser("/project");
  parser.add(`1 ${file.includes("/bin/") ? "execve" : "open"}("${file}", O_RDONLY) = 0`);
  const accesses: Accesses = { machine: parser.finish().paths, project: new Map(), withoutGit: new Map(), hidden: new Map(), missedAbove: [], missedHomeLibrary: false, usedNetwork: false, probedStandardInput: false };
  const recorded = listSoftware({ accesses, readOnly: [] });
  expect(findMissingSoftware(recorded, { stderr: Buffer.from(error) })?.name).toBe(expected);
});
