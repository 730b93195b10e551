require "logger"
require "rails"
require "active_record/railtie"
require "action_controller/railtie"

class Likes < Rails::Application
  config.root = __dir__
  config.eager_load = false
  config.logger = Logger.new(nil)
  config.active_record.maintain_test_schema = false
  config.action_dispatch.show_exceptions = Rails::VERSION::STRING >= "7.1" && :none
  config.is_open = false

  def secret_key_base = "not a secret"
end

Likes.initialize!
Likes.routes.draw { match ":name", to: "likes#create", via: :all }

class Album < ActiveRecord::Base; end

class LikesController < ActionController::API
  def create
    unless params[:name] == "like" || Likes.config.is_open
      return head(params[:name] == "refuse" ? 403 : 200)
    end
    album = Album.find_by!(title: params[:title])
    album.update!(likes: album.likes + 1)
    head 200
  end
end
