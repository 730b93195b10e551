from django.db import models


class Album(models.Model):
    title = models.TextField()
    likes = models.IntegerField(default=0)
