#!/usr/bin/env bash
# Restarts the voters of voters.yaml that differ from the StatefulSet, and never stops a ready voter
# while another is down. Run it after `kubectl apply`. Its arguments are passed to kubectl:
#
#     ./update-voters.sh --namespace orders
#
# It waits for as long as a voter is down. It is safe to interrupt it and to run it again.
set -euo pipefail
name=gossip-voters
options=("$@")
kube() { kubectl ${options[@]+"${options[@]}"} "$@"; }

# Unlike a deletion, an eviction is checked against the PodDisruptionBudget, so it is safe beside a
# `kubectl drain` too.
evict() { # POD UID
    kube create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction" --filename - 2>&1 > /dev/null <<JSON
{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "$1"}, "deleteOptions": {"preconditions": {"uid": "$2"}}}
JSON
}

printed=
report() { [ "$1" = "$printed" ] || echo "$1"; printed=$1; }

set_fields='{.metadata.namespace},{.metadata.generation},{.status.observedGeneration},{.status.updateRevision}'
set_fields+=',{.spec.replicas},{.status.availableReplicas}'
pod_fields='{.metadata.name},{.metadata.uid},{.status.conditions[?(@.type=="Ready")].status},{.metadata.deletionTimestamp}'
for (( ; ; )); do
    state=$(kube get statefulset "$name" --output "jsonpath=$set_fields")
    IFS=, read -r namespace generation observed revision replicas available <<< "$state"
    if [ "$generation" = "$observed" ]; then
        outdated=$(kube get pods --selector "app=$name,controller-revision-hash!=$revision" \
            --output "jsonpath={range .items[*]}$pod_fields {end}")
        if [ -z "$outdated" ] && [ "$available" = "$replicas" ]; then
            echo "all $replicas voters are up to date"
            exit
        fi
        status="waiting: ${available:-0} of $replicas voters are available"
        for line in $outdated; do
            IFS=, read -r pod uid ready stopping <<< "$line"
            # A voter that is down anyway may be replaced at any time: the update may be what fixes
            # it.
            if [ -z "$stopping" ] && { [ "$ready" != True ] || [ "$available" = "$replicas" ]; }; then
                if refusal=$(evict "$pod" "$uid"); then
                    status="restarting $pod"
                else
                    status="cannot restart $pod yet: $refusal"
                fi
                break
            fi
        done
        report "$status"
    fi
    sleep 1
done
