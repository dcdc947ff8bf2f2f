/** The context of a task, and how it runs the mapper or reducer program of a streaming job. */

import { ERRNO_TEXT, type SpawnOptions, SystemError } from '../../../core/plugin/index.ts';
import { type HadoopProcess, JAVA, JavaException } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import type { TaskContext } from '../jobs/job-type.ts';

const ERRNO = { ENOENT: 2, EACCES: 13 } as const;

export function createTaskContext(
  process: HadoopProcess,
  fs: DistributedFileSystem,
  attemptId: string,
): TaskContext {
  const { sys, conf } = process;
  return {
    conf,
    fs,
    random: sys.random(attemptId),
    sleep: (ms) => sys.sleep(ms),
    run: (argv, input) => runProgram(process, argv, input),
  };
}

/** Runs a command, or a file in the folder of the container. */
async function runProgram(
  { sys, conf }: HadoopProcess,
  [name = '', ...args]: readonly string[],
  input: string,
): Promise<{ readonly code: number; readonly output: string }> {
  const own = `${sys.cwd}/${name}`;

  // `PipeMapRed.addJobConfToEnvironment`
  const env = new Map(sys.env);
  for (const [key, value] of conf.written()) env.set(key.replace(/[^A-Za-z0-9]/g, '_'), value);

  let output = '';
  const decoder = new TextDecoder();
  const options: SpawnOptions = {
    env,
    stdin: { text: input },
    stdout: { collect: (bytes) => (output += decoder.decode(bytes, { stream: true })) },
  };

  const argv = [sys.disk.exists(own) ? own : name, ...args];
  const start = async (command: readonly string[]) => sys.spawn(command, options).exited;
  try {
    const { code } = await start(argv).catch((error: unknown) => {
      const isScript = error instanceof SystemError && error.code === 'ENOEXEC';
      if (!isScript) throw error;
      return start(['bash', '-c', '"$0" "$@"', ...argv]);
    });
    return { code, output };
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    const code = error.code === 'EACCES' ? 'EACCES' : 'ENOENT';
    const reason = `error=${ERRNO[code]}, ${ERRNO_TEXT[code]}`;
    throw new JavaException(JAVA.io, `Cannot run program "${name}": ${reason}`);
  }
}
