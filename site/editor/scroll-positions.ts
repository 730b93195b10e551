import type { EditorView } from "@codemirror/view";
import { findFirstDefinition } from "./first-definition.ts";

/** Scrolls an editor that shows several files in turn. `EditorView.scrollIntoView` would also scroll the page. */
export function createScrollPositions(view: EditorView) {
  const tops = new Map<string, number>();
  // CodeMirror scrolls in the next frame. Until then, the position is not one that the reader has chosen.
  let isScrollPending = false;
  const write = (top: number): void => {
    view.scrollDOM.scrollTo({ top });
    isScrollPending = false;
  };
  const scrollTo = (read: () => number): void => {
    isScrollPending = true;
    view.requestMeasure({ key: tops, read, write });
  };
  const getTop = (offset: number) => view.lineBlockAt(offset).top;
  return {
    /** Also scrolls to the top, because CodeMirror would carry another position over to the next file. */
    leave: (name: string) => {
      if (!isScrollPending) tops.set(name, view.scrollDOM.scrollTop);
      view.scrollDOM.scrollTop = 0;
    },
    /** Scrolls to where the reader left the file, or else to its first definition. */
    restore: (name: string) =>
      scrollTo(() => tops.get(name) ?? getTop(findFirstDefinition(view.state.doc.toString()))),
    center: (offset: number) => scrollTo(() => getTop(offset) - view.scrollDOM.clientHeight / 2),
  };
}
