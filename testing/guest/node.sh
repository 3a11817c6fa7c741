#!/usr/bin/env bash
# Makes the guest of .ci/kubelet a Kubernetes node, with the images in the folder `images`.
set -euo pipefail

cat > /etc/containerd/config.toml <<'TOML'
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
cni = {bin_dir = "/usr/lib/cni", conf_dir = "/etc/cni/net.d"}
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {SystemdCgroup = true}
TOML
mkdir -p /etc/cni/net.d
cat > /etc/cni/net.d/pods.conflist <<'JSON'
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "isDefaultGateway": true,
    "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
JSON
iptables --table nat --append POSTROUTING --out-interface eth0 --jump MASQUERADE
systemctl start containerd
for image in images/*.tar; do ctr --namespace k8s.io images import "$image" > /dev/null; done

# Only the API server of the test can reach this kubelet.
cat > kubelet.yaml <<'YAML'
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
syncFrequency: 20s
YAML
systemd-run --quiet --unit kubelet kubelet --config "$PWD/kubelet.yaml" --kubeconfig "$PWD/kubeconfig" \
    --hostname-override localhost --node-ip 10.96.0.15 --node-labels topology.kubernetes.io/zone=zone-1
