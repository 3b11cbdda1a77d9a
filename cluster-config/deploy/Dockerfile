# An image that runs one node. Build it in a clone, and add `--target python` for the variant with Python and uv:
#   ./mobula package /tmp/image && docker build -t mobula:0.6.0-SNAPSHOT -f cluster-config/deploy/Dockerfile /tmp/image

# Debian or Ubuntu, with a JDK 25 on the PATH.
ARG BASE=docker.io/library/eclipse-temurin:25-jdk-noble
# An image with /bin/kubectl, which runs steps as pods. It may differ from your cluster by one minor version.
ARG KUBECTL=registry.k8s.io/kubectl:v1.34.3

FROM $KUBECTL AS kubectl

FROM $BASE AS node
# As process 1, tini passes signals on and removes the ended processes of jobs.
# XGBoost needs OpenMP, libgomp1. The versions are not pinned, because the distributions keep only the latest.
# OpenShift runs the image as a user of its own choice, in group 0.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install -y --no-install-recommends libgomp1 tini \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 mobula \
    && useradd --no-log-init --uid 10001 --gid 10001 --create-home --home-dir /var/lib/mobula mobula \
    && chgrp 0 /var/lib/mobula \
    && chmod 775 /var/lib/mobula
COPY --from=kubectl /bin/kubectl /usr/local/bin/kubectl

ARG VERSION=0.6.0-SNAPSHOT
LABEL org.opencontainers.image.version=$VERSION
# The AOT caches fit only this JDK, so they are made here.
RUN --mount=type=bind,target=/context \
    mkdir /opt/mobula \
    && tar -xzf "/context/mobula-$VERSION.tar.gz" -C /opt/mobula --strip-components 1 --no-same-owner \
    && /opt/mobula/bin/make-aot

# Mount the node's settings, token and certificates at /etc/mobula.
# A warm JVM of a probe or a command would take memory that the node counts as its own.
ENV PATH=/opt/mobula:$PATH \
    MOBULA_DIR=/etc/mobula \
    MOBULA_CONFIG=/etc/mobula/node.conf \
    MOBULA_NODE_DATA_DIR=/var/lib/mobula/node \
    MOBULA_WARM=off

USER 10001:10001
WORKDIR /var/lib/mobula
VOLUME /var/lib/mobula
EXPOSE 7400-7402 7465 17400-17999
STOPSIGNAL SIGTERM
ENTRYPOINT ["tini", "--", "mobula"]
CMD ["node"]

FROM node AS python
USER 0:0
ENV PATH=/opt/python/bin:$PATH
# The package mobula comes from its jar, so that programs can run in this image too.
# hadolint ignore=DL3008,DL3013
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ca-certificates python3-venv \
    && rm -rf /var/lib/apt/lists/* \
    && python3 -m venv /opt/python \
    && pip install --no-cache-dir 'cloudpickle>=3' 'uv>=0.13' \
    && jar --extract --file /opt/mobula/dist/lib/mobula-python-*.jar --dir /opt/python/lib/python3*/site-packages mobula \
    && /opt/python/bin/python -m compileall -q /opt/python/lib
USER 10001:10001

# The last stage is the default.
FROM node
