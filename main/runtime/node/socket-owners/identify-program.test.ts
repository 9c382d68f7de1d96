import { posix, win32 } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Program } from '../../socket-owners.ts';
import { seededRandom } from '../../simulated/seeded-random.ts';
import { identifyProgram } from './identify-program.ts';
import { splitArgumentFile } from './java-arguments.ts';
import { createProgramFiles, type ProgramFiles } from './program-files.ts';
import { fileStem } from './program-name.ts';
import { isForwarder } from './runtimes.ts';
import type { ProcessDescription } from './system-reader.ts';

const existing = new Set([
  ...`checkout.py main.py orders/__main__.py orders/wsgi.py tasks.py mailer.js index.js dist/main.js src/billing.ts package.json
  node_modules/jest/worker.js target/orders-1.2.0-SNAPSHOT.jar target/orders-1.3.0.jar build/libs/app.jar worker-1.jar Tail.java pom.xml
  target/classes/com/acme/OrdersApplication.class target/classes/com/acme/Main.class bin/Debug/net8.0/Billing.dll sync.rb
  artisan cmd/ledger/main.go cmd/audit/main.go`
    .split(/\s+/)
    .map((file) => `/code/shop/${file}`),
  '/code/shop/my jobs/nightly.py',
  '/code/shop/my jobs/classes/com/acme/Nightly.class',
  '/code/other/checkout.py',
  '/code/other/target/classes/com/acme/Main.class',
  '/home/alice/main.py',
  'C:\\work\\shop\\index.js',
  'C:\\work\\shop\\main.py',
]);
const files: ProgramFiles = {
  path: posix,
  findFile: (file) => Promise.resolve(existing.has(file) ? file : null),
  listFolder: (folder) => Promise.resolve(folder === '/code/shop/lib' ? ['kafka.jar', 'stock-2.0.jar'] : []),
  readText: (file) => Promise.resolve(file === '/tmp/options' ? '# The class path\n-cp "target/classes"\n' : null),
  jarContains: (jar, entry) => Promise.resolve(jar.endsWith('/stock-2.0.jar') && entry === 'com/acme/App.class'),
};

type Overrides = Partial<ProcessDescription> & { readonly parent?: string };

function describeProcess(argv: readonly string[], overrides: Overrides = {}): ProcessDescription {
  const executable = posix.resolve('/usr/bin', argv[0] ?? '');
  const defaults = { parentPid: 1, startTime: '', hasExactArguments: true, workingDirectory: '/code/shop' };
  return { ...defaults, executable, argv, ...overrides };
}

function identify(command: string | readonly string[], overrides: Overrides = {}): Promise<Program | null> {
  const description = describeProcess(typeof command === 'string' ? command.split(' ') : command, overrides);
  const parent = overrides.parent === undefined ? null : describeProcess(overrides.parent.split(' '));
  const path = description.workingDirectory === null ? win32 : posix;
  return identifyProgram({ description, files: { ...files, path }, describeParent: () => Promise.resolve(parent) });
}

