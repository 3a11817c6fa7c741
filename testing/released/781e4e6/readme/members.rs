use gossip::{Event, Node};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let node = Node::builder("demo", "n1")
        .bind("127.0.0.1:7001".parse()?) // beyond loopback, also .insecure(true): see the limits below
        .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]) // the same list for all
        .data_dir("/var/lib/demo")
        .voters(["n1", "n2", "n3"]) // who decides; also the same for all
        .start()
        .await?;

    let mut events = node.events();
    while let Some(event) = events.next().await {
        if let Event::Verdict { id, incarnation, verdict } = event {
            println!("{id}, incarnation {incarnation}: {verdict:?}");
        }
    }
    Ok(())
}
