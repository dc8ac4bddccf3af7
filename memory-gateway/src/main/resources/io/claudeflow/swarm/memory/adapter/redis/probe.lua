-- Writes something that is not an entry. KEYS: where. Answers 1, also when Redis is full, because it takes deletions then; or in words what else it has
-- against writing.
local answer = redis.pcall('SET', KEYS[1], '')
return answer.err and not answer.err:find('OOM') and answer.err or 1
