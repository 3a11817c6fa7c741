//! Generates the server and the client of `Greeter`. The service is described here, so that the
//! example needs no `protoc`. For a `.proto` file, use `tonic-prost-build` instead.

use tonic_build::manual::{Builder, Method, Service};

fn main() {
    let method = |name, route| {
        Method::builder()
            .name(name)
            .route_name(route)
            .input_type("String")
            .output_type("String")
            .codec_path("tonic_prost::ProstCodec")
            .build()
    };
    let greeter = Service::builder()
        .package("demo")
        .name("Greeter")
        .method(method("greet", "Greet"))
        .method(method("relay", "Relay"))
        .build();
    Builder::new().compile(&[greeter]);
}
