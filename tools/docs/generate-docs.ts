/**
 * Writes the docs that are made from the code. With `--check` it writes nothing and fails when a
 * file is not what it would write. Run by `npm run generate`, and by `npm run check`.
 */

import { schemaPages } from '../schemas/schema-pages.ts';
import { claimsPage } from './claims-page.ts';
import { commandLinePage } from './command-line-page.ts';
import { errorsPage } from './errors-page.ts';
import { explorePage } from './explore-page.ts';
import { fidelityPages } from './fidelity-pages.ts';
import { historicalBugsPage } from './historical-bugs-page.ts';
import { languagePage } from './language-page.ts';
import { lessonPages } from './lesson-pages.ts';
import { limitsPage } from './limits-page.ts';
import { withRelativeLinks } from './markdown.ts';
import { namedClustersFile } from './named-clusters.ts';
import { performancePage } from './performance-page.ts';
import { pluginApiPage } from './plugin-api-page.ts';
import { pluginPages } from './plugins-page.ts';
import { proofPage } from './proof-page.ts';
import { propertiesPage } from './properties-page.ts';
import { readmePage, realPage } from './real-pages.ts';
import { releasesPage } from './releases-page.ts';
import { rolePages } from './role-pages.ts';
import { scenariosPage } from './scenarios-page.ts';
import { startRefusalsFile, valueRefusalsFile } from './start-refusals.ts';
import { troublesPages } from './troubles-pages.ts';
import { updateFile } from './update-file.ts';
import { znodesPage } from './znodes.ts';

/** The generator of each file. */
const PAGES: Readonly<Record<string, () => string | Promise<string>>> = {
  // First, since other pages read saved outcomes, which are checked against their schema.
  ...(await schemaPages()),
  'README.md': readmePage,
  'clusters/named/texts.json': namedClustersFile,
  'clusters/troubles/start-refusals.json': startRefusalsFile,
  'clusters/troubles/value-refusals.json': valueRefusalsFile,
  'docs/course/claims.md': claimsPage,
  'docs/reference/command-line.md': commandLinePage,
  'docs/reference/errors.md': errorsPage,
  'docs/explore.md': explorePage,
  'docs/reference/historical-bugs.md': historicalBugsPage,
  'docs/reference/language.md': languagePage,
  'docs/reference/limits.md': limitsPage,
  'docs/evidence/performance.md': performancePage,
  'docs/reference/plugin-api.md': pluginApiPage,
  'docs/reference/properties.md': propertiesPage,
  'docs/evidence/proof.md': proofPage,
  'docs/evidence/scenarios.md': scenariosPage,
  'docs/real.md': realPage,
  'docs/reference/releases.md': releasesPage,
  'docs/reference/znodes.md': znodesPage,
  ...(await pluginPages()),
  ...(await rolePages()),
  ...lessonPages,
  ...fidelityPages,
  ...troublesPages,
};

for (const [file, make] of Object.entries(PAGES)) {
  const text = await make();
  updateFile(file, file.endsWith('.md') ? withRelativeLinks(file, text) : text);
}
