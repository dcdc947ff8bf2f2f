/** Errors about real processes as roles. */

import type { ErrorEntry } from './entry.ts';

export const SERVICES_ERRORS = {
  'services/not-allowed': {
    message: '`{name}` would run this command on your machine, which needs your permission',
    hint: 'If you trust these files, add `--allow-commands`, set `QUORATE_ALLOW_COMMANDS=1`, or pass `allowCommands: true` to `play` or `serve`. A CI workflow must also install the service, and allow user namespaces for an isolated network: `quorate init <directory> --cluster etcd` writes one to copy.',
  },
  'services/unsupported': {
    message: '`{name}` is a real process, which {what} does not support',
    hint: 'A run with real processes cannot be repeated exactly, and its hosts reach nothing outside. Use `run`, `serve` or `shell` with `--allow-commands`.',
  },
  'services/windows': {
    message: 'a program with a `command` cannot run on Windows',
    hint: 'Use WSL, or start the program yourself against `quorate serve --client`.',
  },
  'services/no-version': {
    message: 'cannot tell the version of `{name}`, because its `version` command {why}',
    hint: 'Install {needed}, or correct the command. `{command}` printed: {output}',
  },
  'services/old-version': {
    message: '`{name}` needs version {needed} or later, but `{command}` reports {version}',
    hint: 'Install a later version, and put it first on the PATH.',
  },
  'services/no-image': {
    message: 'neither Docker nor Podman has the image `{image}`, and {path} does not exist',
    hint: 'Quorate pulls nothing. Run `docker pull {image}`, or build the image. Without a container engine, run `{copy}`.',
  },
  'services/bad-image': {
    message: 'cannot use the image `{image}`: {why}',
    hint: 'Quorate reads an OCI layout, or an archive of one image from `docker save`, `podman save` or `skopeo copy`.',
  },
  'services/image-platform': {
    message: 'the image `{image}` is for {found}, but this machine is {wanted}',
    hint: 'Pull or build it with `--platform {wanted}`.',
  },
  'services/image-user': {
    message: 'cannot choose the user of `{name}`: {why}',
    hint: 'Only one user exists in a container here, and that user owns all files. Set `user` to the one that runs the service, by name or as `UID:GID`.',
  },
  'services/bind-too-large': {
    message:
      '`{name}` needs a copy of `{path}`, which has more than {gibibytes} GiB or {files} files',
    hint: 'Bind it read-only, or start without its files: add `{target}` to the `volumes` of `{name}`, under `services` in the cluster file.',
  },
  'services/no-healthcheck': {
    message: '`{name}` has no healthcheck, so {dependents} can never see it healthy',
    hint: 'Compose rejects this too. Give the service a `healthcheck`, or wait for `service_started`.',
  },
  'services/no-image-command': {
    message: '`{name}` has nothing to run, because its image has no command',
    hint: 'Set `command`.',
  },
  'services/unset-variable': {
    message: '`{name}` uses the variable `{variable}`, which {path} does not set',
    hint: 'Set it there, or correct its name.',
  },
  'services/no-overlay': {
    message: 'cannot mount an image with a writable layer: {why}',
    hint: 'This needs Linux 5.11 or later with overlayfs, and a TMPDIR on a local file system that is no overlay itself. In a container, point TMPDIR to a volume.',
  },
  'services/endless-output': {
    message: '`{name}` on {host} printed more than {limit} within a minute',
    hint: 'Lower its log level, or redirect the output that no check needs to a file.',
    exit: 3,
  },
  'services/no-isolation': {
    message: 'cannot give each host its own network: {why}',
    hint: "{remedy} Or set `network: { isolated: false }`: the programs then share this machine's network with your other servers, and no fault affects the traffic between them. See docs/services.md.",
  },
  'services/no-delay': {
    message: 'cannot `delay` real traffic on this machine: {why}',
    hint: '{remedy} See docs/services.md.',
  },
  'services/port-conflict': {
    message: 'a simulated daemon on {host} cannot offer port {port} to real processes: {why}',
    hint: 'Give the real process on that host another port.',
  },
  'services/keeper-ended': {
    message: 'the process that supervises the real processes has ended: {why}',
    hint: '{remedy} See docs/services.md.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
