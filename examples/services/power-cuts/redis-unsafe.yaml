# Redis leaves it to the kernel to write its log.
extends: ./redis.yaml
programs:
  Redis: { args: [--appendfsync, "no"] }
