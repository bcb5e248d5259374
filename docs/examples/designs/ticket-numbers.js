// A counter that is saved in the background
const web = participant('Web shop', { ticket: null });
const counter = participant('Ticket service', {
  saved: 0, // survives a crash
  memory: { last: 0 }, // doesn't
  'next number'() {
    this.memory.last += 1;
    setTimeout(() => this.save(), 1000);
    return this.memory.last;
  },
  save() {
    this.saved = this.memory.last;
    note(`Saves ${this.saved} to disk`);
  },
  onRestart() {
    this.memory.last = this.saved;
    note(`Loads ${this.saved} from disk`);
  },
});
const kiosk = participant('Kiosk', { ticket: null });

async function buy(me) {
  me.ticket = await counter['next number']();
}

at(0, web, buy);
at('30s', kiosk, buy);
claim.always('No number is given out twice.', () => web.ticket === null || web.ticket !== kiosk.ticket);
