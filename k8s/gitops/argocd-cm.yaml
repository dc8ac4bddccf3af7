# A patch for the ConfigMap argocd-cm: the health of the four kinds. See docs/operating/gitops.md.
data:
  resource.customizations.health.swarm.claudeflow.io_SwarmCluster: &health |
    local status = obj.status or {}
    if status.observedGeneration ~= nil and status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "The operator has not seen the last change yet."}
    end

    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local main = conditions.Ready or conditions.Accepted or conditions.ClusterResolved or {}
    local message = status.message or main.message or "The operator has not seen it yet."

    if status.phase == "Degraded" then
      return {status = "Degraded", message = (conditions.Degraded or main).message}
    end
    local problems = {Ambiguous = true, Invalid = true, NotAvailable = true, NameTaken = true, PodFailed = true, Refused = true}
    if status.phase == "Failed" or status.phase == "Cancelled" or main.status == "False" and problems[main.reason] then
      return {status = "Degraded", message = message}
    end
    if status.phase == "Suspended" then
      return {status = "Suspended", message = message}
    end
    if status.phase == "Completed" or main.type == "Ready" and main.status == "True" or main.reason == "Scheduled" or main.reason == "Expired" then
      return {status = "Healthy", message = message}
    end
    return {status = "Progressing", message = message}
  resource.customizations.health.swarm.claudeflow.io_SwarmAgent: *health
  resource.customizations.health.swarm.claudeflow.io_SwarmTask: *health
  resource.customizations.health.swarm.claudeflow.io_SwarmMemory: *health
