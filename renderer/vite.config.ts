// Builds the renderer into dist/renderer as static files, which both Electron and the browser server use. The output
// has no inline `<script>` or `<style>` elements, because the content security policy forbids them.

import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type Plugin } from 'vite';
import { localWebSocketOrigins, buildContentSecurityPolicy } from '../main/contract/page-policy.ts';

/**
 * Adds the content security policy to production builds only, because the dev server injects inline styles. The policy
 * is also sent as a header when the built files are served.
 */
function contentSecurityPolicy(): Plugin {
  const content = buildContentSecurityPolicy(localWebSocketOrigins);
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      { tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content }, injectTo: 'head-prepend' },
    ],
  };
}

/**
 * A plugin that compiles Lucide icons to static SVG markup. Lucide otherwise builds each icon element by element at run
 * time, which took a tenth of the time to open a screen.
 */
function staticLucideIcons(): Plugin {
  const attributes = (values: Readonly<Record<string, string>>): string =>
    Object.entries(values)
      .map(([name, value]) => ` ${name}="${value}"`)
      .join('');
  return {
    name: 'drawn-icons',
    enforce: 'pre',
    transform: {
      filter: { id: /@lucide\/svelte\/dist\/icons\/[\w-]+\.svelte$/ },
      handler(code) {
        const data = /iconData = (\{.*\});/.exec(code)?.[1];
        if (data === undefined) this.error('the icon’s source has an unexpected format: see renderer/vite.config.ts');
        const { node } = JSON.parse(data) as { node: readonly [string, Readonly<Record<string, string>>][] };
        const shapes = node.map(([tag, values]) => `<${tag}${attributes(values)} />`).join('');
        return `<script>const { size = 24, color = 'currentColor' } = $props();</script>
<svg width={size} height={size} viewBox="0 0 24 24" fill="none" stroke={color} stroke-width="2" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">${shapes}</svg>`;
      },
    },
  };
}

export default defineConfig({
  root: fileURLToPath(new URL('.', import.meta.url)),
  // Use relative URLs, so that the built files do not depend on the path at which they are served.
  base: './',
  plugins: [staticLucideIcons(), svelte({ configFile: false }), contentSecurityPolicy()],
  build: {
    outDir: fileURLToPath(new URL('../dist/renderer', import.meta.url)),
    emptyOutDir: true,
    target: 'chrome120',
    modulePreload: { polyfill: false },
    cssCodeSplit: false,
    rolldownOptions: {
      // Do not print plugin timings when the app is built at startup.
      checks: { bundlerTimings: false },
      // Loading many small files is slow, so merge them. The `start` chunk holds the entry point and everything that it
      // imports statically. The `shared` chunk holds the renderer, contract and icon modules that at least two other
      // chunks use.
      output: {
        codeSplitting: {
          groups: [
            // The entry point's packages have their own chunk, which keeps `start` within the size limit.
            { name: 'libraries', tags: ['$initial'], test: /[\\/]node_modules[\\/]/ },
            { name: 'start', tags: ['$initial'] },
            { name: 'shared', minShareCount: 2, test: /[\\/](renderer|contract|@lucide)[\\/]/ },
          ],
        },
      },
    },
    // Never inline assets, because the content security policy does not allow fonts from data: URLs.
    assetsInlineLimit: 0,
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1200,
  },
});
