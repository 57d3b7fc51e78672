// Builds a cart's validation request, and converts the response to discounts per line.

import { allocate } from './allocation'
import { withoutCatalog } from './catalog'
import { basisOf, withGifts } from './fallback'
import { whole } from './money'
import { refusal, tagOf } from './reasons'
import type { Cart, Discount, Gift, Line, Quote, Refusal } from './shapes'
import {
  type Body, customerOf, type Item, itemOf, type Request, sameCode, session, shippingItem, shippingProduct, type Terms, type CodeResult, voucher,
  codeOf, type Offer, tierObject, withCode,
} from './wire'

// The server's limits. More codes would fail the whole request, including the valid ones.
const codesMax = 30
const codePointsMax = 128
const unavailableGiftsMax = 100

interface AcceptedCode {
  code: string
  terms: Terms
  items: Item[]
}

/** What one code or promotion grants. */
interface Benefit {
  discount: Omit<Discount, 'amount'>
  gifts: Gift[]
}

/** Separates the codes to validate from those declined locally. */
export function partitionCodes(codes: readonly string[], language: string | undefined): { asked: string[]; refused: Refusal[] } {
  const requested: string[] = []
  const refused: Refusal[] = []
  for (const code of codes) {
    if (!mayBeCode(code)) refused.push(refusal(code, { key: 'not_found' }, language))
    else if (requested.some((other) => sameCode(other, code))) refused.push(refusal(code, { key: 'duplicate' }, language))
    else if (requested.length === codesMax) refused.push(refusal(code, { key: 'not_applicable' }, language))
    else requested.push(code)
  }
  return { asked: requested, refused }
}

export function mayBeCode(code: string): boolean {
  return code.trim() !== '' && [...code.trim()].length <= codePointsMax && !/[\p{Cc}\p{Cs}]/u.test(code.trim())
}

/** A cart without purchased items gets no promotions. */
export function selectsPromotions(cart: Cart): boolean {
  return Boolean(cart.automaticPromotions) && boughtLines(cart).length > 0
}

/** Scrip gives a validation with a session the priority of a checkout, so a cart sends one only to reserve or release. */
export function needsSession(cart: Cart, codes: readonly string[], last?: Quote | null): boolean {
  const reserves = codes.length > 0 || cart.paying
  const releases = last?.basis.reserved.length || last?.basis.paymentStarted

  return !cart.placed && Boolean(reserves || releases)
}

/** Returns the cart without the option that a server rejected, if there is one. */
export function withoutUnsupported(cart: Cart, { key, field }: Body): Cart | undefined {
  const rejectsLineMetadata = /items\[\d+\]\.metadata/.test(field ?? '')
  if (rejectsLineMetadata && cart.catalogMetadata) return withoutCatalog(cart)

  if (key !== 'not_supported' || !selectsPromotions(cart)) return undefined
  if (field === 'options.unavailable_gifts' && cart.unavailableGifts) return { ...cart, unavailableGifts: undefined }

  // A placed order must keep its promotions.
  return cart.placed ? undefined : { ...cart, automaticPromotions: false }
}

function selectionOf(cart: Cart): object | undefined {
  if (!selectsPromotions(cart)) return undefined

  const gifts = [...new Set(cart.unavailableGifts)].slice(0, unavailableGiftsMax)

  return { automatic_promotions: true, unavailable_gifts: gifts.length > 0 ? gifts : undefined }
}

export function validation(cart: Cart, codes: readonly string[], language: string | undefined, withSession: boolean): Request {
  return {
    method: 'POST',
    path: '/v1/validations',
    language: tagOf(language),
    body: {
      options: { application_mode: 'PARTIAL', ...selectionOf(cart) },
      redeemables: codes.map((code) => voucher(code)),
      customer: customerOf(cart.customer),
      session: withSession ? session(cart.id, cart.paying) : undefined,
      order: { source_id: cart.orderId, ...orderOf(cart) },
    },
  }
}

/** Previews a change to a placed order. Unlike a validation, it uses the terms at the time of sale. */
export function dryChange(cart: Cart, orderId: string, codes: readonly string[], language: string | undefined): Request {
  return {
    method: 'POST',
    path: `/v1/orders/${encodeURIComponent(orderId)}/changes`,
    language: tagOf(language),
    body: {
      dry: true,
      options: selectionOf(cart),
      redeemables: codes.map((code) => voucher(code)),
      order: orderOf(cart),
    },
  }
}

/** Throws if the response does not match the cart. */
export function readQuote(cart: Cart, codes: readonly string[], body: Body, language: string | undefined, now: number): Quote {
  const quote: Quote = { source: 'scrip', discounts: [], gifts: [], refused: [], basis: basisOf(cart, now) }
  const codeResults = codeResultsOf(body).filter(({ object }) => object !== tierObject)
  const accepted: AcceptedCode[] = []
  const open = [...codes]
  for (const codeResult of codeResults) {
    const at = open.findIndex((code) => sameCode(code, codeResult.id))
    const [code] = at < 0 ? [] : open.splice(at, 1)
    if (code === undefined) continue
    const { result } = codeResult
    if (codeResult.status !== 'APPLICABLE') {
      quote.refused.push(refusal(code, result?.error ?? result?.details ?? {}, language))
      continue
    }
    if (!cart.placed) quote.basis.reserved.push(code)
    if (!result?.discount) {
      quote.refused.push(refusal(code, { key: result?.gift ? 'gift_card' : 'not_supported' }, language))
      continue
    }
    accepted.push({ code, terms: result.discount, items: codeResult.order?.items ?? [] })
  }
  if (open.length > 0) throw new Error('the response has no result for one of the codes')

  const benefits = selectsPromotions(cart) ? benefitsOfOffers(cart, accepted, body) : benefitsOfCodes(cart, accepted)
  const reservesPromotions = cart.paying && !cart.placed

  for (const { discount, gifts } of benefits) {
    quote.gifts.push(...gifts)
    quote.discounts.push(withGifts(cart, discount, gifts))
    if (discount.promotion && reservesPromotions) quote.basis.reserved.push(discount.code)
  }

  return quote
}

