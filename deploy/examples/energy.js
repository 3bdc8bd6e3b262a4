// An energy auction among households, without an auctioneer: deploy/examples/run energy
//
// Each household posts what it buys or sells in each quarter hour of the next day, with a limit for the price. Each
// computes the same auctions from these posts, and pays its neighbours once for the day. The grid takes the rest.
//
// It does not check meters, hide consumption or make a household pay. A late bidder sees the earlier bids.
import {Replica, connectMembers, isBetween, isProgram} from './replica.js';

/** @import {Member} from './replica.js' */
/** @typedef {{wh: number, limit: number}} Order watt-hours, negative to buy; the limit is in cents for a kWh */
/** @typedef {{buyer: string, seller: string, wh: number}} Trade */
/** @typedef {{price: number, trades: Trade[]}} Auction */

const QUARTERS = 96;
const WH_MAX = 5_000;
const PRICE_MAX = 100;
/** From the first bid for a day until its auctions go on without the missing ones. */
const BIDDING_MILLIS = 3_600_000;

/** @param {any} order */
const isOrder = order => isBetween(order?.wh, -WH_MAX, WH_MAX) && isBetween(order.limit, 0, PRICE_MAX);

/**
 * Matches the highest buyers with the cheapest sellers. All get one price, between the last pair's limits.
 * @param {(Order & {household: string})[]} orders in the order of their posts, which decides a tie
 * @returns {Auction}
 */
export function clear(orders) {
  const open = orders.map(order => ({...order, left: Math.abs(order.wh)}));
  const buyers = open.filter(order => order.wh < 0).sort((a, b) => b.limit - a.limit);
  const sellers = open.filter(order => order.wh > 0).sort((a, b) => a.limit - b.limit);
  const trades = [];
  let price = 0;
  while (buyers.length && sellers.length && buyers[0].limit >= sellers[0].limit) {
    const [buyer, seller] = [buyers[0], sellers[0]];
    const wh = Math.min(buyer.left, seller.left);
    trades.push({buyer: buyer.household, seller: seller.household, wh});
    price = Math.floor((buyer.limit + seller.limit) / 2);
    buyer.left -= wh;
    seller.left -= wh;
    if (!buyer.left) buyers.shift();
    if (!seller.left) sellers.shift();
  }
  return {price, trades};
}

/** The replicated state. It uses whole numbers and the ledger's time, so it is the same on every machine. */
export class Street {
  /** The closed days, each with an auction for each quarter hour. @type {Auction[][]} */
  days = [];
  /** For the next day, by household. @type {Map<string, Order[]>} */
  bids = new Map();
  #households;
  #deadlineMillis = Infinity;

  /** @param {string[]} households the addresses whose posts count */
  constructor(households) {
    this.#households = households;
  }

  /** @param {import('kindling-client/topics').Post} post */
  apply({sender, timeMillis, data}) {
    if (timeMillis >= this.#deadlineMillis) this.#close();
    const {day, orders} = data ?? {};
    if (!this.#households.includes(sender) || this.bids.has(sender) || day !== this.days.length + 1) return;
    if (!Array.isArray(orders) || orders.length !== QUARTERS || !orders.every(isOrder)) return;
    this.bids.set(sender, orders);
    this.#deadlineMillis = Math.min(this.#deadlineMillis, timeMillis + BIDDING_MILLIS);
    if (this.bids.size === this.#households.length) this.#close();
  }

  #close() {
    /** The household is the sender, whatever an order says. @param {number} quarter */
    const ordersIn = quarter => [...this.bids].map(([household, orders]) => ({...orders[quarter], household}));
    this.days.push(Array.from({length: QUARTERS}, (_, quarter) => clear(ordersIn(quarter))));
    this.bids.clear();
    this.#deadlineMillis = Infinity;
  }

  /** In cents, rounded down. @type {(day: number, buyer: string, seller: string) => number} */
  owed(day, buyer, seller) {
    const millicents = this.days[day - 1].flatMap(({price, trades}) =>
      trades.filter(trade => trade.buyer === buyer && trade.seller === seller).map(trade => trade.wh * price)
    );
    return Math.floor(millicents.reduce((sum, each) => sum + each, 0) / 1_000);
  }
}

/**
 * One day of one household. It may be killed anywhere and run again: its bid and its payments have ids.
 * @param {Member} household
 * @param {{name: string, address: string}[]} households
 * @param {{day: number, orders: Order[]}} bid
 */
async function trade({name, address, client}, households, bid) {
  const {day} = bid;
  const street = new Street(households.map(each => each.address));
  const replica = new Replica(client, 'energy', street);
  const isClosed = () => street.days.length >= day;
  await replica.catchUp();
  if (!isClosed() && !street.bids.has(address)) {
    await replica.topic.post(bid, {id: `bid-${day}`});
    console.log(`${name} bids for ${QUARTERS} quarter hours`);
  }
  // The state learns the time only from posts.
  while (!(await replica.until(isClosed, BIDDING_MILLIS))) await replica.topic.post('time passes');

  const payments = households.map(async seller => {
    const cents = street.owed(day, address, seller.address);
    if (!cents) return;
    const paid = await client.payOnce(`energy-${day}-${seller.address}`, seller.address, cents, `Energy, day ${day}`);
    const pays = paid.isRepetition ? 'has already paid' : 'pays';
    console.log(`${name} ${pays} ${seller.name} ${(cents / 100).toFixed(2)} EUR`);
  });
  await Promise.all(payments);
  return street.days[day - 1];
}

/** Stands in for a forecast: the first two households have solar panels. @param {number} house */
function forecast(house) {
  return Array.from({length: QUARTERS}, (_, quarter) => {
    const sun = Math.max(0, 1 - ((quarter - 52) / 28) ** 2);
    const wh = Math.round(([700, 450][house] ?? 0) * sun) - (quarter < 64 ? 90 : 150) - 20 * house;
    return {wh, limit: wh > 0 ? 8 + 4 * house : 18 + 3 * house};
  });
}

if (isProgram(import.meta.url)) {
  const members = await connectMembers();
  const days = await Promise.all(members.map((each, house) => trade(each, members, {day: 1, orders: forecast(house)})));

  console.log('\nquarter from  traded Wh  cents/kWh');
  for (let hour = 7; hour < 19; hour += 2) {
    const {price, trades} = days[0][4 * hour];
    const wh = trades.reduce((sum, each) => sum + each.wh, 0);
    console.log(`${hour}:00`.padStart(12), String(wh).padStart(10), String(price).padStart(10));
  }
  if (new Set(days.map(day => JSON.stringify(day))).size > 1) throw new Error('The households disagree.');
  console.log(`All ${members.length} households have computed the same ${QUARTERS} auctions.`);
}
