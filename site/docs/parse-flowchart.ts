export type Flowchart = {
  readonly nodes: readonly { readonly id: string; readonly lines: readonly string[] }[];
  readonly edges: readonly FlowchartEdge[];
};

export type FlowchartEdge = {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly isDotted: boolean;
};

/** `-->` or `-.->`, or with a label `-- text -->` or `-. text .->`. */
const arrowPattern = / (-->|-\.->|-- .+? -->|-\. .+? \.->) /;

const nodePattern = /^(\w+)(?:\["([^"]*)"\])?$/;

/** Parses the subset of Mermaid that the manuals use: one arrow per line of a top-down flowchart. Throws for the rest. */
export function parseFlowchart(source: string): Flowchart {
  const [header, ...lines] = source.trim().split(/\s*\n\s*/);
  if (header !== "flowchart TD") throw createError(header ?? "");
  const labels = new Map<string, string>();
  const edges = lines.flatMap((line) => {
    const readNodes = (text: string | undefined): readonly string[] =>
      (text?.split(" & ") ?? []).map((node) => {
        const [, id, label] = nodePattern.exec(node) ?? [];
        if (id === undefined) throw createError(line);
        labels.set(id, label ?? labels.get(id) ?? id);
        return id;
      });
    const [left, arrow = "", right, ...rest] = line.split(arrowPattern);
    if (rest.length > 0) throw createError(line);
    const [sources, targets] = [readNodes(left), readNodes(right)];
    const label = / "?(.+?)"? \S+$/.exec(arrow)?.[1] ?? "";
    const isDotted = arrow.startsWith("-.");
    return sources.flatMap((from) => targets.map((to) => ({ from, to, label, isDotted })));
  });
  return { nodes: [...labels].map(([id, label]) => ({ id, lines: label.split("<br>") })), edges };
}

function createError(line: string): Error {
  return new Error(
    `The Mermaid line \`${line}\` cannot be drawn. Start with \`flowchart TD\`, and write one arrow per line, as in \`a["A"] -- label --> b\`.`,
  );
}
