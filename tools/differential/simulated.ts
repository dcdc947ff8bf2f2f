/** Runs scripts in the simulated shell. Many share one simulation, since starting it costs more than a script. */

import type { CommandResult } from '../../core/result/step.ts';
import { play } from '../../features/test-api/index.ts';
import { DUMP_FILES, ENVIRONMENT, type ScriptCase, type Simulated, textOf } from './case.ts';

const VARIABLES = Object.entries(ENVIRONMENT).map(([name, value]) => `${name}=${value}`);

export async function runSimulated(scripts: readonly ScriptCase[]): Promise<Simulated[]> {
  if (scripts.length === 0) return [];

  const scenario = {
    cluster: { plugins: ['linux'], hosts: ['h'] },
    timeline: scripts.flatMap(stepsOf),
  };
  const { steps, result } = await play(scenario, { executor: 'inline', strict: false });
  const commandOf = (name: string) =>
    steps.find((step) => step.passed && step.name === name)?.commands[0];

  const results: Simulated[] = [];
  for (const index of scripts.keys()) {
    const [ran, dump] = [commandOf(`run ${index}`), commandOf(`dump ${index}`)];
    if (!ran || !dump)
      return [...results, 'stuck', ...(await runSimulated(scripts.slice(index + 1)))];

    const observed = { stdout: stdoutOf(ran), status: ran.exit!, files: stdoutOf(dump) };
    const isNoted = result.vacuous.some(
      ({ check, messages }) =>
        check.endsWith(`# ${index}`) && messages?.why?.code === 'gap-simplified',
    );
    if (ran.notModelled) results.push('refused');
    else results.push(isNoted ? 'noted' : observed);
  }
  return results;
}

function stepsOf(script: ScriptCase, index: number): object[] {
  const dir = `/cases/${index}/work`;
  const files = Object.entries({ ...script.files, '../script': textOf(script) });
  // As base64, since a step would fill in whatever looks like a placeholder.
  const writes = files.map(([path, content]) => ({
    host: 'h',
    run: `mkdir -p ${dir} && cd ${dir} && mkdir -p "$(dirname '${path}')" && base64 -d > '${path}'`,
    stdin: Buffer.from(content).toString('base64'),
  }));

  const run = `env -i ${VARIABLES.join(' ')} bash ../script < /dev/null # ${index}`;
  return [
    ...writes,
    { name: `run ${index}`, host: 'h', dir, run, exit: 'any' },
    { name: `dump ${index}`, host: 'h', dir, run: DUMP_FILES, exit: 'any' },
  ];
}

function stdoutOf({ output }: CommandResult): string {
  return output.flatMap(({ stream, text }) => (stream === 'stdout' ? text : [])).join('');
}
