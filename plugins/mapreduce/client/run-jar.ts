/** `org.apache.hadoop.util.RunJar` (`yarn jar`): runs a program of a jar. */

import { type CommandDefinition, type System, SystemError } from '../../../core/plugin/index.ts';
import { msg, refuse } from '../../../core/plugin/internal.ts';
import { COMMAND_STARTUP, FAILED, JavaException } from '../../hadoop-common/api.ts';
import { resolvePath } from '../../linux/api.ts';
import { PROGRAMS } from '../jobs/index.ts';
import type { AnyJobType } from '../jobs/job-type.ts';
import { streaming } from '../jobs/streaming.ts';
import { BROKEN_TEST_DRIVER } from '../releases.ts';
import { DRIVERS, mainClassOf, STREAMING, TESTS } from './jars.ts';
import { JobClient } from './job-client.ts';

const USAGE = 'RunJar jarFile [mainClass] args...';
const ABOUT: Readonly<Record<string, string>> = {
  fail: 'lets its map or reduce tasks fail',
  grep: 'counts the matches of a pattern',
  pi: 'estimates pi from points in a square',
  sleep: 'occupies containers for a given time',
  wordcount: 'counts how often each word occurs',
};

export const runJar: CommandDefinition = {
  summary: 'Runs a MapReduce program: yarn jar',
  usage: 'yarn jar <jar> [mainClass] args...',
  jvm: true,
  startup: COMMAND_STARTUP,
  main,
};

async function main(sys: System, args: readonly string[]): Promise<number> {
  const [file, ...rest] = args;
  if (file === undefined) return sys.fail(FAILED, USAGE);

  const path = resolvePath(sys.cwd, file);
  const jar = contentOf(sys, path);
  if (jar === undefined) {
    return sys.fail(FAILED, `JAR does not exist or is not a normal file: ${path}`);
  }
  if (jar.startsWith('PK')) return refuse(sys, 'yarn jar', "programs of other jars than Hadoop's");

  const mainClass = mainClassOf(jar);
  if (mainClass === STREAMING) return runProgram(sys, streaming, rest);
  if (mainClass !== undefined) return runDriver(sys, mainClass, rest);
  if (jar !== '') return uncaught(sys, 'java.io.IOException', `Error opening job jar: ${file}`);

  const [className] = rest;
  if (className === undefined) return sys.fail(FAILED, USAGE);
  return uncaught(sys, 'java.lang.ClassNotFoundException', className.replaceAll('/', '.'));
}

function contentOf(sys: System, path: string): string | undefined {
  try {
    return sys.disk.readText(path);
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}

function uncaught(sys: System, javaClass: string, message: string): number {
  return sys.fail(1, `Exception in thread "main" ${javaClass}: ${message}`);
}

/** `ProgramDriver` */
async function runDriver(
  sys: System,
  mainClass: string,
  [name, ...args]: readonly string[],
): Promise<number> {
  const programs = DRIVERS[mainClass] ?? [];
  if (name === undefined || !programs.includes(name)) {
    sys.print(
      name === undefined
        ? 'An example program must be given as the first argument.'
        : `Unknown program '${name}' chosen.`,
    );
    sys.print('Valid program names are:');
    for (const program of programs) sys.print(`  ${program}: ${ABOUT[program] ?? 'not modelled'}`);
    return FAILED;
  }

  const type = PROGRAMS.find(({ program }) => program === name);
  if (!type) {
    const modelled = PROGRAMS.map(({ program }) => program).join(', ');
    return refuse(sys, 'yarn jar', name, `modelled are ${modelled}`);
  }

  if (mainClass === TESTS && sys.release.behaviours.includes(BROKEN_TEST_DRIVER)) {
    const what = msg`[test-jar-lacks] its test jar rejects ${name} as an unknown program`;
    sys.caveat({ bug: BROKEN_TEST_DRIVER, release: 'Hadoop 3.5.0', what });
  }
  return runProgram(sys, type, args);
}

async function runProgram(sys: System, type: AnyJobType, args: readonly string[]): Promise<number> {
  try {
    const tool = new JobClient(sys);
    return await type.run!(tool, tool.configure(args));
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    return sys.fail(FAILED, error.text);
  }
}

export const hadoopStreaming: CommandDefinition = {
  summary: 'Runs a MapReduce job whose mapper and reducer are commands',
  usage: 'mapred streaming -input PATH -output PATH -mapper COMMAND [-reducer COMMAND]',
  jvm: true,
  startup: COMMAND_STARTUP,
  main: (sys, args) => runProgram(sys, streaming, args),
};
