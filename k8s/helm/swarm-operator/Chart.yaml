apiVersion: v2
name: swarm-operator
description: The operator of swarms of AI agents.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.26.0-0"
home: https://github.com/claudeflow/swarm-operator
