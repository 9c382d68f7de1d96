// Computes the layout of the cluster diagram. Brokers are stacked in the middle, so that the replica logs of one
// partition line up and their ends can be compared. The module does no I/O.
//
// All replication links start at the leader. They leave its right edge above or below the middle, and run up or down in
// a lane of their own. The link to the consumers leaves between them and turns only beyond that lane. Links of different
// kinds therefore never cross, and each label has a straight piece of its own link to sit on.

import { keepActive } from '../../state/activity.ts';
import type { StageConsumerGroup, StageLink, StageProducer, StageState } from './stage-state.ts';
import { splitName } from './name-lines.ts';
import { listCardWarnings } from './stage-harms.ts';

export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
type Point = { readonly x: number; readonly y: number };

export type LinkGeometry = {
  /** The start, the two corners and the end of the link, in the direction in which records travel. */
  readonly points: readonly [Point, Point, Point, Point];
  /** The link and its arrowhead, as SVG paths. */
  readonly path: string;
  readonly head: string;
  /** The center of the label, and the width at which its text wraps to stay clear of cards and arrowheads. */
  readonly label: Point & { readonly widthMax: number };
};

export type StageLayout = {
  readonly height: number;
  /** The vertical center of the brokers, around which the clients are stacked. */
  readonly middle: number;
  /** The number of cells in a replica's strip. */
  readonly cellCount: number;
  /** The height that each large card has gained from spare room. It is negative if the cards had to shrink. */
  readonly growth: number;
  readonly columns: { readonly producers: Box; readonly brokers: Box; readonly groups: Box };
  readonly racks: readonly (Box & { readonly name: string; readonly isNamed: boolean; readonly labelWidth: number })[];
  readonly brokers: ReadonlyMap<number, Box>;
  /** The box of each producer, by name. Producers that do not fit are left out. */
  readonly producers: ReadonlyMap<string, Box>;
  readonly groups: ReadonlyMap<string, Box>;
  /** The geometry of each link, by key. A link is left out if one of its ends is. */
  readonly links: ReadonlyMap<string, LinkGeometry>;
};

export const cellPitch = 11;
export const clientHeights = { producer: 108, group: 94, member: 18, warning: 16, nameLine: 16, least: 46 } as const;
/** A broker's card is large if the broker has a replica of the displayed partition, and otherwise a slim row. */
const brokerHeights = { large: 92, slim: 24 } as const;
/** In a tall window, the large cards grow by up to this much, and so do the logs in them. */
const growthMax = 56;
const roomyGap = 24;
const compactHeights = { large: 77, slim: 18 } as const;
const memberRowsMax = 8;
const margin = 12;
const top = 26;
const noRackLabel = 'no rack';
/** The distance between parallel links. */
const linkPitch = 8;
/** A label of two lines clears an arrowhead at this distance from its link. */
const labelOffset = 19;

const clamp = (value: number, min: number, max: number): number => Math.round(Math.max(min, Math.min(max, value)));
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const middleOf = ({ y, height }: Box): number => y + height / 2;

/** A client's card has room for one warning, and grows for each further one and for a long name. */
export const extraHeightOf = (client: StageProducer | StageConsumerGroup, width: number): number =>
  clientHeights.nameLine * (splitName(client.name, width).length - 1) +
  clientHeights.warning * Math.max(0, listCardWarnings(client).length - 1);

/**
 * Computes the positions in the diagram. The layout exceeds `availableHeight` only if the brokers do not fit. Without
 * `hasGroupColumn`, the brokers take the room of the consumer groups.
 */
