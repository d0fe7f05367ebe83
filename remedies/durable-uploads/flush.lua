-- HAProxy's action "flush": asks flush-volume, and sets txn.flushed if the request's data is on disk. Other requests go on meanwhile.
local socket_path, timeout_s = os.getenv("FLUSH_SOCKET"), tonumber(os.getenv("FLUSH_TIMEOUT_S"))

core.register_action("flush", {"http-res"}, function(txn)
  local socket = core.tcp()
  socket:settimeout(timeout_s)
  local answer = socket:connect("unix@" .. socket_path) and socket:receive("*l")
  socket:close()
  local failed_at = tonumber((answer or ""):match("^flushed (%d+)$"))
  -- The kernel reports a lost write only once, so a flush that failed during this request may have been about its data.
  if failed_at and failed_at < txn:get_var("txn.began") then
    txn:set_var("txn.flushed", true)
  else
    txn:Warning("a success was withheld; flush-volume said: " .. (answer or "nothing"))
  end
end)
