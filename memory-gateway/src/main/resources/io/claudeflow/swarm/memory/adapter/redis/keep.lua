-- Updates #kept, and always writes, so that a WAIT after it waits for all earlier changes of every gateway.
-- ARGV: the position of the last change that the gateway knows most copies to have ('': none).
-- Answers the epoch, and the number and the position of the last change; or Redis' error message if it refuses writes.
local known = kept(ARGV[1])
-- A full Redis lets a script write once it has deleted.
local answer = redis.pcall('DEL', '#kept')
if type(answer) == 'table' then return answer.err end
redis.call('SET', '#kept', string.format('%.0f', known))
local number = redis.call('GET', '#change') or '0'
local last = redis.call('XRANGE', '#changes', number, number)[1]
return {counter('#epoch'), tonumber(number), last and last[1] or ''}
