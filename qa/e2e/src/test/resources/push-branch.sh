# shellcheck shell=bash
# A task whose last step pushes the patch of the step before it.
swarm apply -f - <<'END'
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: spelling}
spec:
  network: true
  inputs: [{git: {url: "https://example.com/shop.git", ref: main, secretRef: {name: git}}}]
  environment: [{name: TOKEN, valueFrom: {secretKeyRef: {name: git, key: token}}}]
  subtasks: [{name: edit, executor: llm, task: Correct the spelling in README.md.}]
  task: |
    set -e
    git config --global credential.helper '!printf "username=git\npassword=%s\n" "$TOKEN"; :'
    git clone -q --depth 1 --branch main https://example.com/shop.git "$TMPDIR/clone"
    cd "$TMPDIR/clone"
    git apply --index "$SWARM_PATCH"
    git -c user.name=Swarm -c user.email=swarm@example.com commit -qm "Correct the spelling"
    git push --force origin "HEAD:refs/heads/swarm/$SWARM_TASK"
END
