# Executes the cells of a Receipts notebook.
"""Usage: python3 run_cells.py post.cells.py

The cells run in order and share their names. Each shows its prints, its last expression
and its matplotlib figures. A line in double brackets announces a cell, an inline value, a
written table, picture or formula, or the end.

Receipts copied this file here, and never replaces it. To get a newer one, delete it and
accept again. It needs only the standard library.
"""

from __future__ import annotations

import ast
import builtins
import csv
import html
import importlib.machinery
import itertools
import os
import random
import re
import sys
import traceback
import types
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

# A table with more rows than pandas' display.max_rows is cut to this many.
SHORT_TABLE_ROWS = 10

DRIVER = os.path.abspath(__file__)
DIRECTORY = os.getcwd()
output_numbers = itertools.count(1)


class Cell(NamedTuple):
    name: str
    may_fail: bool
    # Blank lines precede the code, so that its line numbers are those of the script.
    code: str


class UnshowableError(Exception):
    """A page cannot show a value. This stops even a cell that may fail."""


def main() -> None:
    del sys.argv[0]
    script = os.path.abspath(sys.argv[0])
    with open(script, encoding="utf-8") as file:
        cells = list(split_cells(file.read()))
    names = prepare_session(script)
    for cell in cells:
        announce(cell.name)
        try:
            run_cell(cell, script, names)
        except (Exception, SystemExit) as error:
            sys.exit(format_failure(error, cell, script))
    announce(f"end of {len(cells)}")


def split_cells(source: str) -> Iterator[Cell]:
    """Reads Jupytext's percent format, with titles such as `cell 2 may fail`."""
    parts = re.split(r"(?m)^# %% ((?:cell|value) \d+)( may fail)?\n", source)
    line = parts[0].count("\n") + 1
    for name, may_fail, code in zip(parts[1::3], parts[2::3], parts[3::3]):
        yield Cell(name, bool(may_fail), "\n" * line + code)
        line += code.count("\n") + 1


def prepare_session(script: str) -> dict[str, Any]:
    """Makes the cells repeatable and windowless, and returns their namespace."""
    stdout: Any = sys.stdout
    stdout.reconfigure(encoding="utf-8", line_buffering=True)
    os.environ["MPLBACKEND"] = "Agg"
    random.seed(0)
    sys.meta_path.insert(0, LibraryAdapter())
    vars(builtins)["display"] = display
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    module.__file__ = script
    return vars(module)


def announce(text: str) -> None:
    print(f"\n[[{text}]]", file=sys.__stdout__, flush=True)


def run_cell(cell: Cell, script: str, names: dict[str, Any]) -> None:
    try:
        if cell.name.startswith("value"):
            value = eval(compile(cell.code, script, "eval", dont_inherit=True), names)
            print_text(value, str(value))
        else:
            value = execute(cell.code, script, names)
            # What a drawing function returns only repeats the picture.
            if not (list_figures() and is_drawing(value)):
                display(value)
    except UnshowableError:
        raise
    except (Exception, SystemExit) as error:
        if not cell.may_fail:
            raise
        print(describe_error(error))
    show_figures()


def execute(code: str, script: str, names: dict[str, Any]) -> object:
    """Returns the value of the last expression, unless a semicolon follows it."""
    tree = ast.parse(code, script)
    last = tree.body[-1] if tree.body else None
    if not isinstance(last, ast.Expr):
        exec(compile(tree, script, "exec", dont_inherit=True), names)
        return None
    tree.body.pop()
    exec(compile(tree, script, "exec", dont_inherit=True), names)
    expression = ast.Expression(last.value)
    value = eval(compile(expression, script, "eval", dont_inherit=True), names)
    line = code.split("\n")[(last.end_lineno or 0) - 1]
    rest = line.encode()[last.end_col_offset :]
    return None if rest.lstrip().startswith(b";") else value


def describe_error(error: BaseException) -> str:
    """Returns the type and the message, without the paths that Python adds."""
    message = error.msg if isinstance(error, SyntaxError) else str(error)
    if isinstance(error, ImportError):
        message = re.sub(r" \(/[^)]*\)$", "", message)
    return type(error).__name__ + (f": {message}" if message else "")


