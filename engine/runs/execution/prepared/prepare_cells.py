"""Usage: python3 prepare_cells.py COUNT run_cells.py post.cells.py

Executes the first COUNT cells of a notebook and the imports at the start of the next, and
waits until the notebook is saved. It then executes the rest. Nothing happens in another order
than without this file. The driver's code is that of the run_cells.py beside this file.

Descriptor 3 is a socket. This program writes `y` when it is ready, reads one byte when the
script has been saved, and writes another `y` if it goes on. If the result could differ from
that of a new process, it writes `n` and exits instead.
"""

from __future__ import annotations

import ast
import gc
import importlib.machinery as machinery
import linecache
import os
import sys
import types
from collections.abc import Callable, Iterator
from typing import Any, NoReturn

CONTROL = 3
COUNT = int(sys.argv[1])
DRIVER, SCRIPT = map(os.path.abspath, sys.argv[2:])
DIRECTORY = os.path.dirname(os.path.realpath(DRIVER))
SEARCH_PATH = sys.path[1:]
FIND_DISTRIBUTIONS: Any = machinery.PathFinder.find_distributions


def main() -> None:
    with open(os.path.join(os.path.dirname(__file__), "run_cells.py"), encoding="utf-8") as file:
        code = compile(file.read(), DRIVER, "exec", dont_inherit=True)
    del sys.argv[:2]
    sys.path[0] = DIRECTORY
    # Only Linux has a tracer, and other systems may ignore the case of a name.
    if sys.platform == "linux":
        sys.path_importer_cache[DIRECTORY] = ProbingFinder(
            DIRECTORY,
            (machinery.ExtensionFileLoader, machinery.EXTENSION_SUFFIXES),
            (machinery.SourceFileLoader, machinery.SOURCE_SUFFIXES),
            (machinery.SourcelessFileLoader, machinery.BYTECODE_SUFFIXES),
        )
        finder: Any = machinery.PathFinder
        finder.find_distributions = staticmethod(find_distributions)
    exec(code, {"__name__": "__main__", "__file__": DRIVER, "before_cell": before_cell})


class ProbingFinder(machinery.FileFinder):
    """Looks for each module by name. A listing would make every unused file a possible input."""

    def find_spec(
        self, fullname: str, target: types.ModuleType | None = None
    ) -> machinery.ModuleSpec | None:
        base = os.path.join(self.path, fullname.rpartition(".")[2])
        found = [it for it in ["", *machinery.all_suffixes()] if os.path.exists(base + it)]
        if found != [".py"] or not os.path.isfile(base + ".py"):
            return super().find_spec(fullname, target) if found else None
        loader = machinery.SourceFileLoader(fullname, base + ".py")
        spec = machinery.ModuleSpec(fullname, loader, origin=loader.path)
        spec.has_location = True
        return spec


def find_distributions(context: Any = None) -> Any:
    """Keeps `importlib.metadata` from listing the notebook's directory, which has no packages."""
    from importlib.metadata import DistributionFinder

    context = context or DistributionFinder.Context()
    path = [it for it in context.path if it != DIRECTORY]
    return FIND_DISTRIBUTIONS(DistributionFinder.Context(**{**vars(context), "path": path}))


def before_cell(at: int, cells: list[Any], read_cells: Callable[[], list[Any]]) -> list[Any]:
    """Returns the cells with which the driver continues."""
    if at not in (0, COUNT):
        return cells
    try:
        imports = list(iterate_imports(cells[at]))
        module = ast.Module(imports, [])
        exec(compile(module, SCRIPT, "exec", dont_inherit=True), {"__name__": "__main__"})
    except BaseException:
        give_up()
    if at == 0:
        # Python would otherwise search all objects of the libraries for garbage when it exits.
        gc.freeze()
    if at != COUNT:
        return cells
    libraries = describe_libraries()
    os.write(CONTROL, b"y")
    if not os.read(CONTROL, 1):
        os._exit(0)
    saved = read_cells()
    if len(saved) <= at or saved[:at] != cells[:at] or saved[at].name != cells[at].name:
        give_up()
    if not (is_invalid(saved[at]) or starts_with(saved[at], imports)):
        give_up()
    if describe_libraries() != libraries or describe_files(SEARCH_PATH) != INSTALLED:
        give_up()
    linecache.cache.pop(SCRIPT, None)
    os.write(CONTROL, b"y")
    return saved


def give_up() -> NoReturn:
    try:
        os.write(CONTROL, b"n")
    finally:
        os._exit(0)


def parse(cell: Any) -> list[ast.stmt] | None:
    try:
        return list(ast.parse(cell.code, SCRIPT).body)
    except SyntaxError:
        return None


def is_invalid(cell: Any) -> bool:
    """Returns whether a cell stops the notebook before it executes anything."""
    return parse(cell) is None and not cell.may_fail


def starts_with(cell: Any, imports: list[ast.stmt]) -> bool:
    # A library's warning quotes the line, but only in standard error, which is no result.
    statements = (parse(cell) or [])[: len(imports)]
    return list(map(ast.dump, statements)) == list(map(ast.dump, imports))


def iterate_imports(cell: Any) -> Iterator[ast.stmt]:
    """Yields the statements before the first one that is not an import of installed modules."""
    # The driver must see the error of a cell that may fail.
    for statement in [] if cell.may_fail else parse(cell) or []:
        if isinstance(statement, ast.Import):
            modules = [alias.name for alias in statement.names]
        elif isinstance(statement, ast.ImportFrom) and statement.level == 0:
            modules = [statement.module or ""]
        else:
            return
        if not all(is_installed(name.partition(".")[0]) for name in modules):
            return
        yield statement


def is_installed(name: str) -> bool:
    """Checks without importing it that a module is a library, and not the author's own code."""
    specs = (finder.find_spec(name, None) for finder in sys.meta_path)
    spec = next(filter(None, specs), None)
    if spec is None:
        return False
    places = [spec.origin] if spec.has_location else spec.submodule_search_locations or []
    standard = os.path.dirname(os.__file__) + os.sep
    return all(
        str(place).startswith(standard) or f"-packages{os.sep}" in str(place) for place in places
    )


def describe_libraries() -> list[object]:
    """Returns a value that changes if a loaded module is edited."""
    modules = [getattr(module, "__dict__", {}) for module in list(sys.modules.values())]
    files = [names.get("__file__") for names in modules]
    return describe_files([it for it in files if isinstance(it, str) and it != SCRIPT])


def describe_files(files: list[str]) -> list[object]:
    stats = [os.stat(it) for it in files if os.path.exists(it)]
    return [(stat.st_ino, stat.st_ctime_ns) for stat in stats]


# This changes when a package is installed.
INSTALLED = describe_files(SEARCH_PATH)

main()
