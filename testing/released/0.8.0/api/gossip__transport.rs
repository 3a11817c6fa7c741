//! Each public item of `gossip::transport`, used as programs may use it.

fn transport_local_addr<This: gossip::transport::Transport>(it: &This) -> std::net::SocketAddr { <This as gossip::transport::Transport>::local_addr(it) }
fn transport_send<This: gossip::transport::Transport>(it: &mut This, to: std::net::SocketAddr, datagram: &[u8]) -> std::io::Result<()> { <This as gossip::transport::Transport>::send(it, to, datagram) }
fn transport_poll_receive<This: gossip::transport::Transport>(it: &mut This, cx: &mut std::task::Context<'_>, buffer: &mut [u8]) -> std::task::Poll<std::io::Result<(usize, std::net::SocketAddr)>> { <This as gossip::transport::Transport>::poll_receive(it, cx, buffer) }
fn transport_dyn(it: &dyn gossip::transport::Transport) {  }
struct OwnTransport<This>(This);
impl<This> gossip::transport::Transport for OwnTransport<This> where Self: std::marker::Send + 'static {
    fn local_addr(self: &Self) -> std::net::SocketAddr { loop {} }
    fn send(self: &mut Self, to: std::net::SocketAddr, datagram: &[u8]) -> std::io::Result<()> { loop {} }
    fn poll_receive(self: &mut Self, cx: &mut std::task::Context<'_>, buffer: &mut [u8]) -> std::task::Poll<std::io::Result<(usize, std::net::SocketAddr)>> { loop {} }
}
