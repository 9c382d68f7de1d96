#!/usr/bin/env node
// A substitute for `ssh` on whose far side every name leads to this machine. Its messages are those of OpenSSH 9.2 with
// `LogLevel QUIET` in the user's config. It appends each call that would contact the host to $FAKE_SSH_DIR/calls.
//
// Files in that directory control it: `down` and `rejected` make logins fail, `slow` holds them until it is removed,
// `prohibited` disables forwarding, and `master` is the socket of the user's own ControlMaster.

import { appendFileSync, existsSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const args = process.argv.slice(2);
const valueOf = (option) => args[args.indexOf(option) + 1];
const file = (name) => `${process.env.FAKE_SSH_DIR}/${name}`;
const log = (message) => args.some((each) => /^LogLevel=(INFO|VERBOSE)$/.test(each)) && console.error(message);
const fail = (message) => {
  log(message);
  process.exit(255);
};

if (args.includes('-G')) {
  console.log(`controlpath ${file('master')}`);
  if (existsSync(file('forks'))) console.log('forkafterauthentication yes');
  process.exit(0);
}
if (args.includes('-O')) process.exit(existsSync(valueOf('-S')) ? 0 : 255);
const isShared = args.includes('-S') && !args.includes('-M') && existsSync(valueOf('-S'));
if (!isShared && args.includes('ProxyCommand=false')) fail('Connection closed by UNKNOWN port 65535');
const call = { pid: process.pid, args, isLogin: !isShared, askpass: process.env.SSH_ASKPASS_REQUIRE };
appendFileSync(file('calls'), `${JSON.stringify(call)}\n`);
if (existsSync(file('down'))) fail('ssh: connect to host bastion port 22: Connection refused');
if (!isShared) {
  while (existsSync(file('slow'))) await pause(20);
  if (existsSync(file('rejected'))) fail('ann@bastion: Permission denied (publickey).');
  if (args.includes('LogLevel=VERBOSE')) log('Authenticated to bastion ([127.0.0.1]:22) using "publickey".');
}

if (args.includes('-M')) {
  createServer((client) => {
    client.on('error', () => undefined);
    client.on('data', (reason) => {
      log(String(reason));
      client.write('logged');
    });
  }).listen(valueOf('-S'));
} else if (args.includes('-N')) process.stdin.resume();
else {
  const master = isShared ? connect(valueOf('-S')) : null;
  master?.on('error', () => undefined).on('close', () => fail('Control master terminated unexpectedly'));
  const refuse = (reason) => {
    const line = `channel 0: open failed: ${reason}`;
    if (master === null) fail(`${line}\r\nstdio forwarding failed`);
    // Only the master learns the reason.
    master.once('data', () => fail('Stdio forwarding request failed: Session open refused by peer')).write(line);
  };
  if (existsSync(file('prohibited'))) refuse('administratively prohibited: open failed');
  else {
    const socket = connect(Number(valueOf('-W').split(':').at(-1)), '127.0.0.1');
    socket.on('error', () => refuse('connect failed: Connection refused'));
    socket.on('close', (hadError) => hadError || process.exit(0));
    process.stdin.pipe(socket).pipe(process.stdout);
  }
}
