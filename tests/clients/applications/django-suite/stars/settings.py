from likes.settings import *

ROOT_URLCONF = "stars.urls"
INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth", "rest_framework.authtoken"]
