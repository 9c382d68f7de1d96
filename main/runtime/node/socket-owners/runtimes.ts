// The executables that run other programs' code or carry their connections, and how to read their arguments.

import {
  argumentsAfter,
  commandName,
  filesAt,
  skipOptions,
  type Arguments,
  type EntryPoint,
  type OptionSyntax,
} from './entry-point.ts';
import { parseJavaArguments } from './java-arguments.ts';
import { parsePythonArguments } from './python-arguments.ts';

export type LanguageRuntime = {
  readonly executable: RegExp;
  /** Returns the possible entry points, with the most likely first. */
  readonly parse: (args: Arguments) => EntryPoint[];
  readonly hasArgumentFiles?: true;
};

const firstOperand =
  (syntax: OptionSyntax) =>
  (args: Arguments): EntryPoint[] =>
    filesAt(args, skipOptions(args.words, syntax));

const node: OptionSyntax = {
  flags:
    /^--(?:(?:no|experimental|enable|expose|trace|harmony|preserve|use|inspect|pending|throw)[\w-]*|watch|watch-preserve-output|permission|allow-(?:child-process|worker|addons|net)|abort-on-uncaught-exception|(?:cpu-|heap-)?prof|jitless|openssl-legacy-provider)$/,
  valued:
    /^(?:-[rC]|--(?:require|import|loader|conditions|title|env-file(?:-if-exists)?|watch-path|inspect-(?:port|publish-uid)|disable-warning|unhandled-rejections|dns-result-order|use-largepages|trace-(?:event-[\w-]+|require-module)|experimental-(?:loader|policy|config-file|default-type|specifier-resolution|sea-config|test-isolation)))$/,
  final: /^--(?:eval|print|run)=/,
};
const nodeLauncher = /^(?:tsx|ts-node(?:-esm|-script|-transpile-only)?|vite-node|babel-node|jiti)$/;
const parseNodeLauncher = firstOperand({
  flags: /^(?:-T|--(?:transpile-only|esm|swc|files|no-cache))$/,
  valued: /^(?:-[rPO]|--(?:require|import|project|tsconfig|compiler-options|env-file))$/,
  final: /^--(?:eval|print)=/,
  subcommands: /^watch$/,
});

function parseNodeArguments(args: Arguments): EntryPoint[] {
  const index = skipOptions(args.words, node);
  const script = args.words[index] ?? '';
  // npm's launchers for Windows run a script inside the package, such as `ts-node\dist\bin.js`.
  const packageName = /node_modules[\\/](?:\.bin[\\/]+\.\.[\\/])?([^\\/]+)[\\/](?:dist[\\/])?(?:bin|cli)\.m?js$/.exec(
    script,
  )?.[1];
  const isLauncher = nodeLauncher.test(packageName ?? commandName(script));
  return isLauncher ? parseNodeLauncher(argumentsAfter(args, index)) : filesAt(args, index);
}

const runtimes: readonly LanguageRuntime[] = [
  { executable: /^(?:python|pypy)[\d.]*[dmtw]?$/i, parse: parsePythonArguments },
  { executable: /^node(?:js)?[\d-]*$/i, parse: parseNodeArguments },
  { executable: /^javaw?$/i, parse: parseJavaArguments, hasArgumentFiles: true },
  {
    executable: /^bun$/i,
    parse: firstOperand({
      flags: /^(?:-b|--(?:bun|watch|hot|smol|silent|no-[\w-]+|inspect(?:-brk|-wait)?))$/,
      valued: /^(?:-[rd]|--(?:preload|require|import|define|env-file|port|conditions|tsconfig-override))$/,
      final: /^--(?:eval|print)=/,
      subcommands: /^run$/,
    }),
  },
  {
    executable: /^deno$/i,
    parse: firstOperand({
      flags: /^(?:-[AENRSWqr]+|--(?:(?:allow|deny|no|unstable|inspect)[\w-]*|watch|quiet|reload|check|env-file))$/,
      valued: /^(?:-[cL]|--(?:config|import-map|cert|location|seed|log-level|port|host))$/,
      subcommands: /^(?:run|serve)$/,
    }),
  },
  {
    executable: /^dotnet$/i,
    parse: firstOperand({
      flags: /^(?:-d|--diagnostics)$/,
      valued: /^--(?:runtimeconfig|depsfile|additionalprobingpath|additional-deps|fx-version|roll-forward)$/,
      subcommands: /^exec$/,
    }),
  },
  {
    executable: /^ruby[\d.]*w?$/i,
    parse: firstOperand({ flags: /^(?:-[wdv]+|-[WIrE].+|-W|--(?:y?jit|(?:en|dis)able-[\w-]+))$/, valued: /^-[IrE]$/ }),
  },
  { executable: /^php[\d.]*$/i, parse: firstOperand({ flags: /^-(?:[nqHf]|d.+)$/, valued: /^-[dcz]$/ }) },
  { executable: /^perl[\d.]*$/i, parse: firstOperand({ flags: /^-(?:[wWtT]+|[IM].+)$/, valued: /^-I$/ }) },
  {
    executable: /^go$/i,
    parse: firstOperand({
      flags: /^-(?:[avx]|race|msan|asan|cover|trimpath|work|buildvcs|\w+=[^]*)$/,
      valued: /^-(?:p|tags|mod|modfile|ldflags|gcflags|asmflags|overlay|pgo)$/,
      subcommands: /^run$/,
    }),
  },
  // The arguments of these runtimes are not parsed, and their own name would merge different programs.
  {
    executable:
      /^(?:beam(?:\.smp)?|erl|mono(?:-sgen)?|lua(?:jit)?[\d.-]*|R|Rscript|julia|dart(?:vm|aotruntime)?|electron|uwsgi|php-(?:fpm|cgi)[\d.]*|apache2|httpd|w3wp|iisexpress|testhost|pwsh|powershell|(?:ba|z|da|k)?sh|busybox|tclsh[\d.]*|swipl|sbcl|racket|ld-(?:linux|musl).*|qemu-(?!system).*|rosetta|wine.*|valgrind.*)$/i,
    parse: () => [],
  },
];

const forwarder =
  /^(?:docker(?:-proxy|d)?|com\.docker\..*|Docker Desktop|vpnkit.*|OrbStack.*|rootless(?:kit|port).*|slirp4netns|(?:pasta|passt)(?:\.avx2)?|gvproxy|podman|limactl|qemu-system-.*|VBox.*|vmnet-natd|vmnat|wsl(?:relay|host)|svchost|ssh|sshd(?:-session)?|dropbear|plink|putty|socat|nc(?:at|\.\w+)?|netcat|rinetd|redir|stunnel\d*|ghostunnel|toxiproxy.*|kubectl|kubefwd|k9s|oc|telepresence|haproxy|nginx|openresty|envoy|traefik|caddy|linkerd2?-proxy|kafka-proxy|ngrok|cloudflared|frp[cs]|chisel|tailscaled|systemd-socket-proxyd)$/i;

export const findRuntime = (executable: string): LanguageRuntime | undefined =>
  runtimes.find((runtime) => runtime.executable.test(commandName(executable)));

/** Whether the executable carries the connections of other programs. */
export const isForwarder = (executable: string): boolean => forwarder.test(commandName(executable));
