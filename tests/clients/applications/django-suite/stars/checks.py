# Its name keeps it out of the test discovery of the other application.
import os
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from django.contrib.auth.models import User
from rest_framework.authtoken.models import Token
from rest_framework.test import APITestCase


class StarsTest(APITestCase):
    def test_stars(self):
        user = User.objects.create_user("kim")
        self.client.force_authenticate(user, Token.objects.create(user=user))
        self.assertEqual(self.client.post("/token").status_code, 200)
        # The scanned server has this user's row now, but accepts the header only with the scan's secret.
        for secret in ("", "&secret=", "&secret=wrong"):
            headers = {"X-Yichus-Auth": f"user=auth.User:{user.pk}{secret}"}
            with self.assertRaisesRegex(HTTPError, "403"):
                urlopen(Request(os.environ["YICHUS_URL"] + "/guess", b"", headers))
        self.client.force_authenticate(User(username="unsaved"))
        self.assertEqual(self.client.post("/unsaved").status_code, 200)
