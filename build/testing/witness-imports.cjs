// The product's modules that a file in a `witnesses` folder may import, apart from types. dependency-rules.cjs turns these
// lists into rules, which see only direct imports. All paths omit `.ts`.

/** Every witness may import these: assertions, the arithmetic of bounds, the definitions of a pause, and Kafka's formats. */
const neutralModules = [
  'main/core/assert',
  'main/core/interval',
  'main/core/clients/pauses',
  'main/wire/(protocol|records)/.+',
];

/**
 * The further modules of single witnesses, by their paths in tests/simulation. List a module only if the witness needs it
 * to run a simulation, to observe one, or to obtain the statements that it judges. Never take the truth from the code that
 * computes a stated figure.
 */
const witnessedModules = {
  'drills/controls/witnesses/backoff-witness': ['main/broker/replication/replica-fetcher'],
  'drills/controls/witnesses/check-causes': [
    'main/results/timeline/rank-harms',
    'main/results/timeline/result-subject',
    'main/results/words/subject-words',
  ],
  'drills/controls/witnesses/metadata-witness': [
    'main/broker/metadata/metadata-loader',
    'main/broker/metadata/settings-image',
  ],
  'drills/witnesses/captions/check-captions': [
    'renderer/features/stage/captions/subject-captions',
    'renderer/features/stage/replay/replay-stage',
  ],
  'drills/witnesses/check-answer': [
    'main/drills/answers/answer-question',
    'main/drills/common/what-if/recorded-roles',
    'main/drills/drill-library',
    'main/drills/planning/plan-drill',
    'main/drills/report/card-html',
    'main/drills/report/junit-report',
    'main/drills/report/verdict-text',
    'main/results/words/drill-card',
    'main/results/words/escape-markup',
  ],
  'drills/witnesses/check-card': [
    'main/core/text/format',
    'main/drills/common/what-if/recorded-roles',
    'main/drills/common/what-if/suggest-changes',
    'main/drills/planning/plan-drill',
    'main/drills/write-what-if',
    'main/host/simulation/simulate-drill',
    'main/results/words/drill-card',
    'main/results/words/harms',
    'main/results/words/result-card',
  ],
  'drills/witnesses/check-consumers': [
    'main/core/collections/offset-spans',
    'renderer/features/stage/consumers/consumer-picture',
    'renderer/features/stage/consumers/recorded-consumers',
  ],
  'drills/witnesses/check-failure-lanes': ['main/results/runs/failure-page'],
  'drills/witnesses/check-frames': [
    'main/core/text/format',
    'main/results/timeline/client-gaps',
    'main/results/timeline/replay-opening',
    'main/results/timeline/result-subject',
    'main/results/timeline/run-charts',
    'renderer/features/stage/drawing/stage-text',
    'renderer/features/stage/replay/replay-stage',
  ],
  'drills/witnesses/check-lanes': ['main/results/runs/run-timeline'],
  'drills/witnesses/check-lessons': [
    'main/learn/common/course/course',
    'main/learn/common/course/lesson',
    'main/results/timeline/replay-opening',
    'renderer/features/learn/replay-details',
    'renderer/features/stage/replay/replay-stage',
  ],
  'drills/witnesses/check-screens': ['main/results/episodes/periods'],
  'drills/witnesses/check-waits': ['main/results/timeline/election-phases', 'main/results/timeline/run-lanes'],
  'drills/witnesses/check-what-ifs': [
    'main/drills/common/what-if/what-ifs',
    'main/host/simulation/simulate-request',
    'main/results/words/harms',
    'main/runtime/simulated/seeded-random',
  ],
  'drills/witnesses/recording-witness': ['renderer/features/stage/replay/replay-stage'],
  // This file compares the claims from two sets of evidence with each other, and not with the truth.
  'statements/witnesses/check-claims': ['main/results/episodes/episode-claims'],
};

module.exports = { neutralModules, witnessedModules };
