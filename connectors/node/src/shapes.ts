// A cart and an order as every shop can describe them, and what comes back. All of it is plain JSON.

/** A whole number of a currency's smallest unit, as Scrip counts it. See `toMinor`. */
export type Minor = number

export interface Customer {
  /** The id of her account in the shop. A guest has none. */
  id?: string
  email?: string
  /** With the code of the country. */
  phone?: string
  name?: string
  metadata?: Record<string, unknown>
}

export interface Line {
  /** Unique in its cart. It need not stay the same when the cart becomes an order. */
  id: string
  /** The name by which discounts mean the product. */
  productId: string
  /** The name by which they mean the variant, such as its SKU. */
  skuId?: string
  name?: string
  quantity: number
  /**
   * What the whole line costs after the shop's own promotions and before Scrip's. It has tax in it if the shop's prices do.
   * Give the shop's figure, not price × quantity.
   */
  amount: Minor
  /** The code for which the shop has added this line as a gift. See `Quote.gifts`. */
  giftOf?: string
  metadata?: Record<string, unknown>
}

/** What carts and orders have in common. */
export interface Basket {
  /** ISO 4217, in either case. */
  currency: string
  lines: Line[]
  /** All shipping together, counted like a line. Absent while none is chosen. `split` spreads its discount over several methods. */
  shipping?: Minor
  customer?: Customer
  /** What rules may ask about, such as the country. */
  metadata?: Record<string, unknown>
}

export interface Cart extends Basket {
  /** Names the reservation. Unique among all shops of the project. */
  id: string
  /** As typed, in the order of typing. */
  codes: string[]
  /** The `Order.id` that the cart has or will get, if the shop knows it. What that order took is then not in its way. */
  orderId?: string
  /** The customer is paying: no other cart of hers takes the reservation over. */
  paying?: boolean
  /** Staff edit the placed order `orderId`. Its codes keep the terms of the day of the sale, and nothing is reserved. */
  placed?: boolean
}

/** What one code takes off. `amount` is `shipping` and all `lines` together. */
export interface Discount {
  code: string
  amount: Minor
  /** By `Line.id`. Lines that get nothing are absent. */
  lines: Record<string, Minor>
  shipping: Minor
  /** The code makes shipping free, also if there is none yet. */
  freeShipping?: boolean
}

/** Something that a code gives, and that the cart is to have in a line with `giftOf`. That line is then free. */
export interface Gift {
  code: string
  /** A `skuId` or a `productId`, as the merchant wrote it into the discount. */
  id: string
  quantity: number
}

export interface Refusal {
  code: string
  /**
   * One of Scrip's error keys, or
   * - `unchecked`: Scrip gave no answer. Never tell the customer that the code is not valid;
   * - `gift_card`: it is a gift card, which pays through `holdCard`.
   */
  key: string
  /** A sentence for the shopper. */
  message: string
  /** The same code may pass later, or with another cart or customer. */
  passing: boolean
}

/** Each code of the cart is in `discounts` or in `refused`, spelled as in the cart. Store the quote, and hand it back as `last`. */
export interface Quote {
  /** `scrip`: Scrip has answered, or there was nothing to ask. `last`: it has not, and lines keep what they had. */
  source: 'scrip' | 'last'
  /** Scrip has not answered about a placed order. Staff can wait: an edit that adds goods would give them nothing off. */
  unanswered?: true
  discounts: Discount[]
  gifts: Gift[]
  refused: Refusal[]
  /** What the next quote needs of this one. Not for plugins to read. */
  basis: QuoteBasis
}

export interface QuoteBasis {
  currency: string
  /** When Scrip answered, in milliseconds since 1970. */
  at: number
  /** Quantity and amount of each line. */
  lines: Record<string, [number, Minor]>
  /** The codes that the cart may have reserved. */
  reserved: string[]
  /** When the reservation of the accepted codes expires, by the shop's clock. */
  reservedUntil?: number
  /** The discounts as Scrip gave them, once they are kept for another cart. */
  given?: Discount[]
}

/** A payment by gift card, as `holdCard` returns it. The shop stores it where shoppers cannot read the code. */
export interface CardPayment {
  /** Unique in the order, and the same for good. */
  id: string
  code: string
  /** What the card pays. It does not change once the payment is part of an `Order`. */
  amount: Minor
  /** The reservation. */
  session?: string
  /** When the reservation expires, in Unix milliseconds by the shop's clock. After that, the card needs a new hold to pay. */
  reservedUntil?: number
  /** All that the shop has refunded to the card so far. A payment that was cancelled has `amount` here, or is left out. */
  refunded?: Minor
}

export interface OrderLine extends Line {
  /** How many of `quantity` have come back so far. `quantity`, `amount` and the discounts stay as sold. */
  returned?: number
  /** The tax that comes on top of the line, where prices have none in them. It goes back with the goods. */
  tax?: Minor
}

/** An order as it is now. Nobody has to say what has changed. */
export interface Order extends Basket {
  /** The order's number, its `source_id` in Scrip. Unique among all shops of the project. */
  id: string
  /** `Cart.id` of the cart that it was. */
  cartId?: string
  /**
   * - `open`: not placed yet, or no longer. Only its cards are charged.
   * - `placed`: sold, and the money is not there yet.
   * - `paid`, `fulfilled`.
   * - `cancelled`: for good. Codes and cards are given back, whatever else the order says.
   */
  status: 'open' | 'placed' | 'paid' | 'fulfilled' | 'cancelled'
  /** ISO 8601. An order from before the connector was installed is written down as history. */
  placedAt?: string
  lines: OrderLine[]
  /** What the shop has really taken off for each of Scrip's codes, by the ids of `lines`. Also codes that took nothing, such as gifts. */
  discounts: Discount[]
  /** What the order costs after all discounts, with shipping, fees and tax. Gift cards and returns do not lower it. */
  total: Minor
  cards?: CardPayment[]
  /** Shipping and fees were refunded. */
  restReturned?: boolean
  /** Messages for staff. Each is logged once, and stays in the row's `problem` until `Outbox.retry` dismisses it. */
  warnings?: string[]
}

/** The part of a sale that a code or gift card did not cover. */
export interface BeyondLimit {
  /** The order's outbox row. */
  ref: string
  orderId: string
  /** A gift card is masked, as in `…1234`. */
  code: string
  amount: Minor
  /** Scrip's error key, such as `quantity_exceeded`. */
  key: string
}

export interface Product {
  /** `Line.productId`. */
  id: string
  name: string
  metadata?: Record<string, unknown>
  /** `id` is `Line.skuId`. The price is that of one unit, in the project's currency. */
  skus?: { id: string; name?: string; price?: Minor }[]
}
