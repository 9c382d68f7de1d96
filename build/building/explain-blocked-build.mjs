// Explains a build that Windows blocks. Import it before the build tools, which fail while they load. Their own message
// blames npm, and has the real cause only several levels down.
import { inspect } from 'node:util';

const explanation = `Windows blocked a build tool, because Smart App Control or another Application Control policy refuses unsigned code.
Reinstalling the packages does not help. Run Highwater in WSL, or install a package that "npm pack" built on another computer.`;

process.on('uncaughtExceptionMonitor', (error) => {
  if (!inspect(error, { depth: 20 }).includes('Application Control policy')) return;
  console.error(explanation);
  process.exit(1);
});
