type SecondsByName = Readonly<Record<string, number>>;
type Durations = { readonly stages: SecondsByName; readonly files: SecondsByName };
export const recordedDurations: Durations;
export function mergeDurations(recorded: Durations, measured: Durations, exists: (file: string) => boolean): Durations;
