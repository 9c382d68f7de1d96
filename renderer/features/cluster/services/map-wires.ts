// Computes the shapes of the links of the Services screen.

import type { MapGeometry } from './map-geometry.ts';
import type { MapLayout, MapPlace } from './map-layout.ts';
import { topicNodeId } from './map-nodes.ts';

/** Links end at separate points on the side of a card, at most this far apart. */
const portGapMax = 12;
const arrowLength = 7;

type Shape = { readonly path: string; readonly head: string };
type Wire = Readonly<Record<'left' | 'right', MapPlace>> & { readonly via: readonly number[] };

const middleOf = ({ top, height }: MapPlace): number => top + height / 2;

/** Returns the shapes by link id. A path runs in the direction of its records. */
export function shapeWires({ places }: MapLayout, { leftOf, widthOf, yOf }: MapGeometry): ReadonlyMap<string, Shape> {
  const wires = [...places.values()].flatMap((client) =>
    client.routes.flatMap(({ id, topic: name, isWrite, via }) => {
      const topic = places.get(topicNodeId(name));
      if (topic === undefined) return [];
      const [left, right] = client.column < topic.column ? [client, topic] : [topic, client];
      return { id, left, right, via, direction: (left === client) === isWrite ? 1 : -1 };
    }),
  );
  const [starts, ends] = [findPortOffsets(wires, 'left'), findPortOffsets(wires, 'right')];
  return new Map(
    wires.map((wire) => {
      const { id, left, right, via, direction } = wire;
      const ys = [
        yOf(middleOf(left)) + (starts.get(wire) ?? 0),
        ...via.map(yOf),
        yOf(middleOf(right)) + (ends.get(wire) ?? 0),
      ];
      // Each column adds its two sides, except for the outer sides of the cards at the ends.
      const points = ys
        .flatMap((y, index) =>
          [0, widthOf(left.column + index)].map((offset) => ({ x: leftOf(left.column + index) + offset, y })),
        )
        .slice(1, -1);
      if (direction < 0) points.reverse();
      const end = points.at(-1) ?? { x: 0, y: 0 };
      end.x -= direction * (arrowLength + 1);
      const path = points.map(({ x, y }, index) => {
        const from = points[index - 1];
        return from === undefined ? `M${x} ${y}` : `C${(from.x + x) / 2} ${from.y} ${(from.x + x) / 2} ${y} ${x} ${y}`;
      });
      const head = `M${end.x} ${end.y - 4}l${direction * arrowLength} 4l${-direction * arrowLength} 4z`;
      return [id, { path: path.join(''), head }];
    }),
  );
}

/** Returns each wire's distance from the middle of its card at one end. The order avoids crossings beside the card. */
function findPortOffsets(wires: readonly Wire[], end: 'left' | 'right'): ReadonlyMap<Wire, number> {
  const nextY = ({ left, right, via }: Wire): number =>
    end === 'left' ? (via[0] ?? middleOf(right)) : (via.at(-1) ?? middleOf(left));
  return new Map(
    [...Map.groupBy(wires, (wire) => wire[end])].flatMap(([{ height }, peers]) => {
      const gap = Math.min(portGapMax, height / 2 / peers.length);
      const sorted = peers.toSorted((one, other) => nextY(one) - nextY(other));
      return sorted.map((wire, port) => [wire, (port - (peers.length - 1) / 2) * gap] as const);
    }),
  );
}
