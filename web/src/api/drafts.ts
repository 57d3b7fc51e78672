import { changesOf, codesOf, createOf, discountPatch, draftKey, kinds, type Amount, type Create, type Form } from '../offer-form/form'
import { reopened, unansweredIn } from '../offer-form/unanswered'
import { read as readCampaign, removeDraft } from './campaigns'
import { withoutWaiting, change, quiet } from './mutation'
import { api, unwrap, RequestError, type Campaign } from './client'

/** The saved state of a wizard form. */
export type Saved = { id: string; body: Create; rules: string[]; tier: string | undefined; extra?: Partial<Extra>; at: number; /** Detects concurrent edits. */ stamp: string }

const path = (campaignId: string) => ({ params: { path: { campaignId } } })

// Form state that is not part of a campaign. It is stored in the draft's metadata until launch, so
// other users see it.
type Extra = Pick<Form, 'kind' | 'count' | 'text'> & { unanswered: string }
const unsavedName = 'scrip-draft'

function extraOf(c: Campaign): Partial<Extra> {
  const { kind, count, text, unanswered } = ((c.metadata as Record<string, unknown> | undefined)?.[draftKey] ?? {}) as Record<string, unknown>
  const known = kinds.find((k) => k === kind)
  return { ...(known && { kind: known }), ...(typeof count === 'string' && { count }), ...(typeof text === 'string' && { text }), unanswered: typeof unanswered === 'string' ? unanswered : '' }
}

export function withMetadata(form: Form, c: Campaign): Form {
  const { unanswered = '', ...more } = extraOf(c)
  return reopened({ ...form, ...more }, unanswered)
}

function read(storage: Storage, name: string): object {
  try {
    const value: unknown = JSON.parse(storage.getItem(name) ?? '{}')
    return typeof value === 'object' && value ? value : {}
  } catch {
    return {} // not our JSON, so there is nothing to restore
  }
}

export const unsaved = {
  read: () => read(localStorage, unsavedName) as Partial<Form> & { handed?: true },
  /** Passes the quick form to the wizard without marking it abandoned. */
  hand: (form: Form) => localStorage.setItem(unsavedName, JSON.stringify({ ...form, handed: true })),
  keep: (form: Form) => localStorage.setItem(unsavedName, JSON.stringify(form)),
  forget: () => localStorage.removeItem(unsavedName),
}

const stampOf = (c: Campaign) => c.updated_at ?? c.created_at

/** This tab's unsaved edits to a draft. They are discarded if another user changes it. */
export const inProgress = {
  read: (c: Campaign): Partial<Form> => {
    const kept = read(sessionStorage, `${unsavedName}-${c.id}`) as { stamp?: string; form?: Partial<Form> }
    return (kept.stamp === stampOf(c) && kept.form) || {}
  },
  keep: ({ id, stamp }: Saved, form: Form) => sessionStorage.setItem(`${unsavedName}-${id}`, JSON.stringify({ stamp, form })),
}

const kindOf = (b: Create) => b.campaign_type ?? b.voucher?.type

export const savedOf = (c: Campaign, body: Create, rules: string[]): Saved => ({ id: c.id, body, rules, tier: c.promotion?.tiers?.[0]?.id, extra: extraOf(c), at: Date.parse(stampOf(c)), stamp: stampOf(c) })

/** Stores Extra in the draft. If the project's schema rejects the metadata, only the form retains it. */
async function note(id: string, extra: Extra | null): Promise<void> {
  const metadata = { [draftKey]: extra } as unknown as Record<string, never> // the OpenAPI schema leaves metadata untyped
  try {
    await unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...path(id), body: { metadata } }))
  } catch (e) {
    if (!(e instanceof RequestError) || e.status !== 400) throw e
  }
}

type SaveRequest = { form: Form; saved: Saved | undefined; zone: string; amount: Amount }

const rulesIn = (form: Form) => (form.who === 'some' ? form.rules : [])
const extraIn = (form: Form, amount: Amount): Extra => ({ kind: form.kind, count: form.count, text: form.text, unanswered: unansweredIn(form, amount) })

