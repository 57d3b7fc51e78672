// Platform-independent carts, orders and results. All are plain JSON.

/** An integer amount in Scrip's minor units for the currency. See `toMinor`. */
export type Minor = number

export interface Customer {
  /** The customer's account ID in the shop. Absent for guests. */
  id?: string
  email?: string
  /** Includes the country code. */
  phone?: string
  name?: string
  metadata?: Record<string, unknown>
}

export interface Line {
  /** Unique in its cart. It need not stay the same when the cart becomes an order. */
  id: string
  /** The product ID that discounts refer to. */
  productId: string
  /** The variant ID that discounts refer to, such as its SKU. */
  skuId?: string
  name?: string
  /** A weight, length or volume can have three decimals. */
  quantity: number
  /** Marks a whole quantity as a weight, length or volume. One with a fraction always is. */
  measured?: boolean
  /**
   * The line total after the shop's promotions and before Scrip's, including tax if prices do. Use the shop's total, not price ×
   * quantity. It is negative for a returned deposit.
   */
  amount: Minor
  /** The code for which the shop has added this line as a gift. See `Quote.gifts`. */
  giftOf?: string
  metadata?: Record<string, unknown>
}

/** The fields shared by carts and orders. */
export interface Basket {
  /** ISO 4217, case-insensitive. */
  currency: string
  lines: Line[]
  /**
   * The shipping total, calculated like a line. Absent until a method is chosen. Use `split` to spread its discount over several
   * methods.
   */
  shipping?: Minor
  customer?: Customer
  /** Input for validation rules, such as the country. */
  metadata?: Record<string, unknown>
  /**
   * The lines' `metadata` only copies the shop's catalog. Quotes then store it for `withQuotedCatalog`, and it is omitted if a
   * schema rejects it or a report would be too large.
   */
  catalogMetadata?: boolean
}

export interface Cart extends Basket {
  /** Identifies the reservation. Unique across the project's shops. */
  id: string
  /** As entered, in entry order. */
  codes: string[]
  /** The cart's current or future `Order.id`, if known. That order's redemptions then do not count against the cart. */
  orderId?: string
  /** Payment is in progress, so the customer's other carts cannot take over the reservation. */
  paying?: boolean
  /** The cart is an edit of the placed order `orderId`. Codes keep their terms at the time of sale, and nothing is reserved. */
  placed?: boolean
  /** Scrip also selects automatic promotions. By default it does for a cart, and for a `placed` order whose `last` quote has one. */
  automaticPromotions?: boolean
  /** The `Gift.id` of items that promotions must not add, so that the next best offer applies. Only the first 100 count. */
  unavailableGifts?: string[]
}

/** A product or variant on display. Describe it like its cart line, so that the same sales apply. */
export interface ListedItem extends Pick<Line, 'productId' | 'skuId' | 'name' | 'metadata'> {
  /** The list price of one unit. */
  price: Minor
}

/** The items of a product page, category or search result. */
export interface Listing extends Pick<Basket, 'currency' | 'customer' | 'metadata'> {
  items: ListedItem[]
}

/** The price of one unit. `salePrice` equals `price` unless a sale applies. */
export interface Price {
  price: Minor
  salePrice: Minor
}

export interface Prices {
  /** `list` if the request failed, in which case no item has a reduced price. Do not cache such a result. */
  source: 'scrip' | 'list'
  /** In the order of `Listing.items`. */
  items: Price[]
}

/** An automatic promotion. */
export interface Promotion {
  /** The campaign's translated display name, or else the tier's name. It need not be unique. */
  name: string
}

/** The discount of one code or promotion. `amount` is the sum of `shipping` and `lines`. */
export interface Discount {
  /** The code, or the ID of the promotion's tier. */
  code: string
  /** Absent for a code. Keep it in `Order.discounts`. */
  promotion?: Promotion
  amount: Minor
  /** By `Line.id`. Undiscounted lines are omitted. */
  lines: Record<string, Minor>
  shipping: Minor
  /** The code grants free shipping, even if no method is chosen yet. */
  freeShipping?: boolean
}

