from django.conf import settings
from django.http import HttpResponse
from django.urls import path

from .models import Album


def like(request, action):
    if action in ("show", "refuse", "ignore") and not settings.IS_OPEN:
        return HttpResponse(status=403 if action == "refuse" else 200)
    album = Album.objects.get(title=(request.POST or request.GET)["title"])
    album.likes += 1
    album.save()
    return HttpResponse()


urlpatterns = [path("<action>", like)]
