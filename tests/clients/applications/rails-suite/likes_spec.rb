require_relative "requests"
require "rspec/autorun"
require "rspec/rails"

RSpec.configure { |config| config.use_transactional_fixtures = true }

RSpec.describe "likes", type: :request do
  include Requests

  it "counts each like" do
    send_requests
    expect(Album.first.likes).to eq 3
  end
end
