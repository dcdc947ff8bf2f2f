/** A reporter that lists the test files that took longest, including the time to load them. */

import type { Reporter, TestModule } from 'vitest/node';

export class SlowestFiles implements Reporter {
  constructor(private readonly count: number) {}

  onTestRunEnd(modules: readonly TestModule[]): void {
    const lines = modules
      .map((module) => ({ file: module.relativeModuleId, seconds: secondsOf(module) }))
      .sort((a, b) => b.seconds - a.seconds)
      .slice(0, this.count)
      .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}\n`);
    process.stdout.write(`\nSlowest test files:\n${lines.join('')}`);
  }
}

function secondsOf(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1_000;
}
