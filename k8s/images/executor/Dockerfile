# An agent, or a task's Job, with the tools of the clouds: the agent's image and, at fixed versions, kubectl, helm, terraform, gcloud with
# its alpha and beta commands, aws, az, and docker as a client of DOCKER_HOST. For linux/amd64, on a base with the C library of Ubuntu 24.04.
#   SWARM_BASE_IMAGE=ubuntu:24.04 deploy/build-images.sh agent
#   docker build --build-arg AGENT=registry.example.com/swarm-agent:1 -t claudeflow/swarm-executor k8s/images/executor
ARG AGENT=claudeflow/swarm-agent:0.3.0

# hadolint ignore=DL3006
FROM ${AGENT} AS tools
# hadolint ignore=DL3002
USER 0
SHELL ["/bin/bash", "-euo", "pipefail", "-c"]
# hadolint ignore=DL3008
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates unzip && rm -rf /var/lib/apt/lists/*
WORKDIR /tools
ADD --checksum=sha256:8efbb9435132a190920eb65a47a8c1ecf755ad85ab57a600c9bedbab460bb7a8 \
  https://dl.k8s.io/release/v1.34.11/bin/linux/amd64/kubectl kubectl
ADD --checksum=sha256:a7f81ce08007091b86d8bd696eb4d86b8d0f2e1b9f6c714be62f82f96a594496 \
  https://get.helm.sh/helm-v3.19.0-linux-amd64.tar.gz helm.tar.gz
ADD --checksum=sha256:0dbe3fcc268eb670801af6a6456799d1ae26e72e73797f6c6167e18aafd1fd9a \
  https://releases.hashicorp.com/terraform/1.13.5/terraform_1.13.5_linux_amd64.zip terraform.zip
ADD --checksum=sha256:a9a7fbe51cda37cf6142b1bbcff12227550e60a6c67e8cf84644fb301371c4de \
  https://dl.google.com/dl/cloudsdk/channels/rapid/downloads/google-cloud-cli-579.0.0-linux-x86_64.tar.gz gcloud.tar.gz
ADD --checksum=sha256:50fbb7a2f44a78eab4a210088040e8f0bc4b9937cac8043c2354269d58614df6 \
  https://awscli.amazonaws.com/awscli-exe-linux-x86_64-2.36.11.zip aws.zip
ADD --checksum=sha256:26b28de55fbc8a397af9bcb0f44c15615943cce0675ae40095bc68bd66acdf6b \
  https://packages.microsoft.com/repos/azure-cli/pool/main/a/azure-cli/azure-cli_2.73.0-1~noble_amd64.deb az.deb
ADD --checksum=sha256:803d433f226db4776e1768fd319fc6c6e4935a456acf84fcc0080818b854bc8f \
  https://download.docker.com/linux/static/stable/x86_64/docker-29.7.2.tgz docker.tar.gz
RUN mkdir -p bin \
  && install -m 755 kubectl bin/ \
  && tar -xzf helm.tar.gz -C bin --strip-components=1 linux-amd64/helm \
  && tar -xzf docker.tar.gz -C bin --strip-components=1 docker/docker \
  && unzip -q terraform.zip terraform -d bin \
  && tar -xzf gcloud.tar.gz -C /opt \
  && /opt/google-cloud-sdk/bin/gcloud components install alpha beta --quiet \
  && rm -rf /opt/google-cloud-sdk/.install/.backup \
  && ln -s /opt/google-cloud-sdk/bin/gcloud /opt/google-cloud-sdk/bin/gsutil /opt/google-cloud-sdk/bin/bq bin/ \
  && unzip -q aws.zip && aws/install --install-dir /opt/aws --bin-dir /tools/bin

# hadolint ignore=DL3006
FROM ${AGENT}
USER 0
RUN --mount=from=tools,source=/tools/az.deb,target=/tmp/az.deb \
  apt-get update && apt-get install -y --no-install-recommends /tmp/az.deb && rm -rf /var/lib/apt/lists/*
COPY --from=tools /opt/google-cloud-sdk /opt/google-cloud-sdk
COPY --from=tools /opt/aws /opt/aws
COPY --from=tools /tools/bin /usr/local/bin
USER 1000:1000
