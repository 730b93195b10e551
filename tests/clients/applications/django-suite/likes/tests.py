from django.test import TestCase

from .models import Album


class LikesTest(TestCase):
    def test_likes(self):
        params = {"title": "it's 100% \\ 日本"}
        Album.objects.create(**params)
        with self.assertNumQueries(2):
            self.client.post("/like", params)
        self.client.get("/show")
        with self.settings(IS_OPEN=True):
            self.client.post("/refuse", params)
            self.client.get("/ignore", params)
        self.assertEqual(Album.objects.get().likes, 3)
