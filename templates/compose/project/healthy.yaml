# yaml-language-server: $schema=./schemas/steps.json
#
# What the scenarios expect after each fault. A member without `states` counts as healthy while its process runs.
name: healthy again