/** `accepted` is in order of application: each result includes the lines added by earlier codes. */
function benefitsOfCodes(cart: Cart, accepted: readonly AcceptedCode[]): Benefit[] {
  const added: number[] = []

  return accepted.map(({ code, terms, items }) => ({
    discount: discountOf(cart, code, terms, items.map((item) => item.total_applied_discount_amount ?? 0)),
    gifts: giftsOf(code, items.slice(itemsOf(cart).length), added),
  }))
}

function benefitsOfOffers(cart: Cart, accepted: readonly AcceptedCode[], body: Body): Benefit[] {
  const tiers = new Map(codeResultsOf(body).filter(({ object }) => object === tierObject).map(({ id, result }) => [id, result?.discount]))
  const termsOf = ({ id, object }: Offer) => (object === tierObject ? tiers.get(id) : withCode(accepted, id)?.terms) ?? {}

  const allocations = allocate(body.order ?? {}, itemsOf(cart), (offer) => termsOf(offer).type === 'UNIT')
  const codes = allocations.filter(({ offer }) => offer.object !== tierObject)
  if (codes.length !== accepted.length) throw new Error("the response's offers do not match the codes")

  return allocations.map(({ offer, shares, added }) => {
    const isPromotion = offer.object === tierObject
    const code = isPromotion ? offer.id : withCode(accepted, offer.id)?.code ?? offer.id

    const discount = discountOf(cart, code, termsOf(offer), shares)
    if (isPromotion) discount.promotion = { name: offer.display_name || offer.name || offer.id }

    return { discount, gifts: (body.order?.items ?? []).flatMap((item, at) => giftOf(code, item, added[at] ?? 0)) }
  })
}

/** Keeps the names that the customer saw, since staff may edit an order in another language. */
export function withSoldNames(discounts: readonly Discount[], sold: readonly Discount[] = []): Discount[] {
  return discounts.map((discount) => {
    const promotion = sold.find(({ code }) => code === discount.code)?.promotion

    return promotion ? { ...discount, promotion } : discount
  })
}

export function codeResultsOf(body: Body): CodeResult[] {
  const redeemed = (body.redemptions ?? []).map((r): CodeResult => ({
    id: codeOf(r),
    object: r.promotion_tier ? tierObject : 'voucher',
    status: 'APPLICABLE',
    order: r.order,
    result: { discount: r.promotion_tier?.action?.discount ?? r.voucher?.discount },
  }))
  return [...redeemed, ...body.redeemables ?? [], ...body.inapplicable_redeemables ?? [], ...body.skipped_redeemables ?? []]
}

export function orderOf(cart: Omit<Cart, 'codes'>): { currency: string; items: Item[]; metadata?: object } {
  return { currency: cart.currency.toUpperCase(), items: itemsOf(cart), metadata: cart.metadata }
}

function itemsOf(cart: Omit<Cart, 'codes'>): Item[] {
  return [...boughtLines(cart).map(itemOf), ...cart.shipping ? [shippingItem(cart.shipping)] : []]
}

/** Gift lines are omitted, or a code that always adds an item would add a duplicate. */
function boughtLines(cart: Omit<Cart, 'codes'>): Line[] {
  return cart.lines.filter((line) => !line.giftOf && line.quantity > 0)
}

function discountOf(cart: Cart, code: string, terms: Terms, itemShares: readonly number[]): Omit<Discount, 'amount'> {
  const shareOf = (at: number, most: number) => {
    const share = whole(itemShares[at] ?? 0, 'a share')
    if (at >= itemShares.length || share < 0 || share > Math.max(most, 0)) throw new Error(`line ${at} of the response does not match the cart`)
    return share
  }
  const bought = boughtLines(cart)
  const shares = bought.map((line, at): [string, number] => [line.id, shareOf(at, line.amount)])
  const free = [terms, ...terms.units ?? []].some((unit) => unit.unit_type === shippingProduct)
  return {
    code,
    lines: Object.fromEntries(shares.filter(([, share]) => share > 0)),
    shipping: cart.shipping ? shareOf(bought.length, cart.shipping) : 0,
    ...free ? { freeShipping: true } : {},
  }
}

/** Updates `added`, the free units of each added line so far. */
function giftsOf(code: string, items: readonly Item[], added: number[]): Gift[] {
  return items.flatMap((item, at) => {
    const gifts = giftOf(code, item, (item.discount_quantity ?? 0) - (added[at] ?? 0))
    if (gifts.length > 0) added[at] = item.discount_quantity ?? 0
    return gifts
  })
}

function giftOf(code: string, item: Item, quantity: number): Gift[] {
  const id = item.sku?.source_id ?? item.product?.source_id ?? item.source_id ?? item.sku_id ?? item.product_id
  if (quantity <= 0 || id === undefined || item.product_id === shippingProduct) return []

  return [{ code, id, quantity }]
}
