#!/usr/bin/env bash
# The checks of .ci/systemd. They run in its guest, and would change any other machine's set-up.
#
# The voter a is the shipped unit. The voters b and c stand in for two other hosts, and run behind
# `gossipd wrap`. Leases are long, so a lease that passes on in less than half their length cannot
# have expired.
set -euo pipefail
# shellcheck source=testing/guest/check.sh
. ./check.sh
diagnose() { journalctl --no-pager --output short-monotonic --lines 60 --unit 'gossipd*' --unit 'job-*'; }
lease=40
show() { systemctl show --value --property "$1" "${2:-gossipd}"; } # PROPERTY [UNIT]
b() { gossipd --socket /run/gossipd-b/api.sock "$@"; }
c() { gossipd --socket /run/gossipd-c/api.sock "$@"; }
as_app() { setpriv --reuid app --regid app --init-groups "$@"; }
mark() { began=$SECONDS; cursor=$(journalctl --quiet --lines 0 --show-cursor | sed 's/^-- cursor: //'); }
log() { journalctl --sync; journalctl --output cat --after-cursor "$cursor" --unit gossipd; }
expect_at_once() { # DESCRIPTION
    took=$((SECONDS - began))
    expect "$1 at once, not after $took s" [ $took -lt $((lease / 2)) ]
}
all_well() { await "all voters are well" prints 'all voters are well' b voters; gossipd wait quorum --timeout 2m; }

# The installation of docs/how-to/deploy.md.
useradd --system --home-dir /var/lib/gossipd gossip
(umask 027; gossipd keys new > /etc/gossipd.keys; chgrp gossip /etc/gossipd.keys)
cp gossipd.service /etc/systemd/system/
cp gossipd.env /etc/
printf 'GOSSIP_LEASE_LENGTH=%ss\nGOSSIP_INTERVAL=1s\n' $lease >> /etc/gossipd.env
for host in 1 2 3; do ip address add 10.0.0.$host/32 dev lo; done

# A service under a lease, as another user. Its lock shows whether two ever run at once.
useradd --system --groups gossip app
install -d -o app /run/job
cat > /usr/bin/job <<'SH'
#!/bin/sh
exec 9> /run/job/lock
flock --nonblock 9 || touch /run/job/overlap
echo "$1 $GOSSIP_TOKEN $$" > /run/job/holder
exec sleep infinity
SH
chmod +x /usr/bin/job
cat > /etc/systemd/system/job-a.service <<'UNIT'
[Unit]
After=gossipd.service
Wants=gossipd.service
[Service]
User=app
ExecStartPre=/usr/bin/gossipd wait quorum
ExecStart=/usr/bin/gossipd lease hold job -- /usr/bin/job a
KillMode=mixed
SuccessExitStatus=143
UNIT
cat > /etc/systemd/system/job-b.service <<'UNIT'
[Service]
User=app
ExecStart=/usr/bin/gossipd --socket /run/gossipd-b/api.sock lease hold job -- /usr/bin/job b
UNIT
holder() { cat /run/job/holder; }
hold_on_a() { # and b waits for the lease
    systemctl stop job-a job-b
    all_well
    rm -f /run/job/holder
    systemctl start job-a
    await "a holds the lease" prints '^a ' holder
    held=$(holder)
    read -r _ token pid <<< "$held"
    systemctl start job-b
}
expect_still_held() {
    expect "a's job still runs" kill -0 "$pid"
    expect "no other job has started" is "$held" holder
    expect "its token still counts" env GOSSIP_LEASE=job GOSSIP_TOKEN="$token" gossipd lease check job
}
await_b_holds() {
    await "b holds the lease" prints '^b ' holder
    expect "b's token is higher" [ "$(holder | cut -d ' ' -f 2)" -gt "$token" ]
    expect "a's job ended before b's began" [ ! -e /run/job/overlap ]
}

expect "the unit starts" systemctl --quiet enable --now gossipd
expect "the agent answers" gossipd members
pass "start: the agent answers when systemctl returns, before any other member runs ($(systemctl --version | head -n 1))"

systemctl start --no-block job-a
await "the service waits for a majority" is start-pre show SubState job-a
for peer in b:2 c:3; do
    name=${peer%:*}
    systemd-run --quiet --unit "gossipd-$name" --uid gossip --property EnvironmentFile=/etc/gossipd.env \
        --property "RuntimeDirectory=gossipd-$name" --property "StateDirectory=gossipd-$name" \
        --property Type=notify --property NotifyAccess=all --property WatchdogSec=30 --property KillMode=mixed \
        gossipd wrap -- gossipd run --name "$name" --bind "10.0.0.${peer#*:}:7001" --http 127.0.0.1:0 \
        --socket "/run/gossipd-$name/api.sock" --data "/var/lib/gossipd-$name"
