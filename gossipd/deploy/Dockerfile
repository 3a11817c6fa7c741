# The image that the other files here use: one static file. In the root of the repository:
#
#     docker build --tag localhost/gossipd:0.14.0 --file gossipd/deploy/Dockerfile .
#
# `.ci/image` replaces the first stage with a program that is already built.
FROM docker.io/library/rust:1.100-alpine AS build
RUN apk add --no-cache musl-dev
WORKDIR /src
COPY . .
RUN cargo install --locked --profile dist --path gossipd --root /out

# It runs as root unless the manifest names a user. Volumes that exist belong to that user.
FROM scratch
COPY --from=build /out/bin/gossipd /usr/bin/gossipd
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENTRYPOINT ["/usr/bin/gossipd"]
CMD ["run"]
