# yaml-language-server: $schema=./schemas/steps.json
#
# What the scenarios expect after each fault. A member is healthy if it passes its healthcheck or, without one, listens
# on its ports. With neither, the verdict is UNKNOWN.
name: healthy again
