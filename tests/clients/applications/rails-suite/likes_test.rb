require_relative "requests"
require "rails/test_help"

class LikesTest < ActionDispatch::IntegrationTest
  include Requests

  test "each like counts" do
    send_requests
    assert_equal 3, Album.first.likes
  end
end
