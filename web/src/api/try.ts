import { question } from './change'
import { api, ask } from './client'
import type { components } from './schema'

type Schemas = components['schemas']
export type Explanation = Schemas['ExplainResponse']
export type Explained = Schemas['ExplainedRedeemable']
export type Caller = { id: string; name: string }
type Asked = { codes: string[]; pin: string; customer: string; order: Schemas['Order'] | undefined; now: string | undefined; /** The viewer may look for customers. */ finds: boolean }
export type Tried = { is: 'answer'; whole: Explanation; codes: Explained[]; caller: Caller | undefined } | { is: 'several customers' }

const find = async (text: string) => (await ask(api.POST('/v1/find', { body: { text } }))).data

/** Who has this address or number; else who is called so. */
async function customersOf(text: string): Promise<{ id?: string; name?: string | null }[]> {
  const found = (await find(text)).filter((f) => f.object === 'customer')
  return found.length > 0 ? found : (await ask(api.GET('/v1/customers', { params: { query: { limit: 2, search: text } } }))).customers
}

/** What a customer would get, whose code and name are typed as she says them. */
export const tryCodes = question(async ({ codes, pin, customer, order, now, finds }: Asked): Promise<Tried> => {
  const people = customer && finds ? await customersOf(customer) : []
  if (people.length > 1) return { is: 'several customers' }
  const caller = people[0]?.id ? { id: people[0].id, name: people[0].name ?? customer } : undefined
  const explain = async (ids: string[]) => {
    const redeemables = ids.map((id, i) => ({ object: 'voucher' as const, id, ...(pin && i === 0 ? { pin } : { scanned: true }) }))
    const whole = await ask(api.POST('/v1/explain', { body: { redeemables, ...(customer && { customer: caller ? { id: caller.id } : { source_id: customer } }), ...(order && { order }), ...(now && { now }), ...(ids.length > 1 && { options: { application_mode: 'ALL' } }) } }))
    const asTyped = (code: string) => codes[ids.indexOf(code)] ?? code
    return { is: 'answer' as const, whole, caller, codes: (whole.redeemables ?? [whole]).map((one) => ({ ...one, code: asTyped(one.code) })) }
  }
  const first = await explain(codes)
  const unknown = first.codes.find((one) => one.key === 'not_found')?.code
  const meant = unknown && (await find(unknown)).find((f) => f.object === 'voucher' && f.by === 'code')?.id
  return meant ? explain(codes.map((code) => (code === unknown ? meant : code))) : first
})
