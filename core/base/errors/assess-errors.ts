/** Errors of `quorate assess`. */

import type { ErrorEntry } from './entry.ts';

export const ASSESS_ERRORS = {
  'assess/no-daemons': {
    message: 'no host of {path} runs a daemon',
    hint: 'Add the configuration files that assign daemons to hosts, or list the daemons under `roles`.',
  },
  'assess/no-such-role': {
    message: 'no host runs the role `{name}` given in `--startup`',
    hint: 'Use one of {roles}.',
  },
  'assess/no-such-service': {
    message: '{from} sets a limit for `{name}`, but the cluster has no such service',
    hint: 'Use one of {names}.',
  },
  'assess/no-such-risk': {
    message: '{from} accepts the failure `{name}`, but the cluster has no such failure',
    hint: 'Available failures: {names}.',
  },
  'assess/no-sessions': {
    message: '`--session` needs a cluster with ZooKeeper servers',
    hint: 'Add their `zoo.cfg` to the files, or omit the flag.',
  },
  'assess/no-such-failure': {
    message: 'no failure has `{text}` in its name',
    hint: 'Available failures: {names}.',
  },
  'assess/bad-old-report': {
    message: 'cannot compare with {path}: {why}',
    hint: 'Pass the old files to `--against`, or regenerate their report with the same flags as this run.',
  },
  'assess/only-a-copy': {
    message: '{old} has configuration files, but {path} no longer has any',
    hint: '{copy} may contain older copies of them. If you meant to use it, pass it on both sides.',
  },
  'assess/folder-in-use': {
    message: '{path} contains files that Quorate did not write',
    hint: 'Pass a new or empty directory to `--out`.',
  },
  'assess/invalid-scenario': {
    message: 'the generated file {file} is not valid: {why}',
    hint: 'Check the `service` of your plugins. If you have no custom plugins, this is a bug in Quorate.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
