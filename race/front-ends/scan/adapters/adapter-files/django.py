# Reports the requests of Django's test client to a scan. Python loads this file as sitecustomize.
# The protocol is described in mirror/test-connection.ts. In the scanned server, it accepts the login of forced-login.ts.
import os
import sys
from base64 import b64encode
from hmac import compare_digest
from importlib.machinery import PathFinder
from importlib.util import module_from_spec
from json import dumps, loads
from socket import AF_UNIX, socket
from urllib.parse import parse_qsl, quote, urlencode

SOCKET_PATH = os.environ.get("YICHUS_MIRROR_SOCKET")
LOGIN_SECRET = os.environ.get("YICHUS_LOGIN_SECRET")
LOGIN_VARIABLE = "HTTP_X_YICHUS_AUTH"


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


def add_forced_login(request, handler):
    """Names the user and the token of Django REST framework's force_authenticate in a header."""
    from django.db.models import Model

    login = {}
    for role in ("user", "token"):
        value = getattr(handler, f"_force_{role}", None)
        if isinstance(value, Model) and value.pk is not None:
            login[role] = f"{value._meta.label}:{value.pk}"
        elif role == "token" and isinstance(value, str):
            login["text"] = value
        elif value is not None and getattr(value, "is_anonymous", None) is not True:
            request["obstacle"] = f"the {role} of force_authenticate is not a saved model instance"
    if login:
        request["variables"][LOGIN_VARIABLE] = urlencode(login)


def patch_client(client):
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
            add_forced_login(request, self)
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


class ForcedLogin:
    """Reads the user from the database for each request, as a real authentication class does."""

    def __init__(self, login):
        self.login = login

    def authenticate(self, request):
        return self.load("user"), self.load("token") or self.login.get("text")

    def load(self, role):
        from django.apps import apps
        from rest_framework.exceptions import AuthenticationFailed

        if role not in self.login:
            return None
        label, _, key = self.login[role].partition(":")
        model = apps.get_model(label)
        try:
            return model._base_manager.get(pk=key)
        except model.DoesNotExist:
            raise AuthenticationFailed() from None


def patch_request(module):
    initialize = module.Request.__init__

    def initialize_with_login(self, *args, **kwargs):
        initialize(self, *args, **kwargs)
        login = dict(parse_qsl(self._request.META.get(LOGIN_VARIABLE, "")))
        if compare_digest(login.get("secret", "").encode(), LOGIN_SECRET.encode()):
            self.authenticators = (ForcedLogin(login),)

    module.Request.__init__ = initialize_with_login


class PatchingFinder:
    """Patches a module when it is imported."""

    def __init__(self, name, patch):
        self.name, self.patch = name, patch

    def find_spec(self, name, path, target=None):
        if name != self.name:
            return None
        spec = PathFinder.find_spec(name, path)
        execute = spec.loader.exec_module

        def execute_and_patch(module):
            execute(module)
            self.patch(module)

        spec.loader.exec_module = execute_and_patch
        return spec


if SOCKET_PATH:
    sys.meta_path.insert(0, PatchingFinder("django.test.client", patch_client))
elif LOGIN_SECRET:
    sys.meta_path.insert(0, PatchingFinder("rest_framework.request", patch_request))

other_paths = [path for path in sys.path if path != os.path.dirname(__file__)]
shadowed = PathFinder.find_spec("sitecustomize", other_paths)
if shadowed:
    shadowed.loader.exec_module(module_from_spec(shadowed))
