import type { Lane } from '../../../../pictures/timeline/timeline.ts';

/** A service whose health never changes needs only the lane of its load. */
export function withOneServiceLane(lanes: readonly Lane[]): Lane[] {
  const service = lanes.find(({ id }) => id === 'service');
  const load = lanes.find(({ id }) => id === 'service/queue');
  if (!service || !load || service.spans.length > 1 || service.marks.length > 0) return [...lanes];
  const { id, name, fullName, settings = [], spans } = service;
  const merged = { ...load, id, name, fullName, settings: [...settings, spans[0]!.label ?? []].flat().slice(0, 2) };
  return lanes.flatMap((lane) => (lane === service ? [] : lane === load ? merged : lane));
}
