# Reports the requests of Django's test client to a scan. Python loads this file as sitecustomize.
# The protocol is described in mirror/test-connection.ts.
import os
import sys
from base64 import b64encode
from importlib.machinery import PathFinder
from importlib.util import module_from_spec
from json import dumps, loads
from socket import AF_UNIX, socket
from urllib.parse import quote

SOCKET_PATH = os.environ.get("YICHUS_MIRROR_SOCKET")


def open_stream():
    with socket(AF_UNIX) as link:
        link.settimeout(None)
        link.connect(SOCKET_PATH)
        return link.makefile("rw", encoding="utf-8")


def report(stream, message, database=None):
    """Sends a message, and answers the scan's queries."""
    while True:
        print(dumps(message), file=stream, flush=True)
        sql = loads(stream.readline())
        if sql is None:
            return
        try:
            # assertNumQueries does not count the queries of the driver's own cursor.
            with database.connection.cursor() as cursor:
                cursor.execute(sql)
                message = {"value": cursor.fetchone()[0]}
        except Exception as error:
            message = {"error": str(error)}


def describe(environ, checks_csrf):
    from django.conf import settings
    from django.test.client import FakePayload

    body = environ["wsgi.input"].read()
    environ["wsgi.input"] = FakePayload(body)
    variables = {name: str(value) for name, value in environ.items() if name.isupper()}
    if not checks_csrf:
        # The server accepts any token that is in both the cookie and the header.
        token = variables[settings.CSRF_HEADER_NAME] = "a" * 32
        cookies = [variables.get("HTTP_COOKIE"), f"{settings.CSRF_COOKIE_NAME}={token}"]
        variables["HTTP_COOKIE"] = "; ".join(filter(None, cookies))
    path = quote(environ["PATH_INFO"], safe="/:@!$&'()*+,;=", encoding="latin-1")
    return {"path": path, "variables": variables, "body": b64encode(body).decode()}


def patch(client):
    from django.db import connection

    handle, handle_async = client.ClientHandler.__call__, client.AsyncClientHandler.__call__

    def mirror(self, environ):
        try:
            connection.ensure_connection()
        except (AssertionError, RuntimeError):
            # The test runner has blocked the database for this test.
            return handle(self, environ)
        with open_stream() as stream:
            request = describe(environ, self.enforce_csrf_checks)
            report(stream, {**request, "vendor": connection.vendor}, connection)
            response = handle(self, environ)
            report(stream, {"status": response.status_code}, connection)
            return response

    async def report_async(self, scope):
        with open_stream() as stream:
            variables = {"REQUEST_METHOD": scope["method"]}
            report(stream, {"path": scope["path"], "variables": variables, "unsupported": "AsyncClient"})
        return await handle_async(self, scope)

    client.ClientHandler.__call__, client.AsyncClientHandler.__call__ = mirror, report_async


class ClientFinder:
    """Patches the test client when it is imported."""

    def find_spec(self, name, path, target=None):
        if name != "django.test.client":
            return None
        spec = PathFinder.find_spec(name, path)
        execute = spec.loader.exec_module

        def execute_and_patch(module):
            execute(module)
            patch(module)

        spec.loader.exec_module = execute_and_patch
        return spec


if SOCKET_PATH:
    sys.meta_path.insert(0, ClientFinder())

other_paths = [path for path in sys.path if path != os.path.dirname(__file__)]
shadowed = PathFinder.find_spec("sitecustomize", other_paths)
if shadowed:
    shadowed.loader.exec_module(module_from_spec(shadowed))
