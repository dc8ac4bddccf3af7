# An agent, or a task's Job, with the tools of the clouds: the agent's image and, at fixed versions, kubectl, helm, terraform, gcloud, aws and
# docker from conda-forge, and az from PyPI. docker is a client of DOCKER_HOST. It is tested on linux/amd64.
#
#   deploy/build-images.sh agent
#   docker build -t claudeflow/swarm-executor k8s/images/executor
#
#   --build-arg AGENT=IMAGE          another image of the agent
#   --build-arg GCLOUD_COMPONENTS=   leaves out gcloud's alpha and beta commands, which only Google's server has
ARG AGENT=claudeflow/swarm-agent:0.7.0
ARG MICROMAMBA=mambaorg/micromamba:2.3.3

# hadolint ignore=DL3006
FROM ${MICROMAMBA} AS micromamba

# hadolint ignore=DL3006
FROM ${AGENT}
USER 0
# Only the tools go on the PATH, so that scripts keep the system's Python.
RUN --mount=from=micromamba,target=/mnt \
  /mnt/usr/bin/micromamba create -q -y --no-pyc --ssl-verify /etc/ssl/certs/ca-certificates.crt -r /tmp/mamba -p /opt/cloud -c conda-forge \
    kubernetes-client=1.34.3 kubernetes-helm=3.19.0 terraform=1.15.5 google-cloud-sdk=588.0.0 awscli=2.36.47 docker-cli=29.5.2 \
  && rm -rf /tmp/mamba /root/.cache /root/.conda \
  && for tool in kubectl helm terraform gcloud gsutil bq aws docker; do ln -s "/opt/cloud/bin/$tool" /usr/local/bin || exit; done
# az gets an environment of its own, because it fixes the versions of libraries that aws needs too. Some of them are pre-releases.
RUN uv venv -q --python /opt/cloud/bin/python /opt/az \
  && uv pip install -q --no-cache --system-certs --prerelease allow --python /opt/az azure-cli==2.95.0 \
  && printf '#!/bin/sh\nexec /opt/az/bin/python -Im azure.cli "$@"\n' >/usr/local/bin/az \
  && chmod 755 /usr/local/bin/az
ARG GCLOUD_COMPONENTS="alpha beta"
# hadolint ignore=SC2086
RUN [ -z "$GCLOUD_COMPONENTS" ] || { gcloud components install --quiet $GCLOUD_COMPONENTS && rm -rf /opt/cloud/share/google-cloud-sdk-*/.install/.backup; }
USER 1000:1000
