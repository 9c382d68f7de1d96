// Decides when each stage of a test run starts. All stages share one pool with a limited capacity.

/**
 * Runs every stage once. Whenever there is room, it starts the ready stage with the most work ahead of it, because a long
 * stage that starts last leaves the other cores idle. A stage that exceeds the capacity runs alone.
 */
export async function runInPool(stages, capacity, runStage) {
  const secondsAhead = ({ name, seconds }) =>
    seconds + Math.max(0, ...stages.filter(({ after }) => after.includes(name)).map(secondsAhead));
  const waiting = new Set(stages.toSorted((one, other) => secondsAhead(other) - secondsAhead(one)));
  const running = new Map();
  while (waiting.size + running.size > 0) {
    for (const stage of waiting) {
      const isReady = ![...waiting, ...running.keys()].some(({ name }) => stage.after.includes(name));
      const load = [...running.keys()].reduce((sum, each) => sum + each.load, stage.load);
      if (!isReady || (running.size > 0 && load > capacity)) continue;
      waiting.delete(stage);
      running.set(
        stage,
        runStage(stage.name).then(() => running.delete(stage)),
      );
    }
    await Promise.race(running.values());
  }
}
