/** It fits the first screen, passes as written, and breaks without any fault. */
export const firstExample = `// Two people book the last seat
const mia = participant('Mia');
const db = participant('Database', {
  seats: 1,
  'SELECT seats'() {
    return this.seats;
  },
  'UPDATE seats = ?'(seats) {
    this.seats = seats;
  },
});
const noor = participant('Noor');

async function book(me) {
  const seats = await db['SELECT seats']();
  if (seats < 1) return note('Sold out');
  await db['UPDATE seats = ?'](seats - 1);
  me.hasSeat = true;
  note('Gets the seat');
}

at(0, mia, book);
at('2s', noor, book);
claim.always('Only one of them gets the seat.', () =>
  !(mia.hasSeat && noor.hasSeat));
`;
