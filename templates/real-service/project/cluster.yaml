# yaml-language-server: $schema=./schemas/cluster.json
#
# Runs own-title as real processes. Each name under `programs` is both a role and a command on every host.
# To test your own service, change the `command`, the `states` and the workload's `operations`.