export function computeStageLayout(
  stage: StageState,
  width: number,
  availableHeight: number,
  hasGroupColumn = true,
): StageLayout {
  const side = clamp(width * 0.18, 120, 184);
  const left = clamp(width * 0.07, 44, 110);
  const replicationLane = clamp(width * 0.075, 66, 88);
  const right = replicationLane + (hasGroupColumn ? clamp(width * 0.05, 36, 72) : 3 * linkPitch);
  const sides = hasGroupColumn ? 2 * side : side;
  const brokerWidth = clamp(width - 2 * margin - sides - left - right, 240, 720);
  const x = Math.max(margin, Math.round((width - brokerWidth - left - right - sides) / 2));
  const column = (from: number, wide: number): Box => ({ x: from, y: 0, width: wide, height: top });
  const columns = {
    producers: column(x, side),
    brokers: column(x + side + left, brokerWidth),
    groups: column(x + side + left + brokerWidth + right, side),
  };

  const rackNames = [...new Set(stage.brokers.map(({ rack }) => rack))];
  const hasRacks = rackNames.some((name) => name !== null);
  const rackGap = hasRacks ? 9 : 0;
  const rackLabelWidth = clamp(14 + 7 * Math.max(...rackNames.map((name) => (name ?? noRackLabel).length)), 38, 84);
  const cardWidth = brokerWidth - (hasRacks ? rackLabelWidth : 0);
  const sizes = stage.brokers.map(({ id }) =>
    stage.focus?.replicas.some(({ brokerId }) => brokerId === id) ? 'large' : 'slim',
  );
  const gapCount = Math.max(1, sizes.length - 1);
  const room = availableHeight - top - rackGap * (rackNames.length - 1);
  const isCompact = sum(sizes.map((size) => brokerHeights[size] + 3)) + margin > room;
  const spare = room - 2 * margin - sum(sizes.map((size) => brokerHeights[size])) - roomyGap * gapCount;
  const sparePerCard = spare / Math.max(1, sizes.filter((size) => size === 'large').length);
  const growth = isCompact ? compactHeights.large - brokerHeights.large : clamp(sparePerCard - 0.5, 0, growthMax);
  const heights = sizes.map((size) =>
    isCompact ? compactHeights[size] : brokerHeights[size] + (size === 'large' ? growth : 0),
  );
  const gap = clamp(Math.floor((room - margin - sum(heights)) / gapCount), 2, heights.length > 5 ? 8 : 36);
  const used = sum(heights) + rackGap * (rackNames.length - 1) + gap * (heights.length - 1);
  const height = Math.max(availableHeight, top + used + (isCompact ? 0 : margin));
  // Leave only a little space above the brokers, so that they stay near the column titles in a tall window.
  const firstY = top + clamp(Math.floor((height - top - margin - used) / 2), 0, roomyGap);
  const brokers = new Map(
    stage.brokers.map(({ id, rack }, index): [number, Box] => [
      id,
      {
        x: columns.brokers.x + brokerWidth - cardWidth,
        y: firstY + sum(heights.slice(0, index)) + index * gap + rackNames.indexOf(rack) * rackGap,
        width: cardWidth,
        height: heights[index] ?? 0,
      },
    ]),
  );
  const racks = (hasRacks ? rackNames : []).map((name) => {
    const cards = stage.brokers.filter(({ rack }) => rack === name).flatMap(({ id }) => brokers.get(id) ?? []);
    const y = Math.min(...cards.map((card) => card.y)) - 4;
    const bottom = Math.max(...cards.map((card) => card.y + card.height)) + 4;
    return {
      name: name ?? noRackLabel,
      isNamed: name !== null,
      labelWidth: rackLabelWidth,
      x: columns.brokers.x,
      y,
      width: brokerWidth + 4,
      height: bottom - y,
    };
  });
  const middle = firstY + used / 2;
  const producerHeights = new Map(
    stage.producers.map((producer) => [producer.name, clientHeights.producer + extraHeightOf(producer, side)]),
  );
  const groupHeights = new Map(
    stage.groups.map((group) => [
      group.name,
      clientHeights.group +
        extraHeightOf(group, side) +
        clientHeights.member * Math.min(memberRowsMax, group.members.length),
    ]),
  );
  const boxes = {
    columns,
    brokers,
    middle,
    producers: layOutClients(
      producerHeights,
      stage.producers.filter(isProducerActive),
      columns.producers,
      height,
      middle,
    ),
    groups: layOutClients(
      groupHeights,
      stage.groups.filter(({ isIdle }) => isIdle !== true),
      columns.groups,
      height,
      middle,
    ),
  };
  const links = stage.links.flatMap((link): [string, LinkGeometry][] => {
    const geometry = routeLink(link, stage, boxes, replicationLane);
    return geometry === null ? [] : [[link.key, geometry]];
  });
  return {
    ...boxes,
    height,
    racks,
    growth,
    cellCount: Math.floor((cardWidth - 20) / cellPitch),
    links: new Map(links),
  };
}

/** Stacks client cards around `middle`. Cards shrink if their preferred heights do not fit. */
function layOutClients(
  preferred: ReadonlyMap<string, number>,
  active: readonly { readonly name: string }[],
  column: Box,
  height: number,
  middle: number,
) {
  const gap = 8;
  const countUpTo = (y: number): number => Math.max(1, Math.floor((y - top + gap) / (clientHeights.least + gap)));
  // Reserve 16 px for the line "and N more" if some clients do not fit.
  const bottom = height - margin - (preferred.size > countUpTo(height - margin) ? 16 : 0);
  const activeNames = new Set(active.map(({ name }) => name));
  const shown = keepActive([...preferred], countUpTo(bottom), ([name]) => activeNames.has(name));
  const gaps = gap * (shown.length - 1);
  const fits = sum(shown.map(([, each]) => each)) + gaps <= bottom - top;
  const heightMax = fits ? Infinity : Math.floor((bottom - top - gaps) / shown.length);
  const heights = shown.map(([, each]) => Math.min(each, heightMax));
  const used = sum(heights) + gaps;
  const y = clamp(middle - used / 2, top, bottom - used);
  return new Map(
    shown.map(([name], index): [string, Box] => [
      name,
      { ...column, y: y + sum(heights.slice(0, index)) + index * gap, height: heights[index] ?? 0 },
    ]),
  );
}