def format_failure(error: BaseException, cell: Cell, script: str) -> str:
    """Returns a traceback with only the author's frames."""
    frames = [
        frame
        for frame in traceback.extract_tb(error.__traceback__)
        if frame.filename.startswith(DIRECTORY + os.sep) and frame.filename != DRIVER
    ]
    if not frames and not isinstance(error, SyntaxError):
        # The cell has ended, and its value or figure cannot be shown.
        last_line = cell.code.rstrip().count("\n") + 1
        frames = [traceback.FrameSummary(script, last_line, "<module>")]
    ending = traceback.format_exception_only(type(error), error)
    return "".join(traceback.format_list(frames) + ending).rstrip()


# Values


def display(*values: Any) -> None:
    for value in values:
        if is_table(value):
            write_table(value)
        elif is_instance(value, "matplotlib.figure", "Figure"):
            write_figure(value)
        elif tex := find_formula(value):
            with open(create_output("tex"), "w", encoding="utf-8") as file:
                file.write(tex + "\n")
        elif value is not None:
            print_text(value, repr(value))


def is_instance(value: object, module: str, name: str) -> bool:
    """Checks for a library's class without importing the library."""
    return isinstance(value, getattr(sys.modules.get(module), name, ()))


def is_rich(value: object) -> bool:
    """Returns whether Jupyter would show something other than the value's text."""
    kinds = "html markdown latex png jpeg svg json javascript mimebundle".split()
    methods = ["_ipython_display_", *(f"_repr_{kind}_" for kind in kinds)]
    return any(hasattr(type(value), method) for method in methods)


def print_text(value: object, text: str) -> None:
    is_placeholder = re.fullmatch(r"<.*>|[\w.]+\(\.\.\.\)", text)
    if hasattr(type(value), "_ipython_display_") or (is_placeholder and is_rich(value)):
        raise UnshowableError(f"a page cannot show this {type(value).__name__}")
    # An address differs in each execution.
    print(text if isinstance(value, str) else re.sub(r" at 0x[0-9a-f]+(?=>)", "", text))


def find_formula(value: Any) -> str | None:
    tex = value._repr_latex_() if hasattr(type(value), "_repr_latex_") else None
    found = re.fullmatch(r"\$+(?:\\displaystyle)?([^$]+)\$+", str(tex).strip())
    return found[1].strip() if found else None


def create_output(extension: str) -> str:
    name = f"cell-output-{next(output_numbers)}.{extension}"
    announce(f"file {name}")
    return os.path.join(DIRECTORY, name)


# Tables


def is_table(value: Any) -> bool:
    if is_styler(value):
        return True
    is_data = any(is_instance(value, "pandas", it) for it in ("DataFrame", "Series"))
    return is_data and not value.empty


def is_styler(value: object) -> bool:
    return is_instance(value, "pandas.io.formats.style", "Styler")


def write_table(value: Any) -> None:
    """Keeps only the text of pandas' HTML, so that a value reads as it does in Jupyter."""
    if is_styler(value):
        page = value.to_html(sparse_index=False, sparse_columns=False)
        header, *rows = parse_table(page)
        count = len(rows)
        if value.caption:
            print(value.caption)
    else:
        if value.ndim == 1:
            value = value.to_frame("value" if value.name is None else value.name)
        count = len(value)
        page = value.head(count_shown_rows(count)).to_html(sparsify=False)
        header, *rows = parse_table(page)
    shown = count_shown_rows(count)
    with open(create_output("csv"), "w", encoding="utf-8", newline="") as file:
        # Quotes keep a semicolon from being taken for the separator.
        writer = csv.writer(file, lineterminator="\n", quoting=csv.QUOTE_ALL)
        writer.writerows([header, *rows[:shown]])
    if shown < count:
        print(f"[{count - shown} of {count} rows omitted]")


def count_shown_rows(count: int) -> int:
    limit = sys.modules["pandas"].options.display.max_rows
    return min(count, SHORT_TABLE_ROWS) if limit and count > limit else count


