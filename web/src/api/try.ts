import { readOnly } from './mutation'
import { api, unwrap } from './client'
import { customersLike } from './customer-search'
import type { components } from './schema'

type Schemas = components['schemas']
export type Explanation = Schemas['ExplainResponse']
export type Explained = Schemas['ExplainedRedeemable']
export type Caller = { id: string; name: string }
export type Person = { id?: string; name?: string | null; email?: string | null; source_id?: string | null }
/** A code that was found by a text which a checkout refuses. Who sees no codes does not learn how it is written. */
export type Misspelt = { typed: string; written: string | undefined }
type TryRequest = { codes: string[]; pin: string; customer: string; order: Schemas['Order'] | undefined; now: string | undefined; branch: string; /** The viewer may look for customers. */ finds: boolean }
export type TryResult = { is: 'answer'; whole: Explanation; codes: Explained[]; misspelt: Misspelt[]; caller: Caller | undefined; /** The id of the first code, if there is such a code. */ voucher: string | undefined; /** It was tried with a cart, and not a sum alone. */ withLines: boolean; withOrder: boolean; /** It was tried for another time. */ now: string | undefined; /** A customer was typed. */ named: boolean; /** What was typed for a customer, where nobody is known by it. */ stranger: string | undefined } | { is: 'several customers'; people: Person[] }

const find = async (text: string) => (await unwrap(api.POST('/v1/find', { body: { text } }))).data

/** Who has this address or number; else who is called just so; else who has it in her name. */
async function customersOf(text: string): Promise<Person[]> {
  const found = (await find(text)).filter((f) => f.object === 'customer')
  if (found.length > 0) return found
  const { customers, has_more } = await customersLike(text)
  const same = customers.filter((c) => c.name?.toLowerCase() === text.trim().toLowerCase())
  return same.length > 0 && !has_more ? same : customers
}

/**
 * The id of the code that is read out so, or the text if there is none. Answers do not show codes whole to everybody, so they cannot tell it.
 * Whether a checkout takes the text is asked, too: it forgives less than the search, and how much depends on the project.
 */
async function resolveInput(typed: string): Promise<{ id: string; misspelt?: Misspelt }> {
  const { id = typed, code = typed } = (await find(typed)).find((f) => f.object === 'voucher' && f.by === 'code') ?? {}
  if (code === typed) return { id }
  const { key } = await unwrap(api.POST('/v1/explain', { body: { redeemables: [{ object: 'voucher', id: typed, scanned: true }] } }))
  return key === 'not_found' ? { id, misspelt: { typed, written: code.startsWith('…') ? undefined : code } } : { id }
}

/** What a customer would get, whose code and name are typed as she says them. */
export const tryCodes = readOnly(async ({ codes, pin, customer, order, now, branch, finds }: TryRequest): Promise<TryResult> => {
  const [people, found] = await Promise.all([customer && finds ? customersOf(customer) : [], Promise.all(codes.map(resolveInput))])
  const ids = found.map((one) => one.id)
  if (people.length > 1) return { is: 'several customers', people }
  const caller = people[0]?.id ? { id: people[0].id, name: people[0].name ?? customer } : undefined
  const redeemables = ids.map((id, i) => ({ object: 'voucher' as const, id, ...(pin && i === 0 ? { pin } : { scanned: true }) }))
  const whole = await unwrap(api.POST('/v1/explain', {
    headers: branch ? { 'X-Scrip-Branch': branch } : {},
    body: { redeemables, ...(customer && { customer: caller ? { id: caller.id } : { source_id: customer } }), ...(order && { order }), ...(now && { now }), ...(ids.length > 1 && { options: { application_mode: 'ALL' } }) },
  }))
  const asTyped = (shown: string) => codes[ids.findIndex((id) => id === shown || (shown === '…' ? !id.startsWith('v_') : shown.startsWith('…') && id.endsWith(shown.slice(1))))] ?? shown
  return { is: 'answer', whole, misspelt: found.flatMap((one) => one.misspelt ?? []), caller, now, named: customer !== '', stranger: finds && customer && !caller ? customer : undefined, withOrder: order !== undefined, withLines: Boolean(order?.items?.length), voucher: ids.slice(0, 1).find((id) => id.startsWith('v_')), codes: (whole.redeemables ?? [whole]).map((one) => ({ ...one, code: asTyped(one.code) })) }
})
