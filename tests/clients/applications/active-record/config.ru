require "logger"
require "active_record"
require "rack"

ActiveRecord::Base.establish_connection(ENV.fetch("DATABASE_URL"))

class Product < ActiveRecord::Base; end
class Order < ActiveRecord::Base; end

def buy(buyer, lock)
  Product.transaction do
    product = Product.lock(lock).find(1)
    next 409 if product.stock < 1

    product.decrement!(:stock)
    Order.create!(buyer: buyer)
    201
  end
end

run(lambda do |env|
  params = Rack::Request.new(env).params
  status = ActiveRecord::Base.connection_pool.with_connection do
    buy(params["buyer"], params["lock"] == "true")
  end
  [status, {}, []]
end)
