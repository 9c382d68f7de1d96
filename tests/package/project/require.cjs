// Uses the package from CommonJS, which is how Jest loads tests by default.
const { startCluster } = require('highwater');

startCluster({ brokers: 1 }).then(async (cluster) => {
  await cluster.stop();
  console.log(`${cluster.brokers.length} broker at ${cluster.bootstrap}`);
});
