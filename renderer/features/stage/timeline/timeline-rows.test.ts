import { expect, test } from 'vitest';
import { dropZeroColumns, listRowsBeyond } from './timeline-rows.ts';

test.each([
  ['No acknowledged record was lost.', ['pay', 'mailer']],
  ['pay paused for 7.9 s.', ['pay-eu', 'mailer']],
  ['pay-eu paused for 7.9 s.', ['pay', 'mailer']],
  ['pay lost 3 acknowledged records. Group “mail.v2” left records unread for 4.0 s.', ['shop', 'pay-eu']],
])('the services of the headline "%s" are not folded', (headline, folded) => {
  const rows = [
    { client: 'shop' },
    { client: 'pay-eu' },
    { client: 'pay' },
    { client: 'mailer', groupId: 'mail.v2' },
  ].map((row) => ({ ...row, detail: '', bar: null, isUnaffected: false, figures: [] }));
  const table = { title: 'Service', barTitle: '', columns: [], rows };
  expect(listRowsBeyond([table], 2, headline).map(({ client }) => client)).toEqual(folded);
});

test('a narrow timeline keeps every column that has a value above zero, a bound or an unknown', () => {
  const figures = [
    { text: '0' },
    { text: '0' },
    { text: 'unknown' },
    { bound: '≥', text: '0' },
    { text: '2' },
    { text: '0' },
  ];
  const table = {
    title: 'Producer',
    barTitle: '',
    columns: [...'abcdef'].map((label) => ({ label })),
    rows: [
      {
        client: 'shop',
        detail: '',
        bar: null,
        isUnaffected: false,
        figures: figures.map((each) => ({ ...each, tone: 'muted' as const })),
      },
    ],
  };
  expect(dropZeroColumns(table).columns.map(({ label }) => label)).toEqual([...'acdef']);
});
