# shellcheck shell=bash
# A Debian 12 guest in QEMU, with software emulation, for .ci/systemd and .ci/kubelet.
#
# A script that sources this file continues in a network namespace of its own, in the temporary
# folder $dir. So the guest reaches only that script's servers, and no port can be in use. The image
# is made once, in target/guest, and a run does not change it.

repo=$PWD
cache=$repo/target/guest
GOSSIPD=$(realpath --canonicalize-missing "${GOSSIPD:-target/static/x86_64/gossipd}")
export GOSSIPD PATH=$PATH:/usr/sbin
packages=systemd-sysv,udev,dbus,linux-image-cloud-amd64,openssh-server,iproute2,iptables,procps
packages+=,containerd,runc,containernetworking-plugins,busybox-static,bindfs
apt() { DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 --no-install-recommends "$@"; }

# QEMU is unpacked, since installing it can remove another version of its tools.
unpack_qemu() (
    apt update
    mapfile -t missing < <(apt install --simulate qemu-system-x86 | awk '/^Inst/ { print $2 }')
    mkdir -p "$cache/qemu"
    cd "$cache/qemu" || exit
    apt download -o APT::Sandbox::User=root "${missing[@]}"
    for package in *.deb; do
        dpkg-deb -x "$package" .
        rm "$package"
    done
)

make_image() {
    local root=$cache/root
    echo "making the guest's image; the log is target/guest/debootstrap.log"
    rm -rf "$root"
    mkdir -p "$cache/debs"
    # The mounts of debootstrap end with this namespace.
    unshare --mount debootstrap --variant=minbase --cache-dir="$cache/debs" --include="$packages" \
        bookworm "$root" &> "$cache/debootstrap.log"
    rm -f "$cache"/key{,.pub} "$root"/var/cache/apt/archives/*.deb
    ssh-keygen -q -t ed25519 -N '' -C guest -f "$cache/key"
    install -D "$cache/key.pub" "$root/root/.ssh/authorized_keys"
    echo a > "$root/etc/hostname"
    echo 127.0.0.1 localhost a > "$root/etc/hosts"
    : > "$root/etc/resolv.conf"
    printf '[Match]\nName=eth0\n[Network]\nAddress=10.96.0.15/24\nGateway=10.96.0.1\n' > "$root/etc/systemd/network/eth0.network"
    chroot "$root" systemctl --quiet enable systemd-networkd
    chroot "$root" systemctl --quiet disable containerd
    cp "$root"/boot/vmlinuz-* "$cache/kernel"
    cp "$root"/boot/initrd.img-* "$cache/initrd"
    mke2fs -q -F -t ext4 -d "$root" "$cache/disk" 8G > /dev/null
    rm -rf "$root"
    echo "$packages" > "$cache/packages"
}

if [ "${1:-}" != --in-namespace ]; then
    [ "$(id -u)" = 0 ] || { echo "$0: debootstrap needs root" >&2; exit 2; }
    [ -x "$GOSSIPD" ] || { echo "$0: there is no $GOSSIPD: build it, or set GOSSIPD" >&2; exit 2; }
    if ! type debootstrap mke2fs ssh ip openssl jq &> /dev/null; then
        apt update
        apt install debootstrap e2fsprogs openssh-client iproute2 openssl jq > /dev/null
    fi
    type qemu-system-x86_64 &> /dev/null || [ -x "$cache/qemu/usr/bin/qemu-system-x86_64" ] || unpack_qemu
    grep -qsxF "$packages" "$cache/packages" || make_image
    exec unshare --net "$repo/.ci/${0##*/}" --in-namespace
fi

# shellcheck source=testing/guest/check.sh
. testing/guest/check.sh
ip link set lo up
dir=$(mktemp -d)
cd "$dir" || exit
# shellcheck disable=SC2046
trap 'kill -KILL $(jobs -p) 2> /dev/null || true; wait 2> /dev/null; rm -rf "$dir"' EXIT

guest() { # COMMAND...
    ssh -F none -i "$cache/key" -p 2222 -o BatchMode=yes -o LogLevel=error -o ConnectTimeout=20 \
        -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
        -o ControlMaster=auto -o ControlPath="$dir/ssh" -o ControlPersist=yes root@127.0.0.1 "$@"
}
put() { guest "install -D /dev/stdin $2" < "$1"; } # FILE PATH

# The guest reaches this namespace's loopback at 10.96.0.1. Its SSH server and kubelet are forwarded.
boot() {
    local qemu=$cache/qemu/usr
    PATH=$PATH:$qemu/bin LD_LIBRARY_PATH=$qemu/lib/x86_64-linux-gnu:$qemu/../lib/x86_64-linux-gnu \
        QEMU_MODULE_DIR=$qemu/lib/x86_64-linux-gnu/qemu \
        qemu-system-x86_64 -L "$qemu/share/qemu" -L "$qemu/share/seabios" -accel tcg -smp 1 -m 2G \
        -nodefaults -display none -serial file:console.log -device virtio-rng-pci \
        -kernel "$cache/kernel" -initrd "$cache/initrd" -append 'root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 mitigations=off' \
        -drive "file=$cache/disk,format=raw,if=virtio,snapshot=on" -device virtio-net-pci,netdev=net,romfile= \
        -netdev user,id=net,net=10.96.0.0/24,host=10.96.0.1,hostfwd=tcp:127.0.0.1:2222-:22,hostfwd=tcp:127.0.0.1:10250-:10250 \
        &> qemu.log &
    await "the guest has booted" guest true
}
