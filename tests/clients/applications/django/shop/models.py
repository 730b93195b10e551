from django.db import models


class Product(models.Model):
    stock = models.IntegerField()

    class Meta:
        db_table = "products"


class Order(models.Model):
    product = models.ForeignKey(Product, models.PROTECT)
    buyer = models.TextField()
    created = models.DateTimeField(auto_now_add=True)

    class Meta:
        db_table = "orders"
