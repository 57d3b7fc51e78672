import { readOnly } from './mutation'
import { api, unwrap } from './client'
import { customersLike } from './customer-search'
import type { components } from './schema'

type Schemas = components['schemas']
export type Explanation = Schemas['ExplainResponse']
export type Explained = Schemas['ExplainedRedeemable']
/** An applied offer. A code is named as it was typed. */
export type Offer = Schemas['AppliedOffer'] & { name: string }
export type Caller = { id: string; name: string }
export type Person = { id?: string; name?: string | null; email?: string | null; source_id?: string | null }
/** A code found by a spelling that checkout rejects. written is hidden from users without access to full codes. */
export type Misspelt = { typed: string; written: string | undefined }
type TryRequest = { codes: string[]; pin: string; customer: string; order: Schemas['Order'] | undefined; now: string | undefined; branch: string; automatic: boolean; /** The user may search customers. */ finds: boolean }
export type TryResult = { is: 'answer'; whole: Explanation; /** Set if automatic promotions were included. */ offers: Offer[] | undefined; codes: Explained[]; misspelt: Misspelt[]; caller: Caller | undefined; /** The id of the first code, if there is such a code. */ voucher: string | undefined; /** The order had line items. */ withLines: boolean; withOrder: boolean; /** The simulated time. */ now: string | undefined; /** A customer was entered. */ named: boolean; /** Customer input that matched nobody. */ stranger: string | undefined } | { is: 'several customers'; people: Person[] }

const find = async (text: string) => (await unwrap(api.POST('/v1/find', { body: { text } }))).data

/** Matches by email or number, then by exact name, then by partial name. */
async function customersOf(text: string): Promise<Person[]> {
  const found = (await find(text)).filter((f) => f.object === 'customer')
  if (found.length > 0) return found
  const { customers, has_more } = await customersLike(text)
  const same = customers.filter((c) => c.name?.toLowerCase() === text.trim().toLowerCase())
  return same.length > 0 && !has_more ? same : customers
}

/**
 * Resolves input to a code ID, since responses may mask codes; unknown input is returned as is.
 * Also checks whether checkout, which is stricter than search, accepts the spelling.
 */
async function resolveInput(typed: string): Promise<{ id: string; misspelt?: Misspelt }> {
  const { id = typed, code = typed } = (await find(typed)).find((f) => f.object === 'voucher' && f.by === 'code') ?? {}
  if (code === typed) return { id }
  const { key } = await unwrap(api.POST('/v1/explain', { body: { redeemables: [{ object: 'voucher', id: typed, scanned: true }] } }))
  return key === 'not_found' ? { id, misspelt: { typed, written: code.startsWith('…') ? undefined : code } } : { id }
}

/** Validates codes for a customer, accepting loosely typed codes and names. */
export const tryCodes = readOnly(async ({ codes, pin, customer, order, now, branch, automatic, finds }: TryRequest): Promise<TryResult> => {
  const [people, found] = await Promise.all([customer && finds ? customersOf(customer) : [], Promise.all(codes.map(resolveInput))])
  const ids = found.map((result) => result.id)
  if (people.length > 1) return { is: 'several customers', people }
  const caller = people[0]?.id ? { id: people[0].id, name: people[0].name ?? customer } : undefined
  const redeemables = ids.map((id, i) => ({ object: 'voucher' as const, id, ...(pin && i === 0 ? { pin } : { scanned: true }) }))
  const options = { application_mode: 'ALL' as const, ...(automatic && { automatic_promotions: true }) }
  const whole = await unwrap(api.POST('/v1/explain', {
    headers: branch ? { 'X-Scrip-Branch': branch } : {},
    body: { ...(ids.length > 0 && { redeemables }), ...(customer && { customer: caller ? { id: caller.id } : { source_id: customer } }), ...(order && { order }), ...(now && { now }), ...((ids.length > 1 || automatic) && { options }) },
  }))
  const asTyped = (shown: string) => codes[ids.findIndex((id) => id === shown || (shown === '…' ? !id.startsWith('v_') : shown.startsWith('…') && id.endsWith(shown.slice(1))))] ?? shown
  const results = whole.redeemables ?? (automatic ? [] : [whole])
  const showsPromotions = automatic && (ids.length === 0 || Boolean(whole.promotions?.length))
  const offers = showsPromotions ? (whole.order?.offers ?? []).map((offer) => ({ ...offer, name: offer.name ?? asTyped(offer.id) })) : undefined
  return { is: 'answer', whole, offers, misspelt: found.flatMap((result) => result.misspelt ?? []), caller, now, named: customer !== '', stranger: finds && customer && !caller ? customer : undefined, withOrder: order !== undefined, withLines: Boolean(order?.items?.length), voucher: ids.slice(0, 1).find((id) => id.startsWith('v_')), codes: results.map((result) => ({ ...result, code: asTyped(result.code) })) }
})
