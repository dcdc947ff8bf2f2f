/**
 * Runs the scripts of the CI, Kubernetes and Slurm templates in a project made by `init`, without those engines.
 * Bash expands each script, and the resulting commands run in this process with fewer shards and seeds.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempProject } from '../support/temp-project.ts';

/** The commands run after their script, so `test -s` cannot see a report yet. */
const STAND_INS = `
npm() { :; }
test() { [ $1 = -s ] || builtin test "$@"; }
npx() { shift; echo "$*" >>commands.log; }
sbatch() {
  local script=$(cat) first=1 last=1
  if [[ $* =~ --array=([0-9]+)-([0-9]+) ]]; then first=\${BASH_REMATCH[1]} last=\${BASH_REMATCH[2]}; fi
  for task in $(seq $first $last); do (SLURM_ARRAY_JOB_ID=77 SLURM_ARRAY_TASK_ID=$task eval "$script"); done
  echo '77;main'
}`;

interface WorkflowJob {
  readonly strategy?: { readonly matrix: { readonly shard: readonly number[] } };
  readonly steps: readonly {
    readonly run?: string;
    readonly uses?: string;
    readonly with?: { readonly overwrite?: boolean };
  }[];
}

const template = (path: string) => readFileSync(`templates/${path}`, 'utf8');

function workflowScripts(path: string): string[] {
  return Object.values<WorkflowJob>(parse(template(path)).jobs).flatMap(({ strategy, steps }) =>
    (strategy?.matrix.shard ?? [0]).map((shard) =>
      steps
        .flatMap(({ run }) => run ?? [])
        .join('\n')
        .replace(/\$\{\{ matrix.shard \}\}/g, `${shard}`)
        .replace(/\$\{\{ github.run_number \}\}/g, '2'),
    ),
  );
}

function jobScripts(path: string): string[] {
  const { completions = 1, template: pod } = parse(template(path)).spec;
  const [{ image, command, volumeMounts }] = pod.spec.containers;
  expect(template('kubernetes/Dockerfile')).toContain(`-t ${image} `);
  expect(pod.spec.volumes[0].persistentVolumeClaim.claimName).toBe(
    parse(template('kubernetes/reports-volume.yaml')).metadata.name,
  );
  expect(template('kubernetes/Dockerfile')).toContain('> /build-id');
  const script = command
    .at(-1)
    .replaceAll(`${volumeMounts[0].mountPath}/`, 'volume/')
    .replace('/build-id', 'build-id');
  return Array.from({ length: completions }, (_, at) => `JOB_COMPLETION_INDEX=${at}\n${script}`);
}

function scriptsOf(path: string): string[] {
  if (path.endsWith('.sh')) return [template(path)];
  if (path.endsWith('.yml')) return workflowScripts(path);
  // A merge that runs again must still find the reports.
  const merge = path.replace('job', 'merge');
  return [path, merge, merge].flatMap(jobScripts);
}

/** Keeps the first and the last of the eight shards, with one seed or storm each. */
function shortened(command: string): string[] {
  if (/--shard [2-7]\/8 /.test(command)) return [];
  const ofTwo = command.replace('--shard 1/8', '--shard 1/2').replace('--shard 8/8', '--shard 2/2');
  if (command.startsWith('explore')) return [`${ofTwo} --no-opening --runs 2 -j 1`];
  return [ofTwo.replace(/--seeds (\d+)\.\.(\d+)/, '--seeds $1,$2')];
}

test.each([
  ['project/dot-github/workflows/quorate.yml', 'PASS'],
  ['assess/validate.yml', 'no problems'],
  ['seeds/github-actions.yml', /passes with 2 seeds.*seed (801|1600)/s],
  ['seeds/kubernetes-job.yaml', 'passes with 2 seeds'],
  ['seeds/slurm.sh', 'passes with 2 seeds'],
  ['explore/github-actions.yml', '2 storms'],
  ['explore/kubernetes-job.yaml', '2 storms'],
])('%s works in a new project', async (path, expected) => {
  const { root, run, read, write } = tempProject();
  await run('init');
  write(path.endsWith('.yml') ? '.github/workflows/copy.yml' : path, template(path));
  write('build-id', '1\n');
  let output = '';
  for (const script of scriptsOf(path)) {
    write('commands.log', '');
    execFileSync('bash', ['-ec', `${STAND_INS}\n${script}`], { cwd: root });
    for (const command of read('commands.log').trim().split('\n').flatMap(shortened)) {
      const { code, stdout, stderr } = await run(command);
      expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
      output = stdout;
    }
  }
  expect(output).toMatch(expected);
});

test.each(['seeds', 'explore'])(
  'a retried job of the %s workflow replaces its artifact',
  (name) => {
    const uploads = Object.values<WorkflowJob>(parse(template(`${name}/github-actions.yml`)).jobs)
      .flatMap(({ steps }) => steps)
      .filter(({ uses }) => uses?.startsWith('actions/upload-artifact'));
    expect(new Set(uploads.map((step) => step.with?.overwrite))).toEqual(new Set([true]));
  },
);
