/** `pi`: estimates π from the fraction of sample points in a square that fall inside its inscribed circle. */

import { parseJavaInt, parseJavaLong } from '../../../core/stdlib/java/index.ts';
import { GENERIC_USAGE, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { readFile, writeFile } from '../io/files.ts';
import { readSequenceFile, SYNC_BYTES, sequenceFile } from '../io/sequence-file.ts';
import { hdfsUriPath } from '../io/split.ts';
import { BOOLEAN, LONG } from '../io/writable.ts';
import { pointsInside } from './halton.ts';
import type { JobTool, JobType, TaskContext } from './job-type.ts';
import { checkJobLimit } from './limits.ts';

const CLASS = 'org.apache.hadoop.examples.QuasiMonteCarlo';
const NAME = 'QuasiMonteCarlo';
const COUNTS = { key: LONG, value: LONG };
/** A map computes this many points per millisecond, and sleeps after each batch. */
const SAMPLES_PER_MS = 10_000;
const SAMPLES_AT_ONCE = 1_000_000;
const DIGITS = 20;

/** The range of points that one map computes. */
interface Samples {
  readonly offset: number;
  readonly size: number;
}

export const pi: JobType<Samples, boolean, number> = {
  mapClass: `${CLASS}$QmcMapper`,
  program: 'pi',
  output: { key: BOOLEAN, value: LONG },

  async run(tool, args) {
    const { sys } = tool;
    if (args.length !== 2) {
      return sys.fail(2, `Usage: ${CLASS} <nMaps> <nSamples>\n${GENERIC_USAGE.trimEnd()}\n`);
    }

    const maps = parseJavaInt(args[0] as string);
    const samples = parseJavaLong(args[1] as string);
    checkJobLimit(sys, 'tasks', maps);
    checkJobLimit(sys, 'samples', maps * samples);
    sys.print(`Number of Maps  = ${maps}`);
    sys.print(`Samples per Map = ${samples}`);

    const folder = `${NAME}_${sys.clock.wall()}_${sys.random(NAME).int(0, 2 ** 31 - 2)}`;
    const estimate = await estimatePi(tool, `${tool.fs.workingDirectory}/${folder}`, maps, samples);
    if (estimate === undefined) return 1;

    sys.print(`Estimated value of Pi is ${estimate}`);
    return 0;
  },

  async read({ fs }, file) {
    const bytes = file ? await readFile(fs, hdfsUriPath(file.path)) : new Uint8Array(0);
    const records = readSequenceFile(COUNTS, bytes).map(([offset, size]) => ({ offset, size }));
    return { records, bytes: bytes.length };
  },
  async map({ sleep }, { offset, size }, emit) {
    let inside = 0;
    for (let left = size; left > 0; left -= SAMPLES_AT_ONCE) {
      const count = Math.min(left, SAMPLES_AT_ONCE);
      inside += pointsInside(offset + size - left, count);
      await sleep(count / SAMPLES_PER_MS);
    }
    emit(true, inside);
    emit(false, size - inside);
  },
  reducer: (context) => {
    const counts = { inside: 0, outside: 0 };
    return {
      reduce(isInside, values) {
        for (const value of values) counts[isInside ? 'inside' : 'outside'] += value;
        return undefined;
      },
      cleanup: () => writeCounts(context, counts.inside, counts.outside),
      encode: (pairs) => sequenceFile(pi.output, pairs, context.random.bytes(SYNC_BYTES)),
    };
  },
};

async function writeCounts(context: TaskContext, inside: number, outside: number): Promise<number> {
  const { fs, conf, random } = context;
  const bytes = sequenceFile(COUNTS, [[inside, outside]], random.bytes(SYNC_BYTES));
  const folder = hdfsUriPath(conf.get('mapreduce.output.fileoutputformat.outputdir') ?? '');
  await writeFile(fs, `${folder}/reduce-out`, bytes);
  return bytes.length;
}

async function estimatePi(tool: JobTool, folder: string, maps: number, samples: number) {
  const { sys, fs } = tool;
  const [input, output] = [`${folder}/in`, `${folder}/out`];
  if (!(await fs.mkdirs(input))) {
    throw new JavaException(JAVA.io, `Cannot create input directory ${input}`);
  }

  try {
    for (let map = 0; map < maps; map++) {
      const sync = sys.random(NAME).bytes(SYNC_BYTES);
      const bytes = sequenceFile(COUNTS, [[map * samples, samples]], sync);
      await writeFile(fs, `${input}/part${map}`, bytes, { overwrite: false });
      sys.print(`Wrote input for Map #${map}`);
    }

    sys.print('Starting Job');
    const start = sys.clock.wall();
    tool.conf.set('mapreduce.job.reduces', '1');

    const { jobId, isSuccessful } = await tool.runJob(pi, { name: NAME, input: [input], output });
    if (!isSuccessful) {
      sys.print(`Job ${jobId} failed!`);
      return undefined;
    }

    sys.print(`Job Finished in ${(sys.clock.wall() - start) / 1_000} seconds`);
    const bytes = await readFile(fs, `${output}/reduce-out`);
    const [[inside] = [0]] = readSequenceFile(COUNTS, bytes) as [[number, number]];
    return decimal(4n * BigInt(inside), BigInt(maps * samples));
  } finally {
    await fs.delete(folder, true);
  }
}

/** A quotient with 20 digits, rounded half up. */
function decimal(dividend: bigint, divisor: bigint): string {
  if (divisor === 0n) throw new JavaException('java.lang.ArithmeticException', '/ by zero');
  const scale = 10n ** BigInt(DIGITS);
  const digits = String((2n * dividend * scale + divisor) / (2n * divisor));
  return `${digits.slice(0, -DIGITS) || '0'}.${digits.slice(-DIGITS).padStart(DIGITS, '0')}`;
}
