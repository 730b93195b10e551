import { getStore, type StateGraph } from "./interleavings.ts";
import { copyVector } from "./vector-table.ts";

/** Returns the values of the cells in a node. */
export function getCells(graph: StateGraph, node: number): Int32Array {
  return copyVector(graph.stores, getStore(graph, node), new Int32Array(graph.stores.width));
}
