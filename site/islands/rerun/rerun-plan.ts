/** What the page knows of a run that a browser can repeat. */
export type RerunPlan = {
  readonly worker: "solver" | "ledger";
  readonly args: readonly string[];
  readonly exitCode: number;
  readonly inputs: readonly PlannedFile[];
  /** The output files, including `stdout.txt` and `stderr.txt`. */
  readonly products: readonly PlannedFile[];
};

export type PlannedFile = {
  /** The path as it appears in the command. */
  readonly name: string;
  readonly url: string;
  /** The digest of the file that the build published. */
  readonly sha256: string;
};

/** The part of a manifest's row that a rerun needs, with every digest there. */
export type PlannedRun = {
  readonly id: string;
  readonly directory: string;
  readonly command: readonly string[];
  readonly exitCode: number;
  readonly materials: readonly Digested[];
  readonly products: readonly Digested[];
  /** The output streams: `stdout`, `stderr`. */
  readonly byproducts: readonly Digested[];
  /** Which program of the page repeats it: `solver` or `ledger`. */
  readonly worker?: string | undefined;
};

type Digested = { readonly name: string; readonly sha256: string };

/** Returns the command and file addresses for repeating a run of the site at `base`. */
export function planOf(run: PlannedRun, base: string): RerunPlan {
  const said = run.byproducts.map(({ name, sha256 }) => ({ name: `${name}.txt`, sha256 }));
  return {
    worker: run.worker === "ledger" ? "ledger" : "solver",
    args: run.command.slice(1),
    exitCode: run.exitCode,
    inputs: run.materials.map(({ name, sha256 }) => ({
      name: fromFolder(run.directory, name),
      url: `${base}sources/${name}`,
      sha256,
    })),
    products: [...run.products, ...said].map(({ name, sha256 }) => ({
      name,
      url: `${base}artifacts/${run.id}/${name}`,
      sha256,
    })),
  };
}

/** Returns `path` relative to `folder`. Both are given from the repository root. */
export function fromFolder(folder: string, path: string): string {
  const at = folder.split("/");
  const to = path.split("/");
  const differs = at.findIndex((part, index) => part !== to[index]);
  const shared = differs === -1 ? at.length : differs;
  return [...at.slice(shared).map(() => ".."), ...to.slice(shared)].join("/");
}
