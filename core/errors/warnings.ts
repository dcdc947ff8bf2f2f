/**
 * Warnings about valid input that is probably a mistake. They do not change the exit code. A cluster file
 * disables a warning with its `without` key, and a plugin adds warnings with its `advice` field.
 */

import type { ErrorEntry } from './entry.ts';

export const WARNINGS = {
  'cluster/port-twice': {
    message: '{who} need the port {port} on one host, and only the first one gets it',
    hint: 'Use a different port for each listener.',
  },
  'cluster/role-assumed': {
    message: 'the files imply another {role} but not its host, so it runs on `{host}`',
    hint: 'Add `roles: [{role}]` to its host.',
  },
  'cluster/nearest-release': {
    message: '{product} {version} is not covered, so {nearest} is simulated instead',
    hint: 'Its defaults and behaviour can differ. The covered releases are {lines}.',
  },
  'conf/not-in-release': {
    message: '`{key}` was added in a later release, and has no effect in this one',
    hint: 'Remove the key, or set your release under `software:`.',
  },
  'conf/deprecated': {
    message: '{old} is deprecated. Instead, use {current}',
    hint: 'Use the new name. Both names set the same value.',
  },
  'conf/not-modelled': {
    message: '`{key}` is not simulated and has no effect',
    hint: 'Keep it if the real cluster needs it.',
  },
  'conf/unknown-key': {
    message: '`{key}` is not a known key of `{name}` and has no effect',
    hint: 'Check the spelling, or remove the key.',
  },
  'conf/final': {
    message: '{name}:an attempt to override final parameter: {key};  Ignoring.',
    hint: 'Change the value where it is marked `final`, or remove it here.',
  },
  'conf/unknown-file': {
    message: '`{name}` is not a configuration file of a loaded plugin',
    hint: 'The file is ignored.',
  },
  'run/unknown-command': {
    message: 'no loaded plugin has the command `{command}`',
    hint: 'Check the spelling.',
  },
} as const satisfies Record<string, ErrorEntry>;

export type WarningCode = keyof typeof WARNINGS;
