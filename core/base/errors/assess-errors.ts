/** Errors of `quorate assess`. */

import type { ErrorEntry } from './entry.ts';

export const ASSESS_ERRORS = {
  'assess/no-daemons': {
    message: 'no host of {path} runs a daemon',
    hint: 'Add the configuration files that assign daemons to hosts, or list the daemons under `roles`.',
  },
  'assess/no-such-role': {
    message: 'no host runs the role `{name}` of `--startup`',
    hint: 'Use one of {roles}.',
  },
  'assess/no-such-service': {
    message: 'the cluster has no service `{name}`, for which {from} sets a limit',
    hint: 'Use one of {names}.',
  },
  'assess/no-such-risk': {
    message: 'the cluster has no failure `{name}`, which {from} accepts',
    hint: 'The failures are {names}.',
  },
  'assess/no-sessions': {
    message: '`--session` needs a cluster with ZooKeeper servers',
    hint: 'Add their `zoo.cfg` to the files, or leave the flag out.',
  },
  'assess/no-such-failure': {
    message: 'no failure has `{text}` in its name',
    hint: 'The failures are {names}.',
  },
  'assess/bad-old-report': {
    message: 'cannot compare with {path}: {why}',
    hint: 'Pass the old files to `--against`, or write their report again with the flags of this run.',
  },
  'assess/only-a-copy': {
    message: '{old} has configuration files, but {path} has none any more',
    hint: '{copy} may have older copies of them. If it is what you mean, name it on both sides.',
  },
  'assess/folder-in-use': {
    message: '{path} contains files that Quorate did not write',
    hint: 'Pass a new or empty folder to `--out`.',
  },
  'assess/invalid-scenario': {
    message: 'the generated file {file} is not valid: {why}',
    hint: 'Check the `service` of your plugins. If you have no plugins of your own, this is a bug in Quorate.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
