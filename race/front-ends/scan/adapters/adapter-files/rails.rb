# Reports the requests of Rails integration tests and request specs to a scan. Ruby loads this file through RUBYOPT.
# The protocol is described in mirror/test-connection.ts.
module YichusMirror
  SOCKET_PATH = ENV.fetch("YICHUS_MIRROR_SOCKET")

  def call(env)
    # Loading these before Bundler could activate other versions than the application's.
    require "json"
    require "socket"
    UNIXSocket.open(SOCKET_PATH) do |stream|
      YichusMirror.report(stream, YichusMirror.describe_request(env))
      begin
        response = super(env)
      ensure
        YichusMirror.report(stream, response ? { status: response[0].to_i } : {})
      end
    end
  end

  def self.describe_request(env)
    body = env["rack.input"]&.read.to_s
    env["rack.input"] &&= StringIO.new(body)
    variables = env.select { |name, value| name.match?(/\A[A-Z0-9_]+\z/) && value }
    {
      path: "#{env["SCRIPT_NAME"]}#{env["PATH_INFO"]}",
      variables: variables.transform_values { |value| value.to_s.encode("UTF-8", "ISO-8859-1") },
      body: [body].pack("m0"),
      vendor: ActiveRecord::Base.connection_pool.with_connection(&:adapter_name)
    }
  end

  # Sends a message, and answers the scan's queries.
  def self.report(stream, message)
    loop do
      stream.puts(JSON.generate(message))
      sql = JSON.parse(stream.readline)
      break if sql.nil?
      message = query(sql)
    end
  end

  def self.query(sql)
    ActiveRecord::Base.connection_pool.with_connection do |database|
      # Queries named SCHEMA are neither logged nor counted by assertions.
      { value: database.uncached { database.select_value(sql, "SCHEMA") } }
    end
  rescue StandardError => error
    { error: error.message }
  end
end

TracePoint.trace(:class) do |trace|
  next unless Module.instance_method(:name).bind_call(trace.self) == "Rails::Application"
  trace.self.prepend(YichusMirror)
  trace.disable
end
