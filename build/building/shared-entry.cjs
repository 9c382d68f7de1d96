// The entry point of dist/cli/main.cjs, which holds both the command line and the embeddable API. They share nearly all
// their code, so a second bundle would add 1.3 MB to the npm package. Only the modules of the chosen part are run.
// The launcher runs the bundle without a `module`, and dist/embed.cjs requires it.
if (module === undefined || require.main === module) require('../../app/cli/main.ts');
else module.exports = require('../../main/host/embed.ts');
