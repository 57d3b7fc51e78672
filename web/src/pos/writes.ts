// The register's writes other than sales. They are sent as operations, which survive a lost response.
import { api, unwrap } from '../api/client'
import type { components } from '../api/schema'

type Schemas = components['schemas']

export type SaleWrite =
  | { is: 'return'; orderId: string; body: Schemas['ReturnRequest'] }
  | { is: 'exchange'; orderId: string; body: Schemas['OrderChange'] }

export type CardWrite = { is: 'activation' | 'top-up'; card: string; amount: number; currency: string }

export type Write = SaleWrite | CardWrite

/** What a write moves, as the server states it. */
export type Moved = {
  currency?: string | undefined
  /** The cash to collect, or to refund if negative. It is absent if the server knows of no payment. */
  due?: number | undefined
  /** What each gift card gets, or pays if negative. An exchange has one sum without a code. */
  cards: { code?: string | undefined; amount: number }[]
  /** A card's balance after a top-up. */
  balance?: number
}

export type RequestOptions = Pick<RequestInit, 'signal'> & {
  headers?: Record<string, string>
  middleware?: { onRequest: (event: { request: Request }) => void }[]
}

export const isCardWrite = (write: Write): write is CardWrite => write.is === 'activation' || write.is === 'top-up'

/** Returns what a return or exchange would move. */
export const preview = (write: SaleWrite, options: RequestOptions): Promise<Moved> => sendToSale(write, true, options)

/** Sends a write. Repeating it with the same key has no further effect. */
export async function send(write: Write, key: string, options: RequestOptions): Promise<Moved> {
  if (!isCardWrite(write)) return sendToSale(write, false, options)

  const request = { ...options, params: { path: { code: write.card } }, body: { amount: write.amount, source_id: key } }

  if (write.is === 'activation') {
    await unwrap(api.POST('/v1/vouchers/{code}/activation', request))

    return { cards: [] }
  }

  const { balance } = await unwrap(api.POST('/v1/vouchers/{code}/top-ups', request))

  return { cards: [], balance }
}

async function sendToSale(write: SaleWrite, dry: boolean, options: RequestOptions): Promise<Moved> {
  const request = { ...options, params: { path: { orderId: write.orderId } } }

  if (write.is === 'exchange') {
    const change = await unwrap(api.POST('/v1/orders/{orderId}/changes', { ...request, body: { ...write.body, dry } }))
    const cards = change.credits_due ? [{ amount: -change.credits_due }] : []

    return { currency: change.order?.currency, due: change.difference_due, cards }
  }

  const refund = await unwrap(api.POST('/v1/orders/{orderId}/returns', { ...request, body: { ...write.body, dry } }))
  const cards = refund.redemptions.flatMap(({ code, gift }) =>
    gift?.amount ? [{ code, amount: Math.abs(gift.amount) }] : [],
  )

  return { currency: refund.currency, due: -(refund.refund_amount ?? refund.amount), cards }
}

/** Rolls back a whole sale, or a reward. */
export async function undo(redemptionId: string, options: RequestOptions): Promise<Moved> {
  const request = { ...options, params: { path: { redemptionId } }, body: { reason: 'till' } }
  const { rollbacks, refund_amount: refund } = await unwrap(
    api.POST('/v1/redemptions/{redemptionId}/rollbacks', request),
  )
  const cards = rollbacks.flatMap(({ voucher, gift }) =>
    gift ? [{ code: voucher?.code, amount: Math.abs(gift.amount) }] : [],
  )

  return { due: refund === undefined ? undefined : -refund, cards }
}
