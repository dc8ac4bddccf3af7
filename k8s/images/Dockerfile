# All images of the project, one for each target. deploy/build-images.sh prepares the context. They share all layers but their class cache, so a
# node stores the system, Java and the jars once.
ARG BASE=docker.io/library/debian:bookworm-slim
ARG JAVA=docker.io/library/eclipse-temurin:25-jre

# hadolint ignore=DL3006
FROM ${JAVA} AS java

# hadolint ignore=DL3006
FROM ${BASE} AS system
# hadolint ignore=DL3008
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    busybox-static ca-certificates curl git jq procps python3 python3-pip python3-venv redis-server zip \
  && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb \
  && PIP_BREAK_SYSTEM_PACKAGES=1 pip install --no-cache-dir uv==0.14.1
COPY --from=java /opt/java/openjdk /opt/java/openjdk
# Java reads variables and the names of files as the locale says.
ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:$PATH LANG=C.UTF-8

FROM system AS app
COPY app /app
# Netty loads Bouncy Castle at a pod's first TLS connection, and a class cache takes no classes from signed jars.
RUN for jar in /app/libs/bc*.jar; do zip -qd "$jar" 'META-INF/*.SF' 'META-INF/*SA' && touch -r /app/classpath "$jar" || exit; done
USER 1000:1000

FROM app AS training
# hadolint ignore=DL3002
USER 0
ARG CLASS_CACHE=on
RUN /app/train "$CLASS_CACHE"

FROM app AS operator
COPY --from=training /caches/operator /app
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-XX:TieredStopAtLevel=1", "-cp", "@/app/classpath", "io.claudeflow.swarm.operator.Main"]

FROM app AS hivemind
COPY --from=training /caches/hivemind /app
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-cp", "@/app/classpath", "io.claudeflow.swarm.hivemind.Main"]

FROM app AS agent
COPY --from=training /caches/agent /app
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-XX:TieredStopAtLevel=1", "-cp", "@/app/classpath", "io.claudeflow.swarm.agent.Main"]

FROM app AS memory-gateway
COPY --from=training /caches/memory /app
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-cp", "@/app/classpath", "io.claudeflow.swarm.memory.Main"]

# These spend most of their start on Vert.x, TLS and the bus, which the gateway's cache has.
FROM memory-gateway AS memory-member
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-cp", "@/app/classpath", "io.claudeflow.swarm.memory.adapter.hazelcast.member.Main"]

# The model gateway's pods use this image too, with the gateway's main class as their argument.
FROM memory-gateway AS neural
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-cp", "@/app/classpath"]
CMD ["io.claudeflow.swarm.neural.Main"]

FROM memory-gateway AS autoscaler
ENTRYPOINT ["java", "@/app/jvm.args", "@/app/aot.args", "-XX:TieredStopAtLevel=1", "-cp", "@/app/classpath", "io.claudeflow.swarm.autoscaler.Main"]

FROM app AS neural-gpu
# ONNX Runtime would miss these libraries only when a model runs. The node supplies the driver.
RUN for library in libcudart.so.12 libcublas.so.12 libcublasLt.so.12 libcurand.so.10 libcudnn.so.9; do \
    case $(/sbin/ldconfig -p) in \
      *"$library "*) ;; \
      *) echo "The base image lacks $library. Set SWARM_BASE_IMAGE to an Ubuntu with CUDA 12 and cuDNN 9." >&2; exit 1 ;; \
    esac; \
  done
ENTRYPOINT ["java", "@/app/jvm.args", "-cp", "@/app/classpath"]
CMD ["io.claudeflow.swarm.neural.Main"]

# The memory's servers, for clusters that cannot get their makers' images.
FROM system AS redis
USER 1000:1000
ENTRYPOINT ["redis-server"]

FROM system AS etcd
# hadolint ignore=DL3008
RUN apt-get update && apt-get install -y --no-install-recommends etcd-server && rm -rf /var/lib/apt/lists/* /var/cache/apt/archives/*.deb
USER 1000:1000
ENTRYPOINT ["etcd"]
