//! Each public item of `gossip_store`, used as programs may use it.

fn kubernetes_show_holder_of(it: gossip_store::Kubernetes, lease: impl std::convert::Into<std::string::String>) -> gossip_store::Kubernetes { <gossip_store::Kubernetes>::show_holder_of(it, lease) }