def parse_table(page: str) -> list[list[str]]:
    """Returns the cells of a table, with its rows of headings joined into one."""
    head, _, body = page.partition("<tbody>")
    headings, rows = parse_rows(head), parse_rows(body)
    widths = {len(row) for row in headings + rows}
    if len(widths) != 1:
        raise UnshowableError("a page cannot show this table, whose rows differ in length")
    levels = body.partition("</tr>")[0].count("<th")
    # Above the index are the names of the columns' levels, and then its own.
    header = [
        " \\ ".join(filter(None, parts[::-1])) if at < levels else " ".join(parts).strip()
        for at, parts in enumerate(zip(*headings))
    ]
    # A page skips an empty row, and would take the next one for the header.
    numbered = [f"column {at + 1}" for at in range(widths.pop())]
    return [header if any(header) else numbered, *rows]


def parse_rows(part: str) -> list[list[str]]:
    cell = re.compile(r"<t[hd]\b[^>]*>(.*?)</t[hd]>", re.DOTALL)
    rows = re.findall(r"<tr\b.*?</tr>", part, re.DOTALL)
    return [[html.unescape(text).strip() for text in cell.findall(row)] for row in rows]


# Figures


def list_figures() -> list[Any]:
    pyplot = sys.modules.get("matplotlib.pyplot")
    return [pyplot.figure(number) for number in pyplot.get_fignums()] if pyplot else []


def show_figures(*_: object, **__: object) -> None:
    display(*list_figures())


def write_figure(figure: Any) -> None:
    # An empty figure has one child, its background.
    if len(figure.get_children()) > 1:
        with sys.modules["matplotlib"].rc_context({"svg.hashsalt": "receipts"}):
            metadata = {"Date": None, "Creator": None}
            figure.savefig(create_output("svg"), bbox_inches="tight", metadata=metadata)
    if "matplotlib.pyplot" in sys.modules:
        sys.modules["matplotlib.pyplot"].close(figure)


def is_drawing(value: object) -> bool:
    """Returns whether a value is one of matplotlib's objects, or contains nothing else."""
    leaves = iterate_leaves(value, set())
    return is_figure_part(next(leaves, None)) and all(map(is_figure_part, leaves))


def is_figure_part(value: object) -> bool:
    # seaborn's grids are containers of axes.
    modules = ("matplotlib.", "seaborn.axisgrid", "seaborn.matrix")
    is_own = any(kind.__module__.startswith(modules) for kind in type(value).__mro__)
    return is_own and not is_rich(value)


def iterate_leaves(value: Any, seen: set[int]) -> Iterator[object]:
    if isinstance(value, dict):
        items = value.values()
    elif is_instance(value, "numpy", "ndarray"):
        items = value.flat
    elif isinstance(value, (list, tuple, set)) or is_instance(value, "pandas", "Series"):
        items = value
    else:
        yield value
        return
    if id(value) not in seen:
        for item in items:
            yield from iterate_leaves(item, seen | {id(value)})


# Libraries


def show_plotly_figure(figure: object, *_: object, **__: object) -> None:
    raise UnshowableError("a page cannot show this plotly figure")


class LibraryAdapter:
    """An import hook, so that no library is loaded before a cell needs it."""

    changes: dict[str, Callable[[Any], None]] = {
        "numpy.random": lambda module: module.seed(0),
        "matplotlib.pyplot": lambda module: setattr(module, "show", show_figures),
        "plotly.io": lambda module: setattr(module, "show", show_plotly_figure),
        "IPython.display": lambda module: setattr(module, "display", display),
    }

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: object = None
    ) -> importlib.machinery.ModuleSpec | None:
        if name not in self.changes:
            return None
        spec = importlib.machinery.PathFinder.find_spec(name, path)
        if spec is None:
            return None
        loader: Any = spec.loader
        load = loader.exec_module

        def load_and_adapt(module: types.ModuleType) -> None:
            load(module)
            self.changes[name](module)

        loader.exec_module = load_and_adapt
        return spec


if __name__ == "__main__":
    main()
