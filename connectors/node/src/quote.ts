// A cart becomes a question, and Scrip's answer becomes discounts by line.

import { basisOf, withGifts } from './kept'
import { whole } from './money'
import { refusal, tagOf } from './reasons'
import type { Cart, Discount, Gift, Line, Quote, Refusal } from './shapes'
import {
  type Body, customerOf, type Item, itemOf, type Request, sameCode, session, shippingItem, shippingProduct, type Terms, type Verdict, voucher,
} from './wire'

// The server's bounds. With more codes it refuses the whole request, and with it the good ones.
const codesMax = 30
const codePointsMax = 128

/** The codes that are worth asking about, and the refusals of the others. */
export function sortOut(codes: readonly string[], language: string | undefined): { asked: string[]; refused: Refusal[] } {
  const asked: string[] = []
  const refused: Refusal[] = []
  for (const code of codes) {
    if (!mayBeCode(code)) refused.push(refusal(code, { key: 'not_found' }, language))
    else if (asked.some((other) => sameCode(other, code))) refused.push(refusal(code, { key: 'duplicate' }, language))
    else if (asked.length === codesMax) refused.push(refusal(code, { key: 'not_applicable' }, language))
    else asked.push(code)
  }
  return { asked, refused }
}

export function mayBeCode(code: string): boolean {
  return code.trim() !== '' && [...code.trim()].length <= codePointsMax && !/[\p{Cc}\p{Cs}]/u.test(code.trim())
}

export function validation(cart: Cart, codes: readonly string[], language: string | undefined): Request {
  return {
    method: 'POST',
    path: '/v1/validations',
    language: tagOf(language),
    body: {
      options: { application_mode: 'PARTIAL' },
      redeemables: codes.map((code) => voucher(code)),
      customer: customerOf(cart.customer),
      session: cart.placed ? undefined : session(cart.id, cart.paying),
      order: { source_id: cart.orderId, ...orderOf(cart) },
    },
  }
}

/** What a change of a placed order would give. Unlike a validation it knows the terms of the day of the sale. */
export function dryChange(cart: Cart, orderId: string, codes: readonly string[], language: string | undefined): Request {
  return {
    method: 'POST',
    path: `/v1/orders/${encodeURIComponent(orderId)}/changes`,
    language: tagOf(language),
    body: { dry: true, redeemables: codes.map((code) => voucher(code)), order: orderOf(cart) },
  }
}

/** Throws if the answer does not fit the cart. */
export function readQuote(cart: Cart, codes: readonly string[], body: Body, language: string | undefined, now: number): Quote {
  const quote: Quote = { source: 'scrip', discounts: [], gifts: [], refused: [], basis: basisOf(cart, now) }
  const verdicts = verdictsOf(body)
  const added: number[] = []
  const open = [...codes]
  // In the order in which Scrip has applied them: each order in the answer has the lines that the codes before it added.
  for (const verdict of verdicts) {
    const at = open.findIndex((code) => sameCode(code, verdict.id))
    const [code] = at < 0 ? [] : open.splice(at, 1)
    if (code === undefined) continue
    const { result } = verdict
    if (verdict.status !== 'APPLICABLE') {
      quote.refused.push(refusal(code, result?.error ?? result?.details ?? {}, language))
      continue
    }
    if (!cart.placed) quote.basis.reserved.push(code)
    if (!result?.discount) {
      quote.refused.push(refusal(code, { key: result?.gift ? 'gift_card' : 'not_supported' }, language))
      continue
    }
    const items = verdict.order?.items ?? []
    const gifts = giftsOf(code, items.slice(itemsOf(cart).length), added)
    quote.gifts.push(...gifts)
    quote.discounts.push(withGifts(cart, discountOf(cart, code, result.discount, items), gifts))
  }
  if (open.length > 0) throw new Error('the response has no result for one of the codes')
  return quote
}

export function verdictsOf(body: Body): Verdict[] {
  const redeemed = (body.redemptions ?? []).map((r): Verdict => (
    { id: r.voucher?.code ?? '', status: 'APPLICABLE', order: r.order, result: { discount: r.voucher?.discount } }))
  return [...redeemed, ...body.redeemables ?? [], ...body.inapplicable_redeemables ?? [], ...body.skipped_redeemables ?? []]
}

export function orderOf(cart: Omit<Cart, 'codes'>): { currency: string; items: Item[]; metadata?: object } {
  return { currency: cart.currency.toUpperCase(), items: itemsOf(cart), metadata: cart.metadata }
}

function itemsOf(cart: Omit<Cart, 'codes'>): Item[] {
  return [...boughtLines(cart).map(itemOf), ...cart.shipping ? [shippingItem(cart.shipping)] : []]
}

/** Gifts stay here. A code that adds a new item each time would add another beside the one that it was sent. */
function boughtLines(cart: Omit<Cart, 'codes'>): Line[] {
  return cart.lines.filter((line) => !line.giftOf && line.quantity > 0)
}

function discountOf(cart: Cart, code: string, terms: Terms, items: readonly Item[]): Omit<Discount, 'amount'> {
  const shareOf = (at: number, most: number) => {
    const item = items[at]
    const share = whole(item?.total_applied_discount_amount ?? 0, 'a share')
    if (!item || share < 0 || share > most) throw new Error(`line ${at} of the response does not match the cart`)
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

/** `added` has the free units of each added line so far, and is brought up to date. */
function giftsOf(code: string, items: readonly Item[], added: number[]): Gift[] {
  return items.flatMap((item, at) => {
    const quantity = (item.discount_quantity ?? 0) - (added[at] ?? 0)
    const id = item.sku?.source_id ?? item.product?.source_id ?? item.source_id ?? item.sku_id ?? item.product_id
    if (quantity <= 0 || id === undefined || item.product_id === shippingProduct) return []
    added[at] = item.discount_quantity ?? 0
    return [{ code, id, quantity }]
  })
}
