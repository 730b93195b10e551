from django.urls import path
from rest_framework.decorators import api_view, permission_classes
from rest_framework.permissions import IsAuthenticated
from rest_framework.response import Response


@api_view(["POST"])
@permission_classes([IsAuthenticated])
def star(request, action):
    if action == "token" and request.auth.user != request.user:
        return Response(status=400)
    request.user.last_name += "*"
    request.user.save()
    return Response()


urlpatterns = [path("<action>", star)]
