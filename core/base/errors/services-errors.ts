/** Errors about real processes as roles. */

import type { ErrorEntry } from './entry.ts';

export const SERVICES_ERRORS = {
  'services/not-allowed': {
    message: '`{name}` would run this command on your machine, which needs your permission',
    hint: 'If you trust these files, add `--allow-commands`, set `QUORATE_ALLOW_COMMANDS=1`, or pass `allowCommands: true` to `play`. A CI workflow must also install the service, and allow user namespaces for an isolated network: `quorate init <directory> --cluster etcd` writes one to copy.',
  },
  'services/unsupported': {
    message: '`{name}` is a real process, which {what} does not support',
    hint: 'A run with real processes cannot be repeated exactly or suspended. Run a scenario with `quorate run --allow-commands`.',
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
  'services/endless-output': {
    message: '`{name}` on {host} printed more than {limit} within a minute',
    hint: 'Lower its log level, or redirect the output that no check needs to a file.',
    exit: 3,
  },
  'services/no-isolation': {
    message: 'cannot give each host its own network: {why}',
    hint: '{remedy} See docs/services.md.',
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
