// The icon and the color of each failure in a drill's diagram.

import ArrowBigUp from '@lucide/svelte/icons/arrow-big-up';
import Bug from '@lucide/svelte/icons/bug';
import Clock from '@lucide/svelte/icons/clock';
import Flame from '@lucide/svelte/icons/flame';
import Gauge from '@lucide/svelte/icons/gauge';
import Hand from '@lucide/svelte/icons/hand';
import HardDrive from '@lucide/svelte/icons/hard-drive';
import Hourglass from '@lucide/svelte/icons/hourglass';
import Plus from '@lucide/svelte/icons/plus';
import Rewind from '@lucide/svelte/icons/rewind';
import RotateCw from '@lucide/svelte/icons/rotate-cw';
import Scissors from '@lucide/svelte/icons/scissors';
import SlidersHorizontal from '@lucide/svelte/icons/sliders-horizontal';
import Snowflake from '@lucide/svelte/icons/snowflake';
import Stop from '@lucide/svelte/icons/circle-stop';
import Trash from '@lucide/svelte/icons/trash';
import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
import Unlink from '@lucide/svelte/icons/unlink';
import X from '@lucide/svelte/icons/x';
import ZapOff from '@lucide/svelte/icons/zap-off';
import type { Component } from 'svelte';
import type { DiagramMark } from '../../../../main/contract/drill-diagram.ts';

type MarkStyle = {
  readonly icon: Component<{ size?: number }>;
  readonly tone: 'lost' | 'degraded' | 'frozen' | 'accent' | 'muted';
  /** Set if the process is not running, which a dashed outline shows. */
  readonly isGone?: true;
};

export const markStyles: Readonly<Record<DiagramMark, MarkStyle>> = {
  killed: { icon: X, tone: 'lost', isGone: true },
  stopped: { icon: Stop, tone: 'muted', isGone: true },
  restarted: { icon: RotateCw, tone: 'accent' },
  upgraded: { icon: ArrowBigUp, tone: 'accent' },
  frozen: { icon: Snowflake, tone: 'frozen' },
  'power-loss': { icon: ZapOff, tone: 'lost', isGone: true },
  wiped: { icon: Trash, tone: 'lost', isGone: true },
  cut: { icon: Scissors, tone: 'lost' },
  'partial-cut': { icon: Unlink, tone: 'lost' },
  slow: { icon: Hourglass, tone: 'degraded' },
  limited: { icon: Gauge, tone: 'degraded' },
  held: { icon: Hand, tone: 'degraded' },
  errors: { icon: TriangleAlert, tone: 'degraded' },
  disk: { icon: HardDrive, tone: 'lost' },
  'slow-disk': { icon: HardDrive, tone: 'degraded' },
  clock: { icon: Clock, tone: 'degraded' },
  hot: { icon: Flame, tone: 'degraded' },
  poisoned: { icon: Bug, tone: 'lost' },
  reset: { icon: Rewind, tone: 'degraded' },
  added: { icon: Plus, tone: 'accent' },
  configured: { icon: SlidersHorizontal, tone: 'accent' },
};
