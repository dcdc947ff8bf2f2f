/** Errors in clusters and scenarios: structure, values and names. */

import type { ErrorEntry } from './entry.ts';

export const LANGUAGE_ERRORS = {
  // --- the language: structure -----------------------------------------------------------------
  'language/unknown-key': {
    message: 'unknown key `{key}` in {where}',
    hint: 'Remove the key.',
  },
  'language/two-verbs': {
    message: 'a step can have only one verb, but this step has {verbs}',
    hint: 'Use a separate step for each verb.',
  },
  'language/no-verb': {
    message: 'this step has no verb',
    hint: 'Add one of {verbs}.',
  },
  'language/misplaced': {
    message: '`{key}` cannot be used with {verb}',
    hint: 'Use it with {owners}.',
  },
  'language/needs': {
    message: '`{key}` has no effect without {other}',
    hint: 'Add {other}, or remove `{key}`.',
  },
  'language/wrong-shape': {
    message: '{what} must be {wanted}, not {got}',
    hint: 'Write {wanted}.',
  },
  'language/missing-key': {
    message: '{where} is missing `{key}`',
    hint: 'Add `{key}: {example}`.',
  },
  'language/both': {
    message: '{keys} cannot be used together',
    hint: 'Keep one of them.',
  },

  // --- the language: values --------------------------------------------------------------------
  'language/bad-unit': {
    message: '`{text}` {why}',
    hint: 'Add a unit to durations, sizes and percentages: `6s`, `10MB`, `1%`.',
  },
  'language/bad-form': {
    message: '`{text}` is not a valid {kind}: {why}',
    hint: 'Use the format that the software accepts.',
  },
  'language/bad-number': {
    message: '`{text}` is not an integer{range}',
    hint: 'Use an integer{range}.',
  },
  'language/bad-choice': {
    message: '`{text}` is not {choices}',
    hint: 'Use {choices}.',
  },
  'language/bad-quantity': {
    message: '`{text}` {why}',
    hint: 'Use a number or a comparison: `3`, `at least 2`, `at most 6s`, `more than 3`, `less than 3` or `1..3`.',
  },
  'language/bad-exit': {
    message: '`{text}` is not a valid exit status',
    hint: 'Use a number from 0 to 255, a list of numbers, `any` or `nonzero`.',
  },
  'language/bad-path': {
    message: '`{text}` is not an absolute path',
    hint: 'Use a path that starts with `/`.',
  },
  'language/bad-date': {
    message: '`{text}` is not a valid date',
    hint: 'Use the format `2025-01-01T00:00:00Z`.',
  },
  'language/bad-matcher': {
    message: 'a matcher cannot be {what}',
    hint: 'Use a string, or a map with `contains`, `matches`, `lines` or `not`.',
  },
  'language/unknown-wildcard': {
    message: 'there is no wildcard `<{word}>` to capture as `{name}`',
    hint: 'The wildcards are `<int>`, `<pid>`, `<hex>`, `<ip>`, `<time>`, `<...>` and `<a|b>`.',
  },
  'language/no-capture': {
    message: '`as {name}` cannot capture a value here',
    hint: 'Captures work in `expect` and `wait`, but not inside `not`, `none`, `any`, `always` or `never`.',
  },
  'language/bad-pattern': {
    message: 'invalid regular expression: {why}',
    hint: 'Use a JavaScript regular expression in single quotes. Escape special characters with `\\`.',
  },
  'language/bad-placeholder': {
    message: 'invalid placeholder after `${{`',
    hint: 'Use `${{ name }}` or `${{ name.field }}` without anything else inside the braces.',
  },
  'language/bad-field': {
    message: '`${{ {written} }}` refers to a field that does not exist',
    hint: 'A selector has `host`; the handle of a `run` step has `stdout`, `stderr`, `output` and `exit`, also after a host or `all`.',
  },
  'language/no-text': {
    message: '`{written}` is {got} and cannot be part of a string',
    hint: 'Use it as the whole value, or use one of its fields.',
  },
  'language/unknown-value': {
    message: '`{written}` is not defined',
    hint: "Define it under the scenario's `params:` or `matrix:`.",
  },
  'language/missing-param': {
    message: 'the parameter `{name}` has no value',
    hint: 'Set it with `--param {name}=…`, or add a `default:`.',
  },
  'language/unknown-location': {
    message: 'no host has `{word}: {name}`',
    hint: "Write `{word}` next to a host's `roles`.",
  },
  'language/loop-over-rest': {
    message: '`rest` is the other side of a fault, so `each` cannot iterate over it',
    hint: 'Name a role, a rack or a site, or list the hosts.',
  },
  'language/too-many': {
    message: '{what} expands to {count} {things}, but the limit is {limit}',
    hint: 'Use fewer values or iterations, or split the scenario into several files.',
  },
  'language/cyclic-use': {
    message: 'circular `use`: {chain}',
    hint: 'Remove one `use`.',
  },
  'language/no-use-here': {
    message: 'a step that is not in a file cannot `use` the file `{path}`',
    hint: 'Write the steps under `steps:`.',
  },
  'language/no-steps-file': {
    message: '`{path}` is {got}, not a steps file',
    hint: 'A steps file has `steps:`, and `params:` for its parameters.',
  },
  'language/bad-user': {
    message: 'the user `{user}` is not supported: every shell runs as `root`',
    hint: 'Use `user: root`, or remove `user`.',
  },

  'language/one-line': {
    message: '`type` accepts only one line',
    hint: 'Use a separate step for each line. For several shell commands, use `run`.',
  },
  'language/unknown-holder': {
    message: '`{text}` is not a session id, an open terminal or a process',
    hint: 'Use an id such as `0x1000000ab`, the name of a terminal, or a process such as `leader Role`.',
  },
  'language/unknown-terminal': {
    message: 'no earlier step opens the terminal `{name}`',
    hint: 'Open it with a `run` step that has `terminal: {name}` and a `host`.',
  },
  'language/no-prompt': {
    message: 'a transcript must start with a prompt',
    hint: 'Include the prompts, such as `{example}`.',
  },
  'language/terminal-hosts': {
    message: 'the terminal `{name}` needs a single host, but {text} can match several',
    hint: 'Use one host.',
  },
  'language/terminal-elsewhere': {
    message: 'the terminal `{name}` is open on {host}',
    hint: 'Remove `host`, or open a terminal with another name.',
  },
  'language/shared-terminal': {
    message:
      'two parallel branches use the terminal `{name}`, so the order of their input is undefined',
    hint: 'Use a separate terminal for each branch.',
  },

  // --- the language: names ---------------------------------------------------------------------
  'language/bad-selector': {
    message: '{text} is not a valid selector',
    hint: 'Use a host, a list of hosts, `all`, a name from `let`, or a role selector such as `active NameNode` or `each DataNode`.',
  },
  'language/unknown-host': {
    message: 'there is no host, bound name or role `{text}`',
    hint: "Use one of the cluster's hosts.",
  },
  'language/unknown-role': {
    message: 'there is no role `{role}`',
    hint: 'Use the role name that `jps` prints, and load the plugin that defines it.',
  },
  'language/unknown-state': {
    message: '`{role}` has no state `{state}`',
    hint: 'Use one of its states.',
  },
  'language/unbound-name': {
    message: '`{name}` is not defined before this step',
    hint: 'Define it with `let` or `as` in an earlier step.',
  },
  'language/unknown-handle': {
    message: 'no earlier step has the handle `{name}`',
    hint: 'Add `as: {name}` to the step.',
  },
  'language/wrong-handle': {
    message: '`{name}` is the handle of {got}, not of a fault',
    hint: 'Add `as:` to the fault and use that name.',
  },
  'language/name-taken': {
    message: 'the name `{name}` is already used for {what}',
    hint: 'Use another name.',
  },
  'language/bad-name': {
    message: '`{name}` is not a valid name',
    hint: 'Use letters, digits and `-`. The first character must be a letter.',
  },
  'language/unknown-fault': {
    message: 'there is no fault `{name}`',
    hint: 'Load the plugin that defines it.',
  },
  'language/unknown-failure-mode': {
    message: 'there is no failure mode `{name}`',
    hint: 'Load the plugin that defines it.',
  },
  'language/unknown-expectation': {
    message: 'there is no expectation `{name}`',
    hint: 'Load the plugin that defines it.',
  },
  'language/unknown-event': {
    message: 'there is no event `{name}`',
    hint: 'Use the form `plugin/event`, and load the plugin that defines it.',
  },
  'language/unknown-method': {
    message: 'no loaded plugin lists a method `{name}`',
    hint: 'For a method of your own plugin, write `rpc/NAME`, or list it under `calls` in the plugin.',
  },
  'language/unknown-invariant': {
    message: 'there is no invariant `{name}`',
    hint: 'Use the form `plugin/invariant`, and load the plugin that defines it.',
  },
  'language/unknown-workload': {
    message: 'there is no workload `{name}`',
    hint: 'Use the form `plugin/workload`, and load the plugin that defines it.',
  },
  'language/unknown-measure': {
    message: 'there is no metric `{name}`',
    hint: 'Use the form `workload.measure` or `plugin.measure`.',
  },
  'language/unknown-breaker': {
    message: '`{name}` is not a check, a fault or a step in this scenario',
    hint: 'Use an invariant, `expectation`, `always`, `never`, `fault`, or the handle of a step.',
  },
  'language/unknown-step': {
    message: 'this scenario has no step `{name}`',
    hint: "Use the value of a step's `as:` or `name:`.",
  },
  'language/unknown-option': {
    message: 'unknown option `{option}` for {owner}',
    hint: 'Remove it.',
  },
  'language/bad-options': {
    message: 'invalid combination of options for {owner}: {why}',
    hint: 'Every option in a check must have an effect.',
  },
  'language/missing-option': {
    message: '{owner} needs the option `{option}`',
    hint: 'Add the option.',
  },
} as const satisfies Record<string, ErrorEntry>;
