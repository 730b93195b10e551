import { type Extension, StateEffect, StateField } from "@codemirror/state";
import {
  type Command,
  EditorView,
  hoverTooltip,
  keymap,
  showTooltip,
  type Tooltip,
} from "@codemirror/view";

export type TypeInfo = {
  readonly name: string;
  readonly region: { readonly start: number; readonly end: number };
  readonly types: readonly string[];
};

export type TypeSource = (offset: number) => Promise<TypeInfo | undefined>;

/** Shows a name's type in a tooltip on hover or on Ctrl+I. Ctrl+I also announces the type to screen readers. */
export function createTypeTooltipExtension(source: TypeSource, noTypeMessage: string): Extension {
  const hover = hoverTooltip(async (_, offset) => {
    const info = await source(offset);
    return info === undefined ? null : createTooltip(info);
  });
  const keys = keymap.of([
    { key: "Mod-i", run: showAtCursor(source, noTypeMessage), preventDefault: true },
    { key: "Escape", run: hideTooltip },
  ]);
  return [hover, keys, tooltipField];
}

const setTooltip = StateEffect.define<TypeInfo | undefined>();

const tooltipField = StateField.define<Tooltip | null>({
  create: () => null,
  update(tooltip, { effects, docChanged, selection }) {
    const effect = effects.find((candidate) => candidate.is(setTooltip));
    if (effect !== undefined)
      return effect.value === undefined ? null : createTooltip(effect.value);
    return docChanged || selection !== undefined ? null : tooltip;
  },
  provide: (field) => showTooltip.from(field),
});

function showAtCursor(source: TypeSource, noTypeMessage: string): Command {
  return (view) => {
    const { state } = view;
    void source(state.selection.main.head).then((info) => {
      // Discard the result if the text or selection has changed. Other updates, such as new diagnostics, do not make
      // it stale.
      const { doc, selection } = view.state;
      if (doc !== state.doc || !selection.eq(state.selection)) return;
      const announcement = info === undefined ? noTypeMessage : formatTypeLines(info).join("\n");
      view.dispatch({ effects: [setTooltip.of(info), EditorView.announce.of(announcement)] });
    });
    return true;
  };
}

const hideTooltip: Command = (view) => {
  if (view.state.field(tooltipField) === null) return false;
  view.dispatch({ effects: setTooltip.of(undefined) });
  return true;
};

function formatTypeLines({ name, types }: TypeInfo): readonly string[] {
  const [first = "", ...others] = types;
  return [name === "" ? first : `${name}: ${first}`, ...others.map((type) => `= ${type}`)];
}

function createTooltip(info: TypeInfo): Tooltip {
  return {
    pos: info.region.start,
    end: info.region.end,
    above: true,
    create: () => {
      const dom = document.createElement("div");
      dom.className = "type-found";
      for (const line of formatTypeLines(info)) {
        const row = document.createElement("p");
        row.textContent = line;
        dom.append(row);
      }
      return { dom };
    },
  };
}