/** A free item. Add it to the cart as a line with `giftOf`, which is then discounted in full. */
export interface Gift {
  code: string
  /** A `skuId` or `productId`, as specified in the discount. */
  id: string
  quantity: number
}

export interface Refusal {
  code: string
  /**
   * One of Scrip's error keys, or
   * - `unchecked`: Scrip did not respond. Do not present the code as invalid;
   * - `gift_card`: the code is a gift card; use `holdCard`.
   */
  key: string
  /** A message for the shopper. */
  message: string
  /** The decline is temporary: the code may apply later, or to another cart or customer. */
  passing: boolean
}

/** Each code is in `discounts` or `refused`, spelled as in the cart. Store the quote and pass it back as `last`. */
export interface Quote {
  /** `scrip`: Scrip responded, or no request was needed. `last`: a fallback based on the previous quote. */
  source: 'scrip' | 'last'
  /** Scrip did not respond for a placed order. Postpone the edit, or added items get no discount. */
  unanswered?: true
  /** The estimated age of Scrip's data, with `Options.staleMaxAgeMs`. Absent if the data was current, and in a fallback. */
  dataAgeMs?: number
  discounts: Discount[]
  gifts: Gift[]
  refused: Refusal[]
  /** Opaque state for the next quote. */
  basis: QuoteBasis
}

export interface QuoteBasis {
  currency: string
  /** The response time, in Unix milliseconds. */
  at: number
  /** Quantity and amount of each line. */
  lines: Record<string, [number, Minor]>
  /** The codes and promotions that the cart may have reserved. */
  reserved: string[]
  /** When the reservation of the accepted codes expires, by the shop's clock. */
  reservedUntil?: number
  /** The original discounts, set in a fallback quote. */
  given?: Discount[]
  /** A paying validation may have reserved promotions, even some that the shop never received. */
  paymentStarted?: true
  /** The gifts that failed the shop's stock check. */
  unavailableGifts?: Gift[]
  /** Set if the cart had `catalogMetadata`. */
  catalog?: CatalogSnapshot
}

/** Line metadata by product and SKU. */
export type CatalogSnapshot = Record<string, Record<string, unknown>>

/** A payment by gift card, as `holdCard` returns it. The shop stores it where shoppers cannot read the code. */
export interface CardPayment {
  /** Stable, and unique within the order. */
  id: string
  code: string
  /** The amount paid. Immutable once the payment is part of an `Order`. */
  amount: Minor
  /** The reservation. */
  session?: string
  /** When the reservation expires, in Unix milliseconds by the shop's clock. After that, the card needs a new hold to pay. */
  reservedUntil?: number
  /** The total refunded to the card. For a cancelled payment, set it to `amount` or omit the payment. */
  refunded?: Minor
}

export interface OrderLine extends Line {
  /** The units returned so far. `quantity`, `amount` and the discounts stay as sold. */
  returned?: number
  /** The line's tax, if prices exclude it. It is refunded with the items. */
  tax?: Minor
}

/** An order's current state. The library detects the changes. */
export interface Order extends Basket {
  /** The order's number, its `source_id` in Scrip. Unique among all shops of the project. */
  id: string
  /** The `Cart.id` that the order was created from. */
  cartId?: string
  /**
   * - `open`: not placed. Only its cards are charged.
   * - `placed`: sold, awaiting payment.
   * - `paid`, `fulfilled`.
   * - `cancelled`: final. Codes and cards are rolled back, regardless of other fields.
   */
  status: 'open' | 'placed' | 'paid' | 'fulfilled' | 'cancelled'
  /** ISO 8601. Orders that predate the connector are recorded as historical. */
  placedAt?: string
  lines: OrderLine[]
  /** The discount that the shop applied for each Scrip code and promotion, by line ID. Include codes without an amount, such as gifts. */
  discounts: Discount[]
  /** The total after discounts, including shipping, fees and tax. Gift cards and returns do not reduce it. */
  total: Minor
  cards?: CardPayment[]
  /** Shipping and fees were refunded. */
  restReturned?: boolean
  /**
   * The cash refunded so far without a return. It does not reduce `total`. Lower it if a refund turns out to be for returned
   * items.
   */
  goodwill?: Minor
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
