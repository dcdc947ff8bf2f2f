/** The Hadoop jars that contain MapReduce programs, and the usage texts of their drivers. */

import type { FileTree } from '../../../core/plugin/index.ts';
import { jarFile } from '../../hadoop-common/api.ts';

const names = (text: string): readonly string[] => text.trim().split(/\s+/);

const EXAMPLES = 'org.apache.hadoop.examples.ExampleDriver';
export const TESTS = 'org.apache.hadoop.test.MapredTestDriver';

/** The programs of each jar, by its main class. */
export const DRIVERS: Readonly<Record<string, readonly string[]>> = {
  [EXAMPLES]: names(`
    aggregatewordcount aggregatewordhist bbp dbcount distbbp grep join multifilewc pentomino pi
    randomtextwriter randomwriter secondarysort sort sudoku teragen terasort teravalidate
    wordcount wordmean wordmedian wordstandarddeviation`),
  [TESTS]: names(`
    DFSCIOTest DistributedFSCheck JHLogAnalyzer MRReliabilityTest NNdataGenerator
    NNloadGenerator NNloadGeneratorMR NNstructureGenerator SliveTest TestDFSIO fail filebench
    gsleep largesorter loadgen mapredtest minicluster mrbench nnbench nnbenchWithoutMR sleep
    testbigmapoutput testfilesystem testmapredsort testsequencefile testsequencefileinputformat
    testtextinputformat threadedmapbench timelineperformance`),
};

/** A simulated jar holds only this manifest line. Identifying a jar by content lets copies of it work too. */
const MAIN_CLASS = 'Main-Class: ';

const jarWith = (mainClass: string): string => `${MAIN_CLASS}${mainClass}\n`;

/** `Main-Class` in the manifest of a simulated jar. */
export function mainClassOf(jar: string): string | undefined {
  return jar.startsWith(MAIN_CLASS) ? jar.slice(MAIN_CLASS.length).trim() : undefined;
}

/** The main class of the streaming jar, which has no driver. */
export const STREAMING = 'org.apache.hadoop.streaming.HadoopStreaming';
export const STREAMING_JAR = jarFile('tools/lib/hadoop-streaming');

const CLIENT = 'mapreduce/hadoop-mapreduce-client';
const PARTS = ['app', 'common', 'core', 'jobclient', 'shuffle'];

/** The simulated jars. Every container of a job needs those in `mapreduce/` on its class path. */
export const MAPREDUCE_JARS: FileTree = {
  ...Object.fromEntries(PARTS.map((part) => [jarFile(`${CLIENT}-${part}`), ''])),
  [jarFile(`${CLIENT}-jobclient`).replace(/\.jar$/, '-tests.jar')]: jarWith(TESTS),
  [STREAMING_JAR]: jarWith(STREAMING),
  [jarFile('mapreduce/hadoop-mapreduce-examples')]: jarWith(EXAMPLES),
};
