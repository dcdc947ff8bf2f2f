/** The Slurm and Kubernetes scripts exit with the merge's status. Shell functions mock `sbatch` and `kubectl`. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';

type Variables = Readonly<Record<string, string>>;

/** Like the real command, it reports a job's exit status only with `--wait`, and 1 for a cancelled job. */
const SBATCH = `
npx() { echo "report of $*"; [ "$STATUS" != cancelled ] || exit 1; return "$STATUS"; }
sbatch() {
  script=$(cat)
  case $* in
    *--array=*) echo '77;main'; return "$SUBMISSION" ;;
    *--dependency=afterany:77\\ *) ;;
    *) return 99 ;;
  esac
  [ -n "$STATUS" ] || return 0
  for word; do case $word in --output=*) output=\${word#*=} ;; esac; done
  case $* in
    *--wait*) (eval "$script") >"$output" ;;
    *) (eval "$script") >"$output" || true ;;
  esac
}`;

/** A Job ends after one `sleep`. A second `sleep` would wait for a Job that has ended, and fails. */
const KUBECTL = `
sleep() { rm running || exit 99; }
kubectl() {
  case $* in
    $FAILING_CALL) return 1 ;;
    delete*) echo deleted ;;
    apply*) [ ! -e running ] && touch running && echo "applied $3" ;;
    'get -f shards.yaml'*conditions*) [ -e running ] || echo "$SHARDS" ;;
    'get -f merge.yaml'*conditions*) [ -e running ] || echo "$MERGE" ;;
    'get -f merge.yaml'*metadata.name*) echo report ;;
    'get pods -l job-name=report '*exitCode*) echo "$STATUS" ;;
    'logs job/report') [ -n "$STATUS" ] && echo 'the report' ;;
    *) return 99 ;;
  esac
}`;

function runTemplate(path: string, mocks: string, variables: Variables, args: string[] = []) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-jobs-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const script = `${mocks}\n${readFileSync(`templates/${path}`, 'utf8')}`;
  const env = { PATH: process.env.PATH, ...variables };
  return spawnSync('sh', ['-c', script, path, ...args], { cwd, env, encoding: 'utf8' });
}

describe.skipIf(process.platform === 'win32')('slurm.sh', () => {
  const run = (variables: Variables) =>
    runTemplate('seeds/slurm.sh', SBATCH, { SUBMISSION: '0', STATUS: '0', ...variables });

  test.each([0, 1, 2, 3])('prints the report and exits with status %i of the merge', (status) => {
    expect(run({ STATUS: `${status}` })).toMatchObject({
      status,
      stdout: expect.stringContaining('report of quorate merge-reports reports/77\n'),
    });
  });

  test('fails if the merge never ran', () => {
    expect(run({ STATUS: '' }).status).toBe(2);
  });

  test.each(['cancelled', '143'])('a merge that is stopped (%s) is no failed check', (STATUS) => {
    expect(run({ STATUS })).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('did not finish'),
    });
  });

  test('does not merge if the array is rejected', () => {
    expect(run({ SUBMISSION: '1' })).toMatchObject({ status: 2, stdout: '' });
  });
});

describe.skipIf(process.platform === 'win32')('run-jobs.sh', () => {
  const FAILED = 'FailureTarget Failed';
  const PASSING = { SHARDS: 'Complete', MERGE: 'Complete', STATUS: '0', FAILING_CALL: 'none' };
  const run = (variables: Variables, args = ['shards.yaml', 'merge.yaml']) =>
    runTemplate('kubernetes/run-jobs.sh', KUBECTL, { ...PASSING, ...variables }, args);

  test.each<[string, number, Variables]>([
    ['everything passes', 0, {}],
    ['a scenario fails', 1, { MERGE: FAILED, STATUS: '1' }],
    ['a shard is missing', 2, { SHARDS: FAILED, MERGE: FAILED, STATUS: '2' }],
    ['a run exceeds a limit', 3, { SHARDS: FAILED, MERGE: FAILED, STATUS: '3' }],
    ['a shard fails, but its earlier report passes', 2, { SHARDS: FAILED }],
  ])('if %s, prints the report and exits with %i', (_, status, variables) => {
    expect(run(variables)).toMatchObject({
      status,
      stdout: 'deleted\napplied shards.yaml\ndeleted\napplied merge.yaml\nthe report\n',
    });
  });

  test.each(['', '0'])("fails if the merge Job fails and its pod's status is '%s'", (STATUS) => {
    expect(run({ MERGE: FAILED, STATUS }).status).toBe(2);
  });

  test.each(['apply*', '*conditions*'])('stops if `kubectl %s` fails', (FAILING_CALL) => {
    expect(run({ FAILING_CALL }).status).toBe(2);
  });

  test('needs both manifests', () => {
    expect(run({}, ['shards.yaml'])).toMatchObject({ status: 2, stdout: '' });
  });

  test.each(['seeds', 'explore'])('the Jobs of %s have deadlines, which end the wait', (name) => {
    for (const job of ['job', 'merge']) {
      const { spec } = parse(readFileSync(`templates/${name}/kubernetes-${job}.yaml`, 'utf8'));
      expect(spec.activeDeadlineSeconds).toBeGreaterThan(0);
    }
  });
});

test('the Kubernetes search and one retry end before the deadline of their Job', () => {
  const { spec } = parse(readFileSync('templates/explore/kubernetes-job.yaml', 'utf8'));
  const [, minutes] = /--for (\d+)m/.exec(spec.template.spec.containers[0].command.at(-1)) ?? [];
  expect(2 * 60 * Number(minutes)).toBeLessThan(spec.activeDeadlineSeconds);
});