function isProducerActive({ observed, perSecond, stalledMs, lost }: StageState['producers'][number]): boolean {
  return observed === undefined || perSecond !== 0 || stalledMs > 0 || lost !== null;
}

function routeLink(
  { kind, peer, brokerId, label }: StageLink,
  { focus }: StageState,
  boxes: Pick<StageLayout, 'columns' | 'brokers' | 'producers' | 'groups' | 'middle'>,
  replicationLane: number,
): LinkGeometry | null {
  const broker = boxes.brokers.get(brokerId);
  const clients = kind === 'produce' ? boxes.producers : boxes.groups;
  const other = typeof peer === 'number' ? boxes.brokers.get(peer) : clients.get(peer);
  if (broker === undefined || other === undefined) return null;
  const edge = broker.x + broker.width;
  if (kind === 'replicate') {
    const [leader, follower] = brokerId === focus?.leader ? [broker, other] : [other, broker];
    const direction = Math.sign(follower.y - leader.y);
    // The link to a more distant follower runs around the links to the nearer ones.
    const nearer = (focus?.replicas ?? []).filter((replica) => {
      const y = boxes.brokers.get(replica.brokerId)?.y ?? leader.y;
      return (y - leader.y) * direction > 0 && (follower.y - y) * direction > 0;
    }).length;
    const step = nearer * Math.min(linkPitch, (2 * linkPitch) / Math.max(1, (focus?.replicas.length ?? 0) - 2));
    const from = { x: edge, y: middleOf(leader) + direction * (32 - step) };
    const to = { x: edge, y: middleOf(follower) };
    return drawLink(from, edge + replicationLane + step, to, {
      x: edge + replicationLane / 2 + 3,
      y: to.y,
      widthMax: replicationLane - 10,
    });
  }
  // A fault affects all clients of a broker, so its label goes on the piece that their links share.
  const brokerY = middleOf(broker);
  const labelY = label === null ? middleOf(other) : brokerY;
  if (kind === 'fetch') {
    const turnX = Math.max(edge + replicationLane + 3 * linkPitch, other.x - 24);
    const labelX = label === null ? other.x - 12 : edge + replicationLane / 2 + 3;
    return drawLink(
      { x: edge, y: brokerY },
      turnX,
      { x: other.x, y: middleOf(other) },
      { x: labelX, y: labelY, widthMax: replicationLane + 4 },
    );
  }
  const from = { x: other.x + other.width, y: middleOf(other) };
  const to = { x: boxes.columns.brokers.x, y: brokerY };
  // A producer that still targets a former leader gets its own lane.
  const turnX = from.x + (brokerId === focus?.leader ? 22 : 22 - linkPitch);
  const widthMax = to.x - from.x - 2;
  if (label === null) return drawLink(from, turnX, to, { x: from.x + 12, y: labelY, widthMax });
  // The gap is too narrow for both a label and the arrowhead, so the label goes beside the link.
  const side = to.y > boxes.middle ? 1 : -1;
  return drawLink(from, turnX, to, { x: (from.x + to.x) / 2, y: labelY + side * labelOffset, widthMax });
}

/** Draws a link that runs horizontally to `turnX`, vertically to the height of its end, and horizontally again. */
function drawLink(from: Point, turnX: number, to: Point, label: LinkGeometry['label']): LinkGeometry {
  const radius = Math.min(10, Math.abs(to.y - from.y) / 2);
  const down = Math.sign(to.y - from.y) * radius;
  const heading = Math.sign(to.x - turnX);
  const firstCorner = `H${turnX - radius}Q${turnX} ${from.y} ${turnX} ${from.y + down}`;
  const secondCorner = `V${to.y - down}Q${turnX} ${to.y} ${turnX + heading * radius} ${to.y}`;
  return {
    points: [from, { x: turnX, y: from.y }, { x: turnX, y: to.y }, to],
    path: `M${from.x} ${from.y}${firstCorner}${secondCorner}H${to.x}`,
    head: `M${to.x} ${to.y}l${-8 * heading} -4.5v9z`,
    label,
  };
}
