import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/**
 * Replaces the selection with typed text, before the browser does. Chromium would keep the colour of the replaced text
 * in a `style` attribute, which the content security policy forbids.
 */
export const typeOverSelection: Extension = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data, cancelable }, view) => {
    const { state } = view;
    if (inputType !== "insertText" || data === null || !cancelable || state.selection.main.empty)
      return false;
    view.dispatch(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});
