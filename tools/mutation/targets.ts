/** The code that decides verdicts, and the tests of each part, for `npm run tool -- mutation`. */

export interface MutationTarget {
  readonly sources: readonly string[];
  /** Only tests that import the sources count. The command line and worker threads run from `dist`. */
  readonly tests: readonly string[];
}

/** Only tests with tiny clusters, since a surviving mutant is run against every test that reaches it. */
const TIMELINE_TESTS = [
  'test/core/timeline/{time.long,transcripts,actions/terminals.medium}.test.ts',
  'test/core/timeline/steps/{fault,verbs,wait,within,write}.test.ts',
  'test/core/timeline/assertions/{compare-result,expected-failure,fails,meaning,signals}.test.ts',
];

export const MUTATION_TARGETS: Readonly<Record<string, MutationTarget>> = {
  time: {
    sources: ['core/timeline/temporal/*.ts'],
    tests: ['test/core/timeline/temporal/*.test.ts'],
  },
  steps: { sources: ['core/timeline/steps/*.ts'], tests: TIMELINE_TESTS },
  checks: { sources: ['core/timeline/assertions/*.ts'], tests: TIMELINE_TESTS },
  matchers: {
    sources: ['core/plugin/*/{match,matcher,pattern,quantity}.ts', 'core/base/util/truth.ts'],
    tests: [
      'test/core/plugin/{matchers,matcher-edges,types,units,screen-text}.test.ts',
      'test/core/base/util/*.test.ts',
    ],
  },
  trials: {
    sources: ['features/trials/*.ts'],
    tests: [
      'test/features/trials/*.test.ts',
      'test/features/trials/stored-runs.long.test.ts',
      'test/features/assess/rows.test.ts',
    ],
  },
  assess: {
    sources: [
      'features/assess/{advice,comparison,rows}/{against,claims,evidence,explain,failing-row,known-bugs,match-rows,outcome,policy,row-trial,sample,tolerances}.ts',
    ],
    tests: ['test/features/assess/{against,explain,outcome,plan,policy.long,rows}.test.ts'],
  },
  rehearse: {
    sources: [
      'features/rehearse/*/{diagnose,failovers,fatal-differences,faults,outcome,regressions,relied-keys}.ts',
      'features/changes/judge-settings.ts',
    ],
    tests: [
      'test/features/rehearse/{diagnose.medium,failovers,faults,outcome,regressions,relied-keys}.test.ts',
      'test/features/changes/judge-settings.test.ts',
      'test/features/trials/edges.test.ts',
    ],
  },
  notes: {
    sources: ['core/rules/{judge,waiver}.ts', 'core/runner/verdict/*.ts'],
    tests: ['test/core/runner/verdict/{strict,verdict,over-seeds-limits}.test.ts'],
  },
  rules: {
    sources: ['core/rules/!(released)/!(audit).ts', '{features,plugins}/*/rules/!(index).ts'],
    tests: ['test/core/rules/examples.medium.test.ts'],
  },
  watch: {
    sources: ['core/timeline/watch/judge/*.ts'],
    tests: [
      'test/core/timeline/watch/*.test.ts',
      'test/core/runner/verdict/{lasting-checks,too-soon}.long.test.ts',
    ],
  },
  keys: {
    sources: [
      'core/plugin/keys/{amounts,change-rules,key-catalogue}.ts',
      'plugins/{hadoop-common/conf,zookeeper}/key-rules.ts',
    ],
    tests: [
      'test/features/changes/{key-rules.medium,key-answers.long,judge-settings,differences.long}.test.ts',
    ],
  },
  differences: {
    sources: [
      'features/changes/{differences,gate,harmless-fields,scope,launch-changes,judge-launches,java-options,java-starts,log-settings,sizes}.ts',
      'features/rehearse/notes.ts',
    ],
    tests: [
      'test/features/rehearse/runbook.long.test.ts',
      'test/features/changes/{differences.long,java-options,key-rules.medium}.test.ts',
      'test/features/changes/{judge.long,launches.long,reach.medium,scope.long}.test.ts',
    ],
  },
  runbook: {
    sources: [
      'features/rehearse/plan/rollback-list.ts',
      'features/rehearse/runbook/{shell-text,layouts}.ts',
      'core/plugin/values/shell-words.ts',
    ],
    tests: ['test/features/rehearse/shell-text.test.ts'],
  },
  clusters: {
    sources: ['core/scenario/validate/{surprises,wiring,wired-files,wiring-problems}.ts'],
    tests: [
      'test/core/scenario/validate/roles.test.ts',
      'test/core/scenario/validate/wiring.long.test.ts',
    ],
  },
  import: {
    sources: ['features/import/{assumptions,stand-ins}.ts'],
    tests: ['test/features/import/{assumptions,stand-ins}.medium.test.ts'],
  },
  history: {
    sources: ['core/plugin/history.ts', 'core/plugin/history/**/*.ts', '!**/load-model.ts'],
    tests: ['test/core/plugin/history/**/*.test.ts'],
  },
  reduce: {
    sources: ['report/redaction/**/*.ts'],
    tests: ['test/report/redaction/*.test.ts'],
  },
};
