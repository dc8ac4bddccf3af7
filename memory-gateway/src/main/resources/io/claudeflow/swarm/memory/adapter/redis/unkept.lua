-- Finds the changes that may be on too few copies. ARGV: a position as for keep.lua, and how many changes to look at at most.
-- Answers the epoch, the number of the last change, the number up to which most copies have all changes, and the keys that were
-- written or deleted since then; the keys are left out if there are too many changes. An entry that has expired is gone on every copy.
local last, known = counter('#change'), kept(ARGV[1])
local answer = {counter('#epoch'), last, known}
if last - known > tonumber(ARGV[2]) then return answer end
local changed = {}
if last > known then
  for _, change in ipairs(redis.call('XRANGE', '#changes', string.format('%.0f', known + 1), '+')) do
    if change[2][2]:sub(1, 1) ~= 'E' then changed[#changed + 1] = change[2][1] end
  end
end
answer[4] = changed
return answer
