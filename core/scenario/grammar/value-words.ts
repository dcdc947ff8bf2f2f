/** The keywords inside values: matchers, results of a command, and combinations of checks. */

import type { Keywords } from './word.ts';

export const MATCHER_KEYWORDS = {
  contains: {
    about: 'The value contains this string, or all of these strings',
    takes: 'texts',
    example: 'contains: Connection refused',
  },
  matches: {
    about:
      'The value matches this JavaScript regular expression, in which `^` and `$` match at every line',
    takes: 'text',
    example: "matches: 'Mode: (leader|follower)'",
  },
  lines: {
    about:
      'The value consists of exactly these lines, in any order. With `some` it includes these lines, and with `none` it includes none of them',
    takes: 'texts',
    example: 'lines: { none: <pid> NameNode }',
  },
  not: {
    about: 'The value does not match this',
    takes: 'matcher',
    example: 'not: standby',
  },
} as const satisfies Keywords;

export const RESULT_KEYWORDS = {
  stdout: {
    about: "The command's standard output",
    takes: 'matcher',
    example: 'stdout: active',
  },
  stderr: {
    about: "The command's standard error",
    takes: 'matcher',
    example: 'stderr: { contains: refused }',
  },
  output: {
    about: 'Both streams interleaved, as in a terminal',
    takes: 'matcher',
    example: 'output: { contains: Mode }',
  },
  exit: {
    about: 'The exit status',
    takes: 'exit',
    example: 'exit: 255',
  },
  took: {
    about: 'How long the command ran, in virtual time',
    takes: 'quantity',
    example: 'took: at most 6s',
  },
} as const satisfies Keywords;

export const COMBINATOR_KEYWORDS = {
  not: {
    about: 'The check must not hold. Given a list, at least one of the checks must not hold',
    takes: 'checks',
    example: 'not: { znode: /lock, exists: true }',
  },
  any: {
    about: 'At least one of the checks must hold',
    takes: 'checks',
    example: 'any: [{ role: QuorumPeerMain, host: m1, is: leader }, { znode: /a, exists: true }]',
  },
  all: {
    about: 'All checks must hold',
    takes: 'checks',
    example: 'all: [{ count: leader QuorumPeerMain, is: 1 }, { znode: /a, exists: true }]',
  },
} as const satisfies Keywords;
