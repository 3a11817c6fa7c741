# Both recordings have silences of 2.5 s and 0.4 s, and a lost heartbeat.
cat > db-2.log <<'END'
PING db-2 (10.0.0.2) 56(84) bytes of data.
[1798000000.000000] 64 bytes from db-2 (10.0.0.2): icmp_seq=1 ttl=64 time=0.31 ms
[1798000000.400000] 64 bytes from db-2 (10.0.0.2): icmp_seq=5 ttl=64 time=0.30 ms
[1798000001.000000] From 10.0.0.1 icmp_seq=6 Destination Host Unreachable
[1798000002.900000] 64 bytes from db-2 (10.0.0.2): icmp_seq=30 ttl=64 time=0.32 ms
END
[[ $(recipe 'time=' | xargs) == '2.50 s 0.40 s' ]]

gzip > a-to-b.csv.gz <<'END'
seq,send_ns,recv_ns
0,0,1000000
1,100000000,401000000
2,200000000,
3,300000000,2901000000
END
[[ $(recipe 'zcat' | xargs) == '2.50 s 0.40 s' ]]
