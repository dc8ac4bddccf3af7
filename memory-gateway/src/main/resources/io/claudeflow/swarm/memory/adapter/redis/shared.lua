-- What the scripts share. Beside the entries, whose keys are <namespace>/<key>, Redis keeps
--   #namespaces        a sorted set: those that have entries
--   #keys/<namespace>  a sorted set: the entries of a namespace
--   #expiries          a sorted set: entries by when they expire, in milliseconds
--   #changes           a stream: the last changes. Their numbers, from #change, have no gap, so that a reader sees whether one is
--                      missing; the version beside it tells a change from one of the same number that a failed primary knew.
--   #epoch             of the last primary, where there are copies: with #change it says which copy has come farthest
--   #kept              where there are copies: a number up to which most of them have all changes
-- The places in an entry are those of EntryCodec. No script fails, because that would fail its batch's other answers: what Redis has
-- against writing it says when a script first writes, and the script answers it in words.
local NEVER = string.rep('\0', 8)

local function namespace(key) return key:match('^[^/]+') end

local function keys(key) return '#keys/' .. namespace(key) end

-- The head of an entry of which at least the beginning is given.
local function head(key, entry)
  local length = struct.unpack('>I4', entry, 18)
  return #entry < length and redis.call('GETRANGE', key, 0, length - 1) or entry:sub(1, length)
end

-- Appends the change with that number. Constants are strings, because Redis would format a number again at each call.
local function tell(number, what, key, entry)
  local position = string.format('%d-%d', number, (struct.unpack('>L', entry, 2)))
  if number % 16 == 0 then
    redis.call('XADD', '#changes', 'MAXLEN', '~', '10000', position, key, what .. head(key, entry))
  else
    redis.call('XADD', '#changes', position, key, what .. head(key, entry))
  end
end

-- Answers in words what Redis has against it; nil: it is done.
local function remove(key, why)
  local entry = redis.call('GETRANGE', key, 0, 20)
  if entry ~= '' then entry = head(key, entry) end
  local answer = redis.pcall('DEL', key)
  if type(answer) == 'table' then return answer.err end
  redis.call('ZREM', keys(key), key)
  if #redis.call('ZRANGEBYLEX', keys(key), '-', '+', 'LIMIT', 0, 1) == 0 then
    redis.call('ZREM', '#namespaces', namespace(key))
  end
  redis.call('ZREM', '#expiries', key)
  if entry ~= '' then tell(redis.call('INCR', '#change'), why, key, entry) end
end


local function counter(key) return tonumber(redis.call('GET', key) or 0) end

-- The number up to which most copies have all changes. A gateway may know of a later change than #kept does, and gives its position in
-- #changes; that counts if this Redis has the same change.
local function kept(position)
  local stored, known = counter('#kept'), tonumber(position:match('^%d+') or 0)
  return known > stored and #redis.call('XRANGE', '#changes', position, position) > 0 and known or stored
end
