# inboxctl in a container, built from the folder above this one:
#   docker build -t inboxctl -f config/Dockerfile .
#   docker run -v "$PWD/inboxctl.toml:/srv/inboxctl.toml:ro" inboxctl serve
# It needs no init beside it: as the first process it hears SIGTERM and collects
# what programs leave behind. Give them time to finish: docker stop --time 45.
#
# An image with programs of your own starts FROM this one.

# This Debian has g++ 16. Its CMake is too old, so that comes from conda-forge.
FROM debian:forky AS build
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
WORKDIR /source
COPY config/packages config/packages
RUN config/packages/install build \
  && apt-get install -y --no-install-recommends ca-certificates \
  && micromamba create -y -p /opt/cmake --override-channels -c conda-forge 'cmake>=4.4' \
  && ln -s /opt/cmake/bin/cmake /usr/local/bin/
COPY CMakeLists.txt ./
COPY actors actors
COPY apps apps
COPY config config
COPY dialects dialects
COPY libinbox libinbox
RUN cmake -S . -B /build -G Ninja -DCMAKE_BUILD_TYPE=Release -DINBOX_TESTS=OFF \
  && cmake --build /build --target inboxctl \
  && DESTDIR=/made cmake --install /build --component inboxctl --strip

FROM debian:forky-slim
RUN apt-get update \
  && apt-get install -y --no-install-recommends \
    ca-certificates \
    libcaf-core0.17t64 \
    libcaf-io0.17t64 \
    libcaf-openssl0.17t64 \
    libcpp-httplib0.41 \
    libcurl4t64 \
    libdate-tz3 \
    libhiredis1.1.0 \
    libmysqlcppconn7t64 \
    libnats3.14 \
    libpq5 \
    libpqxx-8.0 \
    librabbitmq4 \
    librdkafka1 \
    libsqlite3-0 \
    libssl3t64 \
  && rm -rf /var/lib/apt/lists/* \
  && useradd --uid 10001 --home-dir /srv inboxctl \
  && chown inboxctl /srv
COPY --from=build /made/ /
USER 10001
WORKDIR /srv
ENTRYPOINT ["inboxctl"]
CMD ["serve"]
