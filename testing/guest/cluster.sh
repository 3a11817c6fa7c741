# shellcheck shell=bash disable=SC2154
# A Kubernetes cluster for .ci/kubelet, after guest.sh. The control plane runs on loopback, and only
# the node is emulated.

# The guest's gateway is also the address of the Service `kubernetes`, so pods need no kube-proxy.
start_control_plane() {
    local etcd=http://127.0.0.1:2379
    openssl genrsa -out accounts.key 2048 2> /dev/null
    echo test,admin,1,system:masters > tokens
    export KUBECONFIG=$dir/kubeconfig KUBECACHEDIR=$dir/cache
    cat > kubeconfig <<YAML
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://127.0.0.1", certificate-authority: apiserver.crt}}]
users: [{name: test, user: {token: test}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
YAML
    etcd --data-dir etcd --listen-client-urls $etcd --advertise-client-urls $etcd --listen-peer-urls http://127.0.0.1:2380 &> etcd.log &
    kube-apiserver --etcd-servers $etcd --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port 443 \
        --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 --kubelet-preferred-address-types Hostname \
        --cert-dir . --token-auth-file tokens --authorization-mode RBAC --feature-gates PodTopologyLabelsAdmission=true \
        --service-account-issuer test --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
        --disable-admission-plugins TaintNodesByCondition &> apiserver.log &
    await "the API server is ready" kubectl get --raw /readyz
    kube-scheduler --kubeconfig kubeconfig --leader-elect=false --secure-port 0 &> scheduler.log &
    kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0 --root-ca-file apiserver.crt \
        --controllers deployment,replicaset,disruption,serviceaccount,root-ca-cert-publisher &> controllers.log &
}

# Writes the files in the folder `root` as an image, in the format of `docker save`.
save_image() { # NAME ENTRYPOINT
    tar -c -f layer.tar -C root .
    jq --null-input --arg layer "sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)" --argjson entrypoint "$2" \
        '{architecture: "amd64", os: "linux", config: {Entrypoint: $entrypoint, Env: ["PATH=/usr/bin:/bin"]},
          rootfs: {type: "layers", diff_ids: [$layer]}}' > config.json
    echo '[{"Config": "config.json", "RepoTags": ["'"$1"'"], "Layers": ["layer.tar"]}]' > manifest.json
    tar -c -f "images/${1//[\/:]/-}.tar" manifest.json config.json layer.tar
}
add_shell() {
    install -D busybox root/bin/busybox
    ln -s busybox root/bin/sh
    ln -s busybox root/bin/sleep
}

make_images() { # MANIFEST
    local names
    mkdir images
    guest cat /bin/busybox > busybox
    add_shell
    save_image localhost/pause:1 '["sh", "-c", "trap exit TERM; sleep 1d & wait"]'
    rm -r root
    if [ -n "${IMAGES:-}" ]; then
        (cd "$repo" && cp "$IMAGES"/*-x86_64.tar "$dir/images")
        return
    fi
    mapfile -t names < <(sed -n 's/^ *image: //p' "$1")
    install -D "$GOSSIPD" root/usr/bin/gossipd
    # Only a dynamic binary has libraries.
    { ldd "$GOSSIPD" 2> /dev/null || true; } | awk -v RS='[ \t]' '/^\//' | xargs -r cp --parents --dereference -t root
    save_image "${names[0]}" '["/usr/bin/gossipd"]'
    add_shell
    save_image "${names[1]}" '["/usr/bin/gossipd"]'
}

start_node() {
    put "$(command -v kubelet)" /usr/bin/kubelet
    tar -c images apiserver.crt -C "$repo/testing/guest" node.sh | guest tar -x
    sed s/127.0.0.1/10.96.0.1/ kubeconfig | guest 'cat > kubeconfig'
    guest bash node.sh
    await "the node is ready" kubectl wait --for condition=Ready node/localhost --timeout 60s
}
