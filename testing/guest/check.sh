# shellcheck shell=bash
# How the checks in a guest wait and report. A script that uses this defines `diagnose`.

pass() { printf 'ok      %s\n' "$1"; }
fail() {
    printf 'FAILED  %s\n' "$1"
    diagnose >&2 || true
    exit 1
}
is() { [ "$("${@:2}")" = "$1" ]; } # OUTPUT COMMAND...
prints() { [[ $("${@:2}" 2>&1) =~ $1 ]]; } # PATTERN COMMAND...
expect() { "${@:2}" > /dev/null || fail "expected that $1"; } # DESCRIPTION COMMAND...
await() { # DESCRIPTION COMMAND...
    local deadline=$((SECONDS + 300))
    until "${@:2}" &> /dev/null; do
        [ $SECONDS -lt $deadline ] || fail "timed out waiting until $1"
        sleep 1
    done
}
