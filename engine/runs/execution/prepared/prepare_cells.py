"""Usage: python3 prepare_cells.py LOG run_cells.py post.cells.py

Executes the imports at the start of a notebook, and waits until the notebook is saved. It
then calls the driver, which finds those libraries loaded. Only imports that precede all other
code are executed, so that nothing happens in another order than without this file.

Descriptor 3 is a socket. This program writes one byte when it is ready, reads one when the
script has been saved, and writes another if it goes on. If the result could differ from that
of a new process, it exits instead. It imports only modules that the driver imports too.
"""

from __future__ import annotations

import ast
import importlib
import os
import sys
from collections.abc import Iterator
from typing import Any

CONTROL = 3


def main() -> None:
    log = sys.argv[1]
    del sys.argv[:2]
    sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[0]))
    script = os.path.abspath(sys.argv[1])
    driver = load_driver(os.path.abspath(sys.argv[0]))
    # The session comes first, because its import hook seeds NumPy.
    names = driver["prepare_session"](script)
    driver["prepare_session"] = lambda _: names
    loaded = preload(list(iterate_imports(driver, script)), script, log)
    files = describe_libraries()
    if not loaded:
        os._exit(0)
    os.write(CONTROL, b"r")
    if not os.read(CONTROL, 1):
        os._exit(0)
    saved = list(map(describe_statement, iterate_imports(driver, script)))
    if saved[: len(loaded)] != loaded or describe_libraries() != files:
        os._exit(0)
    importlib.invalidate_caches()
    os.write(CONTROL, b"y")
    driver["main"]()


def load_driver(file: str) -> dict[str, Any]:
    """Executes the driver without its last statement, which would call `main`."""
    with open(file, encoding="utf-8") as source:
        tree = ast.parse(source.read(), file)
    tree.body.pop()
    driver: dict[str, Any] = {"__name__": "__main__", "__file__": file}
    exec(compile(tree, file, "exec", dont_inherit=True), driver)
    return driver


def iterate_imports(driver: dict[str, Any], script: str) -> Iterator[ast.stmt]:
    """Yields the statements before the first one that is not an import of installed modules."""
    with open(script, encoding="utf-8") as source:
        cells = list(driver["split_cells"](source.read()))
    for cell in cells:
        try:
            statements = ast.parse(cell.code, script).body
        except SyntaxError:
            return
        for statement in statements:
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


def preload(statements: list[ast.stmt], script: str, log: str) -> list[str]:
    """Returns the executed statements, or none if they printed: that text belongs to a cell."""
    target, original = os.open(log, os.O_WRONLY | os.O_CREAT), os.dup(1)
    os.dup2(target, 1)
    module = ast.Module(statements, [])
    exec(compile(module, script, "exec", dont_inherit=True), {"__name__": "__main__"})
    sys.stdout.flush()
    os.dup2(original, 1)
    os.close(original)
    os.close(target)
    return [] if os.path.getsize(log) > 0 else list(map(describe_statement, statements))


def describe_statement(statement: ast.stmt) -> str:
    # A library's warning quotes the line.
    return ast.dump(statement, include_attributes=True)


def describe_libraries() -> list[object]:
    """Returns a value that changes if a package is installed, or a loaded module is edited."""
    modules = [getattr(module, "__dict__", {}) for module in list(sys.modules.values())]
    files = [*sys.path[1:], *(names.get("__file__") for names in modules)]
    stats = [os.stat(it) for it in files if isinstance(it, str) and is_library_file(it)]
    return [(stat.st_ino, stat.st_ctime_ns) for stat in stats]


def is_library_file(file: str) -> bool:
    return file != sys.modules["__main__"].__file__ and os.path.exists(file)


main()
