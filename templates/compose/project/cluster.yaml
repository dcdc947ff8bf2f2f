# yaml-language-server: $schema=./schemas/cluster.json
#
# Converted from a Compose file, which Quorate does not read again. Make later changes here too.
# Each name under `programs` is both a role and a command on every host.
