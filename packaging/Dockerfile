# An image with the program alone. `make dist` prepares the folder to build it from:
#   docker build dist/image
FROM scratch
ARG TARGETARCH=amd64
COPY scrip-${TARGETARCH} /scrip
# data/ is empty. Commands buffer standard input in /tmp.
COPY --chown=65532:65532 data/ /data/
COPY --chown=65532:65532 data/ /tmp/
USER 65532:65532
VOLUME /data
# The ops port, 8081, needs the token in /data/credentials.json, except for probes and metrics.
EXPOSE 8080 8081
ENTRYPOINT ["/scrip"]
CMD ["serve", "--data", "/data", "--http-addr", "0.0.0.0:8080", "--ops-addr", "0.0.0.0:8081"]
