//! Samples of the manual, through crashes, restarts, pauses and partitions.
#![allow(clippy::unwrap_used, reason = "the samples use it for locks")]

mod chitchat_port {
    use gossip::testing::{Network, Outcome};
    use std::time::Duration;
    use tokio::time::sleep;

    include!("chitchat_port.rs");

    #[test]
    fn the_guide_shows_it() {
        let guide = include_str!("../../../../docs/reference/other-libraries.md");
        assert!(guide.contains(include_str!("chitchat_port.rs")));
    }

    #[tokio::test(start_paused = true)]
    async fn it_lists_the_tasks_of_the_live_indexers() -> Outcome {
        let network = Network::new(1);
        network.set_time_limit(Duration::from_mins(10));
        let nodes = network.start_cluster_without_voters(2).await?;
        let (sender, tasks) = watch::channel(Tasks::new());
        let follower = tokio::spawn(follow_tasks(nodes[0].clone(), sender));
        let mut all_members = nodes[0].state().subscribe("task:");
        let listed = async || {
            sleep(Duration::from_secs(3)).await;
            Vec::from_iter(tasks.borrow().keys().map(|(member, key)| format!("{member} {key}")))
        };
        let (a, b) = (network.host("a"), network.host("b"));
        nodes[1].state().set("task:0", "not an indexer").await?;
        let _a = start_indexer(a.builder(), &[("1", "logs")]).await?;
        let _b = start_indexer(b.builder(), &[("2", "logs")]).await?;
        assert_eq!(listed().await, ["a task:1", "b task:2"]);

        network.partition(&["a"]);
        assert_eq!(listed().await, ["b task:2"]);
        network.heal();
        assert_eq!(listed().await, ["a task:1", "b task:2"]);

        b.pause();
        assert_eq!(listed().await, ["a task:1"]);
        b.resume();
        assert_eq!(listed().await, ["a task:1", "b task:2"]);

        a.crash();
        assert_eq!(listed().await, ["b task:2"]);
        b.crash();
        b.restart();
        let idle = b.builder().metadata("role", "indexer").start().await?;
        assert_eq!(listed().await, [""; 0]);

        // The predecessor's keys are gone for the readers of all state too.
        assert!(nodes[0].state().of(idle.id()).is_none());
        let _c = start_indexer(network.host("c").builder(), &[("3", "logs")]).await?;
        assert_eq!(listed().await, ["c task:3"]);
        nodes[0].shutdown().await;
        follower.await??;
        assert!(tasks.borrow().is_empty());
        while let Some(change) = all_members.next().await {
            assert!(!matches!(change, Change::Set { member, .. } if member == *idle.id()));
        }
        Ok(())
    }
}

mod cache {
    use gossip::testing::{Network, Outcome};
    use std::sync::Arc;
    use tokio::time::sleep;

    include!("cache.rs");

    const MS: Duration = Duration::from_millis(1);

    #[test]
    fn the_guide_shows_it() {
        let guide = include_str!("../../../../docs/how-to/route-work.md");
        assert!(guide.contains(include_str!("cache.rs")));
    }

    #[tokio::test(start_paused = true)]
    async fn an_entry_expires() {
        let cache = Cache::new(HashMap::from([("key".to_owned(), (Instant::now(), vec![7]))]));
        assert_eq!(get(&cache, "key"), Some(vec![7]));
        sleep(TIME_TO_LIVE).await;
        assert_eq!(get(&cache, "key"), None);
    }

    #[tokio::test(start_paused = true)]
    async fn it_is_emptied_by_every_pause_in_which_other_pools_remove_its_node() -> Outcome {
        for pause in (100..1_000).step_by(40).chain([3_000]).map(|ms| ms * MS) {
            let network = Network::new(pause.as_millis() as u64);
            let nodes = network.start_cluster_without_voters(3).await?;
            let (pool, other) = (nodes[2].pool().build().await?, nodes[0].pool().build().await?);
            let keys = (0..100).map(|key| (key.to_string(), (Instant::now(), Vec::new())));
            let cache = Arc::new(Mutex::new(HashMap::from_iter(keys)));
            let shared = cache.clone();
            tokio::spawn(async move { drop_moved_keys(&pool, &shared).await });
            sleep(10_000 * MS).await;
            assert!((20..50).contains(&cache.lock().unwrap().len()), "it keeps its own third");

            let removal = tokio::spawn(async move { other.wait_for(|it| it.len() < 3).await });
            network.host("n3").pause();
            sleep(pause).await;
            network.host("n3").resume();
            sleep(1_000 * MS).await;
            let is_empty = cache.lock().unwrap().is_empty();
            assert!(is_empty || !removal.is_finished(), "{pause:?}");
            assert!(removal.is_finished() || pause < 3_000 * MS);
            assert!(!is_empty || pause >= 500 * MS, "{pause:?}");
        }
        Ok(())
    }
}

mod shut_down {
    use gossip::testing::{Network, Outcome};

    include!("shut_down.rs");

    #[test]
    fn the_guide_shows_it() {
        let guide = include_str!("../../../../docs/how-to/route-work.md");
        assert!(guide.contains(include_str!("shut_down.rs")));
    }

    #[tokio::test(start_paused = true)]
    async fn the_last_replica_stops_although_a_request_waits_for_its_empty_pool() -> Outcome {
        let network = Network::new(1);
        let nodes = network.start_cluster_without_voters(1).await?;
        let pool = nodes[0].pool().build().await?;
        let request = async { _ = pool.wait_for(|members| !members.is_empty()).await };
        tokio::time::timeout(Duration::from_mins(1), shut_down(&nodes[0], request)).await??;
        Ok(())
    }
}
