import os

SECRET_KEY = "not a secret"
ALLOWED_HOSTS = ["localhost"]
ROOT_URLCONF = "likes.urls"
INSTALLED_APPS = ["likes"]
MIDDLEWARE = ["django.middleware.csrf.CsrfViewMiddleware"]
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends." + os.environ.get("TEST_ENGINE", "postgresql"),
        "NAME": os.environ["PGDATABASE"],
        "TEST": {"NAME": os.environ.get("TEST_DATABASE")},
    }
}
IS_OPEN = False
