require_relative "application"

module Requests
  def send_requests
    params = { title: "it's 100% \\ 日本" }
    Album.create!(params)
    post "/like", params: params
    get "/show"
    suppress(ActiveRecord::RecordNotFound) { get "/like" }
    Likes.config.is_open = true
    post "/refuse", params: params
    get "/ignore", params: params
  end
end
