# Generated from the types in swarm-api: change those, then run
# mvn test -pl qa/checks,libs/swarm-api -am -Dtest=CrdFilesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: swarmmemories.swarm.claudeflow.io
spec:
  group: swarm.claudeflow.io
  names:
    kind: SwarmMemory
    categories:
    - swarm
    plural: swarmmemories
    shortNames:
    - swm
    singular: swarmmemory
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.namespace
      name: Space
      priority: 0
      type: string
    - jsonPath: .spec.key
      name: Key
      priority: 0
      type: string
    - jsonPath: .spec.type
      name: Type
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 0
      type: string
    - jsonPath: .status.size
      name: Size
      priority: 0
      type: integer
    - jsonPath: .status.expiresAt
      name: Expires
      priority: 0
      type: string
    - jsonPath: .spec.clusterRef
      name: Cluster
      priority: 1
      type: string
    - jsonPath: .status.backend
      name: Backend
      priority: 1
      type: string
    - jsonPath: .status.version
      name: Version
      priority: 1
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: One entry of a swarm's shared memory, kept by a manifest. Deleting
          the resource deletes the entry.
        properties:
          spec:
            description: What is wanted.
            properties:
              clusterRef:
                description: 'Name of the SwarmCluster in the same namespace. Default:
                  the namespace''s only one.'
                maxLength: 253
                minLength: 1
                type: string
              compression:
                description: 'Whether the value is compressed where it helps. Default:
                  the cluster''s.'
                type: boolean
              encryption:
                description: Whether the value is encrypted. Default false.
                type: boolean
              key:
                description: Key of the entry, at most 512 characters; it may hold
                  slashes.
                maxLength: 512
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: key must not have empty, '.' or '..' segments between slashes,
                    nor control characters
                  rule: '!self.matches(''(^|/)[.]{0,2}(/|$)|[[:cntrl:]]'')'
              namespace:
                default: default
                description: Namespace of the memory (not of Kubernetes); it only
                  partitions keys. Default default.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: namespace must be letters, digits, '-', '_' and '.', and
                    begin and end with a letter or digit
                  rule: self.matches('^[A-Za-z0-9]([-A-Za-z0-9._]*[A-Za-z0-9])?$')
              priority:
                description: How long it stays in the cache, 0 to 100; from 90 on
                  it leaves last. Default 50.
                maximum: 100.0
                minimum: 0.0
                type: integer
              sharedWith:
                description: 'Agents that may read and write it, by full name or <type>-<n>,
                  or * for all; none when the list is empty. Default: all agents may
                  read it.'
                items:
                  maxLength: 63
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
              tags:
                description: Tags to search for it by.
                items:
                  maxLength: 63
                  type: string
                maxItems: 64
                type: array
              ttl:
                anyOf:
                - type: integer
                - type: string
                description: 'How long it is kept: seconds, or a duration such as
                  24h; 0 keeps it for ever. Default 0.'
                maximum: 2.147483647E9
                minimum: 0.0
                pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$|^[0-9]+$
                x-kubernetes-int-or-string: true
              type:
                description: What kind of entry it is, for example knowledge.
                maxLength: 63
                type: string
              value:
                description: The value, at most 1 MiB; JSON when it parses, else text.
                maxLength: 1048576
                type: string
            required:
            - key
            - value
            type: object
          status:
            description: What is so, written by the operators.
            properties:
              accessCount:
                description: Number of reads. It may lag by half a minute.
                type: integer
              backend:
                description: 'Storage backend: redis, hazelcast or etcd.'
                type: string
              clusterUid:
                description: UID of the SwarmCluster that adopted this resource; it
                  never changes once set.
                type: string
              conditions:
                description: Current conditions, one for each type.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              expiresAt:
                description: When it expires (RFC 3339); absent if it never does.
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              size:
                description: Bytes of the value.
                type: integer
              storedSize:
                description: Bytes that it takes in the backend.
                type: integer
              version:
                description: Version of the entry; each write raises it.
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