const maven = 'java -classpath /maven/boot.jar org.codehaus.plexus.classworlds.launcher.Launcher';
const named = [
  ['python3.12 -u -X dev checkout.py', 'checkout', 'checkout.py'],
  ['python main.py', 'shop', 'main.py'],
  ['python /home/alice/main.py', 'main', 'main.py'],
  ['python -um orders', 'orders', '__main__.py'],
  ['python -m installed.main', 'installed', 'installed.main'],
  ['python /venv/bin/gunicorn -w 4 --preload orders.wsgi:app', 'orders', 'wsgi.py'],
  ['python -m uvicorn --reload main:app', 'shop', 'main.py'],
  ['python /venv/bin/celery -A tasks worker', 'tasks', 'tasks.py'],
  ['python /venv/bin/fastapi dev main.py', 'shop', 'main.py'],
  ['node mailer', 'mailer', 'mailer.js'],
  ['node .', 'shop', 'index.js'],
  ['node --enable-source-maps dist/main', 'shop', 'main.js'],
  ['node --require index.js --import file:///tsx/loader.mjs src/billing.ts', 'billing', 'billing.ts'],
  ['node node_modules/.bin/ts-node -T src/billing.ts', 'billing', 'billing.ts'],
  ['bun run --watch src/billing.ts', 'billing', 'billing.ts'],
  ['deno run -A --config package.json src/billing.ts', 'billing', 'billing.ts'],
  ['java -Xmx1g -jar target/orders-1.2.0-SNAPSHOT.jar', 'orders', 'orders-1.2.0-SNAPSHOT.jar'],
  ['java -jar build/libs/app.jar', 'shop', 'app.jar'],
  ['java -jar worker-1.jar', 'worker-1', 'worker-1.jar'],
  [
    'java -XX:TieredStopAtLevel=1 -cp a.jar:target/classes com.acme.OrdersApplication',
    'OrdersApplication',
    'OrdersApplication',
  ],
  ['java -cp lib/* com.acme.App', 'stock', 'App'],
  ['java @/tmp/options com.acme.Main', 'shop', 'Main'],
  ['java -cp lib/* Tail.java', 'Tail', 'Tail.java'],
  [`${maven} exec:java -Dexec.mainClass=com.acme.OrdersApplication`, 'OrdersApplication', 'OrdersApplication'],
  [`${maven} compile exec:java`, 'shop', 'pom.xml'],
  ['dotnet exec bin/Debug/net8.0/Billing.dll', 'Billing', 'Billing.dll'],
  ['ruby3.1 -I lib sync.rb', 'sync', 'sync.rb'],
  ['php8.2 artisan consume', 'shop', 'artisan'],
  ['node /code/shop/package.json', 'shop', 'package.json'],
  ['kcat -P -t orders', 'kcat', 'kcat'],
  ['/code/ledger/bin/main', 'ledger', 'main'],
] as const;

describe('program names', () => {
  it.each(named)('%s is named %s', async (command, name, file) => {
    expect(await identify(command)).toMatchObject({ name, file });
    expect(await identify(command, { hasExactArguments: false })).toMatchObject({ name, file });
  });

  it.each([
    'python -c checkout.py',
    'python absent.py checkout.py',
    'python -m pytest checkout.py',
    'python /venv/bin/gunicorn --name tasks absent:app',
    'node -e mailer.js',
    'node --eval=1 mailer.js',
    'node --unknown-option mailer.js',
    'node node_modules/jest/worker.js',
    'java @/unreadable Password',
    'java --unknown-option Password',
    'java worker.org.gradle.process.internal.worker.GradleWorkerMain',
    `${maven} exec:java -Dexec.mainClass=Absent`,
    'beam.smp -- -root /erlang',
    '/tmp/go-build1/b001/exe/main',
  ])('%s has no name', async (command) => expect(await identify(command)).toBeNull());

  it('names the main class of a Java module', async () => {
    expect(await identify('java -p mods -m acme/com.acme.Stock')).toMatchObject({ name: 'Stock' });
  });

  it('reassembles paths that ps has split at spaces', async () => {
    const joined = { hasExactArguments: false };
    expect(await identify('python my jobs/nightly.py now', joined)).toMatchObject({ name: 'nightly' });
    expect(await identify('java -Da=b C -cp my jobs/classes com.acme.Nightly', joined)).toMatchObject({
      name: 'Nightly',
    });
  });

  it('names a multiprocessing worker after its parent', async () => {
    const worker = await identify('python -c spawn_main() --multiprocessing-fork', { parent: 'python checkout.py' });
    expect(worker).toEqual(await identify('python checkout.py'));
  });

  it('identifies a program on Windows whichever process started it', async () => {
    const windows = { workingDirectory: null, executable: 'C:\\node\\node.exe' };
    expect(await identify('node C:\\work\\shop\\index.js', windows)).toMatchObject({ name: 'shop' });
    expect(await identify('node index.js', windows)).toMatchObject({ name: 'index.js', isAmbiguous: true });
    expect(await identify('node billing\\index.js', windows)).toMatchObject({ name: 'billing' });
    const first = await identify('node .\\mailer.js', windows);
    expect(first).toMatchObject({ name: 'mailer', file: 'mailer.js' });
    expect(await identify('node mailer.js', { ...windows, parentPid: 2 })).toEqual(first);
  });

  it.each([
    'node --require C:\\work\\shop\\node_modules\\tsx\\dist\\preflight.cjs index.js',
    'node C:\\work\\shop\\node_modules\\.bin\\\\..\\ts-node\\dist\\bin.js index.js',
    'python C:\\work\\shop\\.venv\\Scripts\\uvicorn.exe main:app',
  ])('finds the project of %s on Windows', async (command) => {
    expect(await identify(command, { workingDirectory: null })).toMatchObject({ name: 'shop', folder: 'shop' });
  });

  it.each([
    ['store-1.0-agent.jar', 'store-agent'],
    ['store-1.0-SNAPSHOT-checkout.jar', 'store-checkout'],
    ['store-2.1.0-RC1-jar-with-dependencies.jar', 'store'],
    ['store-1.0-20270105.101500-3.jar', 'store'],
    ['store-1.4.2-7-g1a2b3c4.jar', 'store'],
  ])('keeps the classifier of %s, but not its version', (jar, name) => expect(fileStem(jar)).toBe(name));

  it('treats a file as absent if its query never returns', async () => {
    const blocked = createProgramFiles({ ...files, findFile: () => new Promise(() => undefined) }, 1);
    expect(await blocked.findFile('/code/shop/checkout.py')).toBeNull();
  });

  it('recognizes forwarders by their whole name', () => {
    const forwarders = ['/usr/bin/docker-proxy', '/a/com.docker.backend', 'C:\\a\\wslrelay.exe', '/a/toxiproxy-server'];
    expect([...forwarders, '/a/ssh-audit', '/ssh/orders'].filter(isForwarder)).toEqual(forwarders);
  });
});

