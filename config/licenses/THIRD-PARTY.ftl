<#-- The template of the list of bundled libraries. The assembly fills in the properties of the pom, which stand in "noparse". -->
Third-party software in Swarm Operator

Swarm Operator itself is under the MIT licence in the file LICENSE. It bundles the software that is listed below.

  texts/     has the texts of the licences. Where a library offers a choice, it is used under one whose text is here.
  jars/      has the licence and notice files of each jar that carries some. They also cover what that jar has bundled.
  notices/   has, for some groups, the copyright notices that their jars lack, and those of the native code in them.

The source of each library is available from the address in its line, and from the Maven repository that has its jar.

Jars

<#list dependencyMap as entry>
<#assign library = entry.getKey()>
${library.groupId}:${library.artifactId}:${library.version} (${entry.getValue()?sort?join(" OR ")}) ${library.url!""}
</#list>

Inside other jars

<#noparse>
info.picocli:picocli:${picocli.version} (Apache-2.0) https://picocli.info is compiled into swarm-cli.
</#noparse>
ONNX Runtime Web 1.31.1 (MIT) https://onnxruntime.ai is in neural-service.
Redis 6.2.6, 6.2.7 and, for Windows, 5.0.14.1 (BSD-3-Clause) https://redis.io are in embedded-redis.
Parts of the API definitions of Kubernetes, etcd, KServe and ONNX (Apache-2.0) are in local-cluster, memory-gateway and neural-service.
The prices of genai-prices (MIT) https://github.com/pydantic/genai-prices are in mesh-api.
