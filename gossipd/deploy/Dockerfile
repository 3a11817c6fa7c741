# The image that the other files here use. In the root of the repository:
#
#     docker build --tag localhost/gossipd:0.4.0 --file gossipd/deploy/Dockerfile .
FROM rust:1.95-slim-bookworm AS build
WORKDIR /src
COPY . .
RUN cargo install --locked --profile dist --path gossipd --root /out

FROM debian:bookworm-slim
COPY --from=build /out/bin/gossipd /usr/bin/gossipd
ENTRYPOINT ["/usr/bin/gossipd"]
CMD ["run"]