/** Reports whether the draft matches the form. A step is saved only by Next. */
export const isSaved = ({ form, saved, zone, amount }: SaveRequest) =>
  JSON.stringify([createOf(form, zone, amount), rulesIn(form), extraIn(form, amount)]) === JSON.stringify([saved?.body, saved?.rules, saved?.extra])

/** Saves the changed fields. Changing the campaign type creates a new draft. */
async function saveDraft({ form, saved, zone, amount }: SaveRequest): Promise<Saved> {
  const body = createOf(form, zone, amount)
  const rules = rulesIn(form)
  let now = saved
  if (saved && kindOf(saved.body) !== kindOf(body)) {
    await removeDraft(saved.id)
    now = undefined
  }
  if (!now) {
    const created = await unwrap(api.POST('/v1/campaigns', { body }))
    now = savedOf(created, body, rules.slice(0, 1))
  }
  const newRules = JSON.stringify(rules) === JSON.stringify(now.rules) ? undefined : rules
  const extra = extraIn(form, amount)
  const changes = changesOf(now.body, body, newRules)
  const becomesSale = changes.sale === true // accepted only once the tier has a sale's discount
  if (becomesSale) delete changes.sale
  if (JSON.stringify(extra) !== JSON.stringify(now.extra)) await note(now.id, extra)
  if (Object.keys(changes).length > 0) await unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...path(now.id), body: changes }))
  const [was, discount] = [now.body, body].map((one) => one.promotion?.tiers?.[0]?.action?.discount)
  const action = discount && { discount: discountPatch(was, discount) }
  if (action && now.tier && JSON.stringify(now.body.promotion) !== JSON.stringify(body.promotion)) {
    await unwrap(api.PUT('/v1/promotions/tiers/{promotionTierId}', { params: { path: { promotionTierId: now.tier } }, body: { name: body.name, action } }))
  }
  if (becomesSale) await unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...path(now.id), body: { sale: true } }))
  return { ...now, body, rules, extra, at: Date.now(), stamp: stampOf(await readCampaign(now.id)) }
}

export const save = quiet(withoutWaiting(saveDraft, 'campaigns', 'promotions', 'preflight'))

/** The idempotency key prevents a second batch. */
async function generateCodes(form: Form, id: string): Promise<void> {
  const count = codesOf(form)
  const header = { 'Idempotency-Key': `wizard-${id}-${count}` }
  const there = await readCampaign(id)
  if (there.vouchers_count === 0) {
    if (form.kind === 'shared') {
      await unwrap(api.POST('/v1/campaigns/{campaignId}/vouchers/{code}', { params: { path: { campaignId: id, code: form.text.trim() }, header }, body: {} }))
    } else if (count > 0) {
      await unwrap(api.POST('/v1/campaigns/{campaignId}/vouchers', { params: { path: { campaignId: id }, query: { vouchers_count: count }, header }, body: {} }))
    }
  }
}

async function enable(id: string): Promise<void> {
  await note(id, null)
  await unwrap(api.POST('/v1/campaigns/{campaignId}/enable', path(id)))
}

/** Generates the codes and enables the campaign. */
export const start = change(async ({ form, id }: { form: Form; id: string }): Promise<void> => {
  await generateCodes(form, id)
  await enable(id)
}, 'campaigns', 'codes', 'promotions')

/** Creates a draft with one code. If the code is rejected, the draft is deleted to free its name. */
export const withCode = quiet(withoutWaiting(async (asked: Omit<SaveRequest, 'saved'>): Promise<string> => {
  const { id } = await saveDraft({ ...asked, saved: undefined })
  try {
    await generateCodes(asked.form, id)
  } catch (e) {
    if (e instanceof RequestError && e.answer?.outcome === 'not_done') await unwrap(api.DELETE('/v1/campaigns/{campaignId}', path(id)))
    throw e
  }
  return id
}, 'campaigns', 'codes'))
