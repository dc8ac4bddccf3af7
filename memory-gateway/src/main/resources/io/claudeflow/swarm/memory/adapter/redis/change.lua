-- Writes and deletes entries if each is in the expected version.
-- KEYS: the entries. ARGV, three for each: the version ('': none), the entry ('': to be deleted), its expiry ('': none).
-- Answers 1 if it has; 0 if one is in another version; Redis' error message if it refuses writes.
local expired = {}
for i, key in ipairs(KEYS) do
  local there = redis.call('GETRANGE', key, '1', '16')
  if there:sub(1, 8) ~= ARGV[3 * i - 2] then return 0 end
  expired[i] = there:sub(9)
end
for i, key in ipairs(KEYS) do
  local version, entry, expires = ARGV[3 * i - 2], ARGV[3 * i - 1], ARGV[3 * i]
  if entry == '' then
    local refused = remove(key, 'D')
    if refused then return refused end
  else
    local answer = redis.pcall('SET', key, entry)
    -- A full Redis accepts every write of a script that has deleted something, so it can take an entry that frees room.
    if answer.err and #KEYS == 1 and answer.err:find('OOM') and redis.call('GETRANGE', key, #entry + 4096, #entry + 4096) ~= '' then
      redis.call('DEL', key)
      answer = redis.call('SET', key, entry)
    end
    if answer.err then return answer.err end
    if version == '' then
      redis.call('ZADD', keys(key), 0, key)
      redis.call('ZADD', '#namespaces', 0, namespace(key))
    end
    if expires ~= '' then
      redis.call('ZADD', '#expiries', expires, key)
    elseif version ~= '' and expired[i] ~= NEVER then
      redis.call('ZREM', '#expiries', key)
    end
    tell('W', key, entry)
  end
end
return 1