done
await "the service runs" prints '^a ' holder
await "systemctl status shows the quorum" prints 'in quorum' show StatusText
sed -i /^GOSSIP_VOTERS/d /etc/gossipd.env
pass "bootstrap: a service waits for the quorum, and then runs under its lease"

expect "the group may read" as_app gossipd members
expect "the group may not change the cluster" prints 'status 1$' as_app sh -c 'gossipd lease length 1m 2> /dev/null; echo status $?'
expect "others may not connect" is 69 setpriv --reuid nobody --regid nogroup --clear-groups sh -c 'gossipd members 2> /dev/null; echo $?'
expect "the page is served" prints '<title>' busybox wget -qO- http://127.0.0.1:7002/
expect "the doctor can check the disk" prints '✓ disk' gossipd doctor
pass "access: the group reads and holds leases, others cannot connect, and the page and the doctor work"

systemctl stop job-a
expect "the service has not failed" is success show Result job-a
pass "stopped lease hold unit: it does not count as failed"

# This comes before the restart: after a handover, an exit notice only raises suspicion.
all_well
mark
kill -KILL "$(show MainPID)"
await "b has the exit notice" prints '"node":"a",[^}]*"reason":"exited"' b --json watch --past --opinions
await "a is declared dead" prints '"node":"a",[^}]*"verdict":"dead"' b --json watch --past
expect_at_once "a is declared dead"
await "systemd has restarted the agent" is 1 show NRestarts
all_well
pass "crash: after the exit notice the agent is declared dead in $took s, and systemd restarts it"

hold_on_a
agent=$(show MainPID)
mark
systemctl restart gossipd
expect "there is a new agent" [ "$(show MainPID)" != "$agent" ]
expect "the leases were handed over" prints 'handed over' log
agent=$(show MainPID)
# Longer than the previous agent's last promise, and than WatchdogSec.
sleep $((lease + 5))
expect_still_held
pass "restart: the job keeps its process and its token"
expect "the agent still runs" is "$agent" show MainPID
expect "the watchdog is on" is 30s show WatchdogUSec
pass "watchdog: a healthy agent outlives it"
expect "the wrapped agent still runs" is active show ActiveState gossipd-b
pass "wrap: its program reports its start, and feeds the watchdog"

# The copy of a running agent's exit file has no lock, as if the server had dropped it.
install -D -m 600 -t /srv/exits /var/lib/gossipd-b/*.exit
bindfs /srv/exits /mnt
expect "notify-exit refuses" prints 'network or FUSE file system' sh -c '! gossipd notify-exit /mnt 2>&1'
pass "notify-exit: a free lock on a FUSE file system is no proof of an exit"

replace_keys() { cp -p /etc/gossipd.keys /etc/gossipd.keys.new; cat > /etc/gossipd.keys.new; mv /etc/gossipd.keys{.new,}; }
await_keys() { for member in gossipd b c; do await "$1" prints "$2" $member --json keys status; done; }
new=$(gossipd keys new | grep ^key)
old=$(cat /etc/gossipd.keys)
printf '%s\n%s\n' "$new" "$old" | replace_keys
in_use='\{"key":"[0-9a-f]+","members":\["[abc]","[abc]"\]\}'
await_keys "all use the new key" '\['"$in_use"',\{"key":"[0-9a-f]+","members":\[\]\}\]'
echo "$new" | replace_keys
await_keys "the old key is gone" '\['"$in_use"'\]'
expect "the agent was not restarted" is "$agent" show MainPID
expect_still_held
pass "key rotation: the agent adopts both changes without a restart, and the job keeps its lease"

mark
systemctl kill --signal KILL job-a
await_b_holds
expect_at_once "the lease passes on"
pass "killed lease hold unit: the lease passes on after $took s, of a lease length of $lease s"

hold_on_a
kill -KILL "$(show MainPID)"
await_b_holds
all_well
pass "crash under a lease: the job ends before the next one starts"

hold_on_a
mark
kill -STOP "$(show MainPID)"
await_b_holds
await "the watchdog has ended the agent" prints "Failed with result 'watchdog'" log
all_well
pass "watchdog: systemd replaces a frozen agent, whose job ends before the next one starts"

hold_on_a
mark
systemctl stop gossipd
await_b_holds
expect_at_once "the lease passes on"
expect "the unit has not failed" is success show Result
expect "a has left" prints '"event":"left","node":"a"' b --json watch --past
expect "the runtime directory is gone" [ ! -e /run/gossipd ]
pass "stop: the job ends, the member leaves, and the lease passes on after $took s"

systemctl start gossipd
all_well
pass "start after a stop: the voter has kept its vote"
