import os

from flask import Flask, request
from sqlalchemy import Column, Integer, Text, create_engine
from sqlalchemy.orm import declarative_base, sessionmaker

Base = declarative_base()
Session = sessionmaker(create_engine(os.environ["DATABASE_URL"], pool_pre_ping=True))
app = Flask(__name__)


class Product(Base):
    __tablename__ = "products"
    id = Column(Integer, primary_key=True)
    stock = Column(Integer, nullable=False)


class Order(Base):
    __tablename__ = "orders"
    buyer = Column(Text, primary_key=True)


@app.post("/buy")
def buy():
    with Session.begin() as session:
        product = session.get(Product, 1, with_for_update=request.args["lock"] == "true" or None)
        if product.stock < 1:
            return "", 409
        product.stock = Product.stock - 1
        session.flush()
        session.add(Order(buyer=request.args["buyer"]))
    return "", 201
