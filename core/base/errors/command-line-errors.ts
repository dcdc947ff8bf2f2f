/** Errors about the command line itself. */

import type { ErrorEntry } from './entry.ts';

export const COMMAND_LINE_ERRORS = {
  'command-line/usage': {
    message: '{why}',
    hint: 'See `{help}`.',
  },
  'command-line/bad-seed': {
    message: '`{text}` is not a valid seed',
    hint: 'Use an integer from 0 to 9007199254740991.',
  },
  'command-line/bad-seeds': {
    message: '`{text}` is not a valid list of seeds',
    hint: 'Use integers and ranges separated by commas, such as `1..20`, `1,5,9` or `1..3,7`.',
  },
  'command-line/too-many-seeds': {
    message: '`{text}` has more than {most} seeds',
    hint: 'Use a smaller range.',
  },
  'command-line/bad-shard': {
    message: '`{text}` is not a valid shard',
    hint: 'Use the shard number and the total number of shards, such as `2/8`.',
  },
  'command-line/bad-report': {
    message: '`{file}` cannot be merged: {why}',
    hint: 'Write the reports with `--reporter json=FILE` in `quorate run` or `quorate explore`.',
  },
  'command-line/other-sweep': {
    message: '`{first}` and `{second}` are reports from different sweeps: {why}',
    hint: 'Remove old reports, and run every shard with the same files and flags.',
  },
  'command-line/missing-shards': {
    message: 'the reports for shards {shards} are missing',
    hint: 'Check whether these machines wrote a report, and merge again.',
  },
  'command-line/bad-jobs': {
    message: '`{text}` is not a valid number of jobs',
    hint: 'Use an integer from 1 to {most}.',
  },
  'command-line/bad-duration': {
    message: '`{text}` is not a valid duration',
    hint: 'Use a duration greater than zero with a unit, such as `500ms`, `90s` or `1m30s`.',
  },
  'command-line/bad-range': {
    message: '`{text}` {why}',
    hint: 'Use a duration or a range, such as `5m` or `1m..10m`.',
  },
  'command-line/bad-tag': {
    message: '`{text}` is not a valid tag',
    hint: "Use a tag from a scenario's `tags:`, or `!tag` to exclude scenarios with that tag.",
  },
  'command-line/bad-line': {
    message: '`{line}` is not a valid line number in `{path}`',
    hint: 'Use the number of a line in the timeline, such as `{path}:42`.',
  },
  'command-line/line-outside': {
    message: 'line {line} of `{file}` is not in its timeline',
    hint: 'The steps are on lines {first} to {last}.',
  },
  'command-line/watch-in-ci': {
    message: '`--watch` cannot be used in CI',
    hint: 'Remove `--watch`, or unset the environment variable `CI`.',
  },
  'command-line/together': {
    message: '{first} and {second} cannot be used together: {why}',
    hint: '{hint}',
  },
  'command-line/bad-choice': {
    message: '`{text}` is not a valid {what}',
    hint: 'Use {choices}.',
  },
  'command-line/bad-name-pattern': {
    message: '`{text}` is not a valid regular expression: {why}',
    hint: 'Use a JavaScript regular expression between slashes, or plain text without slashes.',
  },
  'command-line/no-such-name': {
    message: 'no scenario is named {name}',
    hint: 'Available scenarios: {names}.',
  },
  'command-line/bad-param': {
    message: '`{text}` does not set a parameter',
    hint: 'Use `--param name=value`.',
  },
  'command-line/no-such-param': {
    message: 'no selected scenario has a parameter `{name}`',
    hint: 'Available parameters: {names}.',
  },
  'command-line/no-such-tag': {
    message: 'no scenario has the tag {tag}',
    hint: 'Available tags: {tags}.',
  },
  'command-line/not-stored': {
    message: '`--last-failed` needs `{flags}` to repeat the failed runs',
    hint: 'Add that to the command. Secrets are not stored, and the real software is not started unless you ask for it.',
  },
  'command-line/nothing-selected': {
    message: 'no scenario matches all filters: {asked}',
    hint: 'Run `quorate list` to see all scenarios.',
  },
  'command-line/no-such-plugin': {
    message: 'there is no plugin or path `{name}`',
    hint: 'Available plugins: {names}. Pass a cluster file to see the plugins that it loads.',
  },
  'command-line/no-such-host': {
    message: 'there is no host `{host}`',
    hint: 'Available hosts: {hosts}.',
  },
  'command-line/unwritable': {
    message: '`{path}` cannot be written: {why}',
    hint: 'Check that you can write to the directory, and that the disk has free space.',
  },
  'command-line/no-tmpdir': {
    message: 'cannot write to the temporary directory {path}: {why}',
    hint: 'Set `TMPDIR` to a writable directory with free space.',
  },
  'command-line/output-is-input': {
    message: '`{path}` is an input of this command, so it was not overwritten',
    hint: 'Choose another file or directory for the output.',
  },
  'command-line/not-our-file': {
    message:
      '`{path}` was not written by Quorate, or has been changed since, so it was not overwritten',
    hint: 'Choose another file or directory for the output, or remove this file.',
  },
  'command-line/output-twice': {
    message: 'two outputs would be written to `{path}`',
    hint: 'Use a separate file for each output.',
  },
  'command-line/would-overwrite': {
    message: 'no files were written because {names} already exists',
    hint: '{hint}',
  },
  'command-line/no-conf': {
    message: 'no host in `{path}` has a configuration file',
    hint: 'Pass a cluster file with `conf:`, or a scenario that uses such a cluster.',
  },
  'command-line/no-conf-files': {
    message: 'the {kind} `{folder}` contains no configuration file that Quorate recognizes',
    hint: "Copy your cluster's files there, such as {files}.",
  },
  'command-line/no-hosts-in-conf': {
    message: 'the configuration files in `{folder}` do not assign a role to any host',
    hint: 'Write the cluster file yourself, with the hosts under `hosts:`.',
  },
  'command-line/several-clusters': {
    message: '`{path}` contains more than one cluster: {names}',
    hint: 'Pass the file for a single cluster.',
  },
  'command-line/no-such-cluster': {
    message: 'there is no built-in cluster named `{text}`',
    hint: 'Available clusters: {names}.',
  },
  'command-line/bad-request': {
    message: 'cannot use `{flag}`: {why}',
    hint: `Write, in single quotes, \`--write 'POST http://api:8080/orders {"ref": \${{ value }}}' --read 'GET http://api:8080/orders'\`.`,
  },
  'command-line/bad-plugin-name': {
    message: '`{text}` is not a valid plugin name: {why}',
    hint: 'Use a name such as `scheduler` or `my-queue`.',
  },
  'command-line/two-on-stdout': {
    message: 'two reporters cannot both write to stdout: {names}',
    hint: 'Write one of the reports to a file, such as `--reporter json=report.json`.',
  },
  'command-line/defect': {
    message: 'internal error: {error}',
    hint: 'This is a bug in Quorate. Please report it with the stack trace below.',
    exit: 3,
  },
} as const satisfies Record<string, ErrorEntry>;
