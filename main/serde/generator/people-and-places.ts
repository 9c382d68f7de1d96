// Sample names, places and words for generated messages. The module does no I/O.

const words = (text: string): readonly string[] => text.split(/\s+/);

export const firstNames = words(`Ada Amir Ana Ben Chloe Daniel Elif Emma Farah Felix Grace Hugo Ines Jonas Kofi Lena
  Liam Maria Mei Nora Olga Omar Priya Sofia Tom Yuki`);
export const lastNames = words(`Andersen Bauer Costa Diaz Evans Fischer Garcia Haddad Ito Jensen Keller Kowalski
  Lopez Martin Mensah Moreau Novak Okafor Patel Rossi Silva Tanaka Weber Yilmaz`);

export type SampleLocation = {
  readonly city: string;
  readonly country: string;
  readonly countryCode: string;
  readonly currency: string;
  readonly timeZone: string;
  readonly language: string;
  readonly latitude: number;
  readonly longitude: number;
};

const location = (
  [city, country, countryCode]: readonly [string, string, string],
  [currency, timeZone, language]: readonly [string, string, string],
  [latitude, longitude]: readonly [number, number],
): SampleLocation => ({ city, country, countryCode, currency, timeZone, language, latitude, longitude });

export const sampleLocations: readonly SampleLocation[] = [
  location(['Berlin', 'Germany', 'DE'], ['EUR', 'Europe/Berlin', 'de'], [52.52, 13.41]),
  location(['Hamburg', 'Germany', 'DE'], ['EUR', 'Europe/Berlin', 'de'], [53.55, 9.99]),
  location(['Paris', 'France', 'FR'], ['EUR', 'Europe/Paris', 'fr'], [48.86, 2.35]),
  location(['Lyon', 'France', 'FR'], ['EUR', 'Europe/Paris', 'fr'], [45.76, 4.84]),
  location(['Madrid', 'Spain', 'ES'], ['EUR', 'Europe/Madrid', 'es'], [40.42, -3.7]),
  location(['Lisbon', 'Portugal', 'PT'], ['EUR', 'Europe/Lisbon', 'pt'], [38.72, -9.14]),
  location(['London', 'United Kingdom', 'GB'], ['GBP', 'Europe/London', 'en'], [51.51, -0.13]),
  location(['Oslo', 'Norway', 'NO'], ['NOK', 'Europe/Oslo', 'no'], [59.91, 10.75]),
  location(['Warsaw', 'Poland', 'PL'], ['PLN', 'Europe/Warsaw', 'pl'], [52.23, 21.01]),
  location(['Istanbul', 'Türkiye', 'TR'], ['TRY', 'Europe/Istanbul', 'tr'], [41.01, 28.98]),
  location(['New York', 'United States', 'US'], ['USD', 'America/New_York', 'en'], [40.71, -74.01]),
  location(['Chicago', 'United States', 'US'], ['USD', 'America/Chicago', 'en'], [41.88, -87.63]),
  location(['Toronto', 'Canada', 'CA'], ['CAD', 'America/Toronto', 'en'], [43.65, -79.38]),
  location(['São Paulo', 'Brazil', 'BR'], ['BRL', 'America/Sao_Paulo', 'pt'], [-23.55, -46.63]),
  location(['Accra', 'Ghana', 'GH'], ['GHS', 'Africa/Accra', 'en'], [5.56, -0.2]),
  location(['Mumbai', 'India', 'IN'], ['INR', 'Asia/Kolkata', 'en'], [19.08, 72.88]),
  location(['Tokyo', 'Japan', 'JP'], ['JPY', 'Asia/Tokyo', 'ja'], [35.68, 139.69]),
  location(['Sydney', 'Australia', 'AU'], ['AUD', 'Australia/Sydney', 'en'], [-33.87, 151.21]),
];

export const sampleStreets = [
  'Mill Lane',
  'Station Road',
  'Park Avenue',
  'Bridge Street',
  'Market Square',
  'Harbour Road',
] as const;
export const sampleCompanies = [
  'Northwind',
  'Blue Harbour',
  'Acorn & Sons',
  'Silverline',
  'Maple Works',
  'Brightwater',
] as const;
export const sampleProducts = [
  'Desk lamp',
  'Coffee grinder',
  'Running shoes',
  'Backpack',
  'Wool scarf',
  'Water bottle',
  'Notebook',
  'Headphones',
  'Tea kettle',
  'Garden chair',
  'Bicycle light',
  'Rain jacket',
] as const;
export const sampleSentences = [
  'Please deliver after six.',
  'Left with the neighbour.',
  'The customer asked for a call.',
  'Gift, no invoice inside.',
  'Second attempt.',
  'All parts arrived.',
  'Checked and approved.',
  'Waiting for an answer.',
] as const;
export const sampleWords = words(`amber birch cedar delta ember fjord granite harbour indigo juniper lagoon maple
  nectar opal pine quartz river saffron tundra willow`);
