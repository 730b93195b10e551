from django.db import transaction
from django.db.models import F
from django.http import HttpResponse
from django.urls import path

from .models import Order, Product


@transaction.atomic
def buy(request):
    products = Product.objects.filter(pk=1)
    product = (products.select_for_update() if request.GET["lock"] == "true" else products).get()
    if product.stock < 1:
        return HttpResponse(status=409)
    products.update(stock=F("stock") - 1)
    Order.objects.create(product=product, buyer=request.GET["buyer"])
    return HttpResponse(status=201)


urlpatterns = [path("buy", buy)]
