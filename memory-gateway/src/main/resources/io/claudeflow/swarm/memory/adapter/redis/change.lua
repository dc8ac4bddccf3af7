-- Writes and deletes entries that are in the expected versions.
-- KEYS: the entries. ARGV: 'all' to change all or none, or 'each' for writes that are independent of each other; then two for each entry:
-- the version ('': none) and the entry ('': to be deleted).
-- Answers 0 if it has changed nothing, and Redis' error message if it refuses writes. Otherwise it answers a letter for each entry (y: changed,
-- n: in another version), the position in #changes before the written entries ('': none), and the number of the first of them.
if ARGV[1] == 'all' then
  for i, key in ipairs(KEYS) do
    if redis.call('GETRANGE', key, '1', '8') ~= ARGV[2 * i] then return 0 end
  end
end
local letters, written, indexed, changed = {}, {}, nil, false
for i, key in ipairs(KEYS) do
  local version, entry = ARGV[2 * i], ARGV[2 * i + 1]
  local there = redis.call('GETRANGE', key, '1', '16')
  if there:sub(1, 8) ~= version then
    letters[i] = 'n'
  elseif entry == '' then
    local refused = remove(key, 'D')
    if refused then return refused end
    letters[i], changed = 'y', true
  else
    local answer = redis.pcall('SET', key, entry)
    -- A full Redis accepts every write of a script that has deleted something, so it can take an entry that frees room.
    if answer.err and #KEYS == 1 and answer.err:find('OOM') and redis.call('GETRANGE', key, #entry + 4096, #entry + 4096) ~= '' then
      redis.call('DEL', key)
      answer = redis.call('SET', key, entry)
    end
    if answer.err then return answer.err end
    if version == '' then
      local name = namespace(key)
      redis.call('ZADD', '#keys/' .. name, '0', key)
      if name ~= indexed then redis.call('ZADD', '#namespaces', '0', name) end
      -- A deletion in between may have removed the name again.
      indexed = ARGV[1] == 'each' and name
    end
    local expires = struct.unpack('>L', entry, 10)
    if expires ~= 0 then
      redis.call('ZADD', '#expiries', string.format('%d', expires), key)
    elseif version ~= '' and there:sub(9) ~= NEVER then
      redis.call('ZREM', '#expiries', key)
    end
    letters[i], changed, written[#written + 1] = 'y', true, i
  end
end
if not changed then return 0 end
-- The gateway's user has only the commands of RedisUsers, also on a Redis that an older release has started. So there is no INCRBY.
local last = redis.call('GET', '#change') or '0'
local previous, before = redis.call('XRANGE', '#changes', last, last)[1], tonumber(last)
redis.call('SET', '#change', string.format('%d', before + #written))
for n, i in ipairs(written) do
  tell(before + n, 'W', KEYS[i], ARGV[2 * i + 1])
end
return {table.concat(letters), previous and previous[1] or '', before + 1}