describe('program identities', () => {
  const identityOf = async (command: string, overrides?: Overrides): Promise<string> =>
    (await identify(command, overrides))?.identity ?? expect.unreachable(`${command} has no name`);
  const other = { workingDirectory: '/code/other' };
  const ledger = { parent: 'go run -race cmd/ledger/main.go' };

  it('survive other arguments, another working directory and a rebuild', async () => {
    expect(await identityOf('python ../shop/checkout.py --fast', other)).toBe(await identityOf('python checkout.py'));
    expect(await identityOf('java -jar target/orders-1.3.0.jar')).toBe(
      await identityOf('java -jar target/orders-1.2.0-SNAPSHOT.jar'),
    );
    expect(await identityOf('/tmp/go-build1/b001/exe/main', ledger)).toBe(
      await identityOf('/cache/go-build/0a/0a1b-d/main', ledger),
    );
  });

  it('differ for two programs with the same file name', async () => {
    for (const command of ['python checkout.py', 'java -cp target/classes com.acme.Main'])
      expect(await identityOf(command, other)).not.toBe(await identityOf(command));
    expect(await identityOf('/tmp/go-build1/b001/exe/main', ledger)).not.toBe(
      await identityOf('/tmp/go-build1/b001/exe/main', { parent: 'go run cmd/audit/main.go' }),
    );
  });
});

it('no secret in an option, an argument or a title reaches a program', async () => {
  const random = seededRandom('secrets');
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T;
  let namedCount = 0;
  for (let round = 0; round < 3000; round++) {
    const [executable = '', ...words] = pick(named)[0].split(' ');
    const secret = pick([
      'Hunter2',
      'com.Hunter2',
      'Hunter2.py',
      'Hunter2.jar',
      'Hunter2:app',
      '@Hunter2',
      'a/Hunter2',
    ]);
    const value = pick([secret, `x ${secret}`, `x -m ${secret}`, `x -jar ${secret}`, `${secret} y`]);
    const option = pick([[`--token=${value}`], ['--token', value], [`-Dtoken=${value}`], [`-Xtoken=${value}`]]);
    const argv = pick([
      [executable, ...option, ...words],
      [executable, ...words, ...option],
      [executable, ...words, value],
      [`worker ${value}`],
    ]);
    const hasExactArguments = random.below(2) === 0;
    const program = await identify(hasExactArguments ? argv : argv.join(' '), {
      executable: posix.resolve('/usr/bin', executable),
      hasExactArguments,
    });
    expect(JSON.stringify(program), JSON.stringify(argv)).not.toMatch(/Hunter2|\//);
    namedCount += Number(program !== null);
  }
  expect(namedCount).toBeGreaterThan(1000);
});

it('splits an argument file into the words that were quoted into it', () => {
  const random = seededRandom('argument files');
  for (let round = 0; round < 300; round++) {
    const words = Array.from({ length: 3 }, () =>
      Array.from({ length: 5 }, () => 'a "\'\\#'[random.below(6)]).join(''),
    );
    const text = words.map((word) => `"${word.replace(/["\\]/g, '\\$&')}"`).join(' # a "comment\n');
    expect(splitArgumentFile(text)).toEqual(words);
  }
});
