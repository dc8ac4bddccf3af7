# A task with every field that clients may send, each with another value than its default. SameTaskIT submits it through every API.
task: Summarize $SWARM_RESULT_COUNT.
executor: llm
strategy: sequential
priority: "70"
timeout: 10m
queueTimeout: 1h
startTimeout: 90s
heartbeatTimeout: 5m
deadline: 2592000000ms
retries: {limit: 5, backoff: 2s, onLost: never}
requiredCapabilities: [text]
preferredSpecialization: [machine learning]
agentType: Coder
agentSelector: {name: nobody, matchLabels: {zone: a}}
parameters: {file: wörter.txt, empty: ""}
environment: [{name: LANG, value: C}]
failFast: false
consensus: {threshold: 0.75, voters: {types: [coder, analyst]}, weights: {by: explicit, queen: 100}, check: {task: test "$ANSWER"}}
resume: false
checkpoint: {interval: 30s, path: /data}
tools: [shell, a-server-with-a-rather-long-name]
approve: [shell]
answer: {required: [percent], type: object}
budget: {tokens: 5000000000, turns: 7, cost: 2.5}
artifacts: [counts]
inputs: [{path: texts, upload: "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}]
sandbox: false
network: true
flex: true
onExit: ./clean-up
setup: npm ci
borrow: cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
protect: [tests/]
continues: "sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
subtasks:
  - {name: list, task: ls, executor: shell}
  - {name: read, task: cat "$ITEM", itemsFrom: list}
  - name: count
    task: How many words has $ITEM?
    dependsOn: [read]
    items: [a.txt, b.txt]
    parallelism: 2
    agentType: analyst
    when: steps.list.result != ''
    optional: true
    answer: {type: integer}
each: {pattern: "*.txt", isolate: true, stdin: true, raw: true, cut: true, sources: true, data: "sha256:dddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddddd"}
reuse: weekly
languageModels: [openai/gpt-5-mini, anthropic/claude-sonnet-4-5]
