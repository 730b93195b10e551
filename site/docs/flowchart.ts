import { Graph, layout } from "@dagrejs/dagre";
import { element, type Markup, type MarkupElement } from "@receipts/markup/markup.ts";
import type { Flowchart, FlowchartEdge } from "./parse-flowchart.ts";

// Mermaid itself needs a browser and writes inline styles, which the content security policy forbids.

type Point = { readonly x: number; readonly y: number };
type Box = Partial<Point> & { readonly width: number; readonly height: number };
type Route = Box & { readonly points?: readonly Point[] };

/** The size of the diagram's monospace text, in SVG units. */
const characterWidth = 7.3;
const lineHeight = 16;

/** Draws a flowchart as SVG. Its description lists the arrows. */
export function renderFlowchart({ nodes, edges }: Flowchart): MarkupElement {
  const graph = new Graph();
  graph.setGraph({ nodesep: 16, edgesep: 14, ranksep: 34, marginx: 4, marginy: 4 });
  const boxes = nodes.map(({ id, lines }) => {
    const box: Box = measureText(lines, 8);
    graph.setNode(id, box);
    return { lines, box };
  });
  const routes = edges.map((edge) => {
    const route: Route = edge.label === "" ? { width: 0, height: 0 } : measureText([edge.label], 0);
    graph.setEdge(edge.from, edge.to, Object.assign(route, { labelpos: "c" }));
    return { edge, route };
  });
  // The layout adds the positions to the boxes and routes.
  layout(graph);
  const { width = 0, height = 0 } = graph.graph();
  const getName = (id: string) => nodes.find((node) => node.id === id)?.lines[0] ?? id;
  const description = edges.map(({ from, to }) => `${getName(from)} → ${getName(to)}`).join("; ");
  // The graph's size covers its boxes, but an arrow can pass outside them.
  const xs = routes.flatMap(({ route }) => route.points ?? []).map(({ x }) => x);
  const [left, right] = [Math.min(0, ...xs) - 2, Math.max(width, ...xs) + 2];
  const viewBox = [left, 0, right - left, height].map(Math.round).join(" ");
  return element(
    "svg",
    { class: "flowchart", viewBox, role: "img", "aria-label": description },
    routes.map(({ edge, route }) => renderArrow(edge, route)),
    routes.map(({ edge, route }) => (edge.label === "" ? "" : renderText([edge.label], route))),
    boxes.map(({ lines, box }) => element("g", {}, renderFrame(box), renderText(lines, box))),
  );
}

function measureText(lines: readonly string[], padding: number): Box {
  const columns = Math.max(...lines.map(({ length }) => length));
  return {
    width: columns * characterWidth + 2 * padding,
    height: lines.length * lineHeight + 2 * padding,
  };
}

function renderArrow({ isDotted }: FlowchartEdge, { points = [] }: Route): Markup {
  const [before, tip] = points.slice(-2);
  if (before === undefined || tip === undefined) throw new Error("an arrow was not laid out");
  const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  const transform = `translate(${formatPoint(tip)}) rotate(${Math.round(angle)})`;
  return [
    element("polyline", { class: isDotted && "dotted", points: points.map(formatPoint).join(" ") }),
    element("path", { d: "M0 0l-8 -3.5v7z", transform }),
  ];
}

function renderFrame({ x = 0, y = 0, width, height }: Box): Markup {
  const corner = { x: Math.round(x - width / 2), y: Math.round(y - height / 2) };
  return element("rect", { ...corner, width: Math.round(width), height, rx: 2 });
}

function renderText(lines: readonly string[], { x = 0, y = 0 }: Box): Markup {
  const top = y - ((lines.length - 1) * lineHeight) / 2;
  return lines.map((line, index) =>
    element("text", { x: Math.round(x), y: Math.round(top + index * lineHeight) }, line),
  );
}

function formatPoint({ x, y }: Point): string {
  return `${Math.round(x)},${Math.round(y)}`;
}
