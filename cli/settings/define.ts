/** `quorate/config`: provides types for configuration files in TypeScript or JavaScript. */

import type { QuorateConfig } from '../../features/config/keys.ts';

export type { QuorateConfig } from '../../features/config/keys.ts';

/** Returns the configuration unchanged. Editors use its type to check and complete keys. */
export function defineConfig(config: QuorateConfig): QuorateConfig {
  return config;
}
