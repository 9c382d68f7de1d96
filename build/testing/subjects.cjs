// The subjects of the engine and of the page, and the imports that each may make. dependency-rules.cjs enforces these
// lists, and subjects.test.ts checks that they have no cycle and no unused entry.

/**
 * The folders of main/, each with the subjects that it may import.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const engineSubjects = {
  core: [],
  runtime: ['core'],
  wire: ['core', 'runtime'],
  broker: ['core', 'runtime', 'wire'],
  serde: ['core'],
  contract: ['core', 'serde'],
  cluster: ['core', 'runtime', 'wire', 'broker', 'serde', 'contract'],
  results: ['core', 'contract', 'cluster'],
  records: ['core', 'runtime', 'wire', 'serde', 'contract', 'cluster'],
  drills: ['core', 'runtime', 'wire', 'serde', 'contract', 'cluster', 'results', 'records'],
  producers: ['core', 'runtime', 'wire', 'serde', 'contract', 'cluster', 'results', 'drills'],
  learn: ['core', 'runtime', 'wire', 'contract', 'cluster', 'results', 'drills'],
  probe: ['core', 'runtime', 'wire', 'serde', 'contract', 'cluster', 'results', 'drills', 'producers'],
  'service-drill': ['core', 'runtime', 'wire', 'contract', 'cluster', 'results', 'drills', 'producers', 'probe'],
  project: ['core', 'runtime', 'wire', 'broker', 'serde', 'contract', 'cluster', 'records', 'drills', 'producers'],
  check: ['core', 'runtime', 'wire', 'broker', 'contract', 'cluster', 'results', 'drills', 'producers', 'project'],
  host: [
    'core',
    'runtime',
    'wire',
    'broker',
    'serde',
    'contract',
    'cluster',
    'results',
    'records',
    'drills',
    'producers',
    'service-drill',
    'learn',
    'probe',
    'project',
    'check',
  ],
};

/** These subjects have no I/O at all, so the whole folder counts as their `common/`. */
const whollyCommonSubjects = ['core', 'serde', 'contract', 'results'];

/**
 * The folders of renderer/features/, each with the features that it may import.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const pageSubjects = {
  navigation: [],
  experiments: [],
  stage: [],
  records: [],
  tour: [],
  groups: ['stage'],
  topics: ['navigation', 'stage', 'records', 'groups'],
  drills: ['experiments', 'stage', 'records'],
  activity: ['stage', 'tour', 'topics'],
  check: ['stage', 'drills', 'activity'],
  cluster: ['navigation', 'stage', 'groups', 'topics', 'activity'],
  'what-if': ['stage', 'drills', 'cluster'],
  explore: ['topics', 'drills', 'check'],
  learn: ['navigation', 'experiments', 'stage', 'records', 'topics', 'drills', 'what-if'],
  producers: ['experiments', 'stage', 'groups', 'topics', 'check', 'cluster', 'what-if', 'learn'],
  shell: ['navigation', 'records', 'groups', 'topics', 'cluster', 'learn'],
};

module.exports = { engineSubjects, pageSubjects, whollyCommonSubjects };
