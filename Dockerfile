# Compiles Bookend, and makes the image that compose.yaml runs. It has the program, root certificates and fonts, but no shell.

FROM docker.io/library/rust:1.100-bookworm AS build
RUN apt-get update && apt-get install --yes --no-install-recommends fonts-noto-core fonts-noto-cjk
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/source/target \
    packaging/container/assemble /image

FROM scratch
COPY --from=build --chown=10001:10001 /image /
ENV PATH=/ DATA_DIR=/data ENV_CFG=/etc/bookend/env.cfg
USER 10001:10001
VOLUME /data
EXPOSE 8010
# With --here, an alarm such as a failed backup does not make the container unhealthy.
HEALTHCHECK --interval=10s --start-period=30s CMD ["/bookend", "status", "--here"]
ENTRYPOINT ["/bookend"]
# The whole shop in one container.
CMD ["run"]
