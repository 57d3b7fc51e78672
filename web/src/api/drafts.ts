import { changesOf, codesOf, createOf, discountPatch, draftKey, kinds, type Amount, type Create, type Form } from '../offer-form/form'
import { reopened, unansweredIn } from '../offer-form/unanswered'
import { read as readCampaign, removeDraft } from './campaigns'
import { withoutWaiting, change, quiet } from './mutation'
import { api, ignoreNotFound, unwrap, RequestError, type Campaign } from './client'

/** The saved state of a wizard form. */
export type Saved = {
  id: string
  body: Create
  rules: string[]
  tier: string | undefined
  extra?: Partial<Extra>
  at: number
  /** The draft's last change. */
  stamp: string
  /** The stored terms that the form shows. Any others come from another user or tab. */
  terms: string
}

/** The draft was launched, edited or given other codes since the form loaded it. Nothing was written. */
export class DraftChanged extends Error {}

export const isDraft = (c: Campaign) => c.creation_status === 'DRAFT'

/** Returns all of a draft that a launch puts into effect, except its codes. */
export function storedTerms(c: Campaign): string {
  const { metadata: _, updated_at: _at, vouchers_count: _count, vouchers_generation_status: _status, async_action_id: _job, codes_warning: _warning, ...terms } = c

  return JSON.stringify(terms)
}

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
  forget: (id: string) => sessionStorage.removeItem(`${unsavedName}-${id}`),
}

const kindOf = (b: Create) => b.campaign_type ?? b.voucher?.type

const savedOf = (c: Campaign, body: Create, rules: string[]): Saved => ({ id: c.id, body, rules, tier: c.promotion?.tiers?.[0]?.id, extra: extraOf(c), at: Date.parse(stampOf(c)), stamp: stampOf(c), terms: storedTerms(c) })

/** Stores Extra in the draft. If the project's schema rejects the metadata, only the form retains it. */
async function note(id: string, extra: Extra | null): Promise<void> {
  const metadata = { [draftKey]: extra } as unknown as Record<string, never> // the OpenAPI schema leaves metadata untyped
  try {
    await unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...path(id), body: { metadata } }))
  } catch (e) {
    if (!(e instanceof RequestError) || e.status !== 400) throw e
  }
}

type SaveRequest = { form: Form; saved: Saved | undefined; zone: string; amount: Amount; /** The user has been told that the draft loses its codes. */ replacesCodes?: boolean }

const rulesIn = (form: Form) => (form.who === 'some' ? form.rules : [])
const extraIn = (form: Form, amount: Amount): Extra => ({ kind: form.kind, count: form.count, text: form.text, unanswered: unansweredIn(form, amount) })

/** The state of a draft that a form was just built from. Opening it must not write, which would outdate its approval request. */
export const asOpened = (c: Campaign, form: Form, zone: string, amount: Amount): Saved => ({ ...savedOf(c, createOf(form, zone, amount), rulesIn(form)), extra: extraIn(form, amount) })

/** Reports whether the draft matches the form. A step is saved only by Next. */
export const isSaved = ({ form, saved, zone, amount }: SaveRequest) =>
  JSON.stringify([createOf(form, zone, amount), rulesIn(form), extraIn(form, amount)]) === JSON.stringify([saved?.body, saved?.rules, saved?.extra])

/** Saves the changed fields. Changing the campaign type or existing codes creates a new draft. */
async function saveDraft({ form, saved, zone, amount, replacesCodes }: SaveRequest): Promise<Saved> {
  const body = createOf(form, zone, amount)
  const rules = rulesIn(form)

  const before = saved && (await readCampaign(saved.id))
  if (before && !isDraft(before)) throw new DraftChanged()

  let now = saved
  if (saved && (replacesCodes || kindOf(saved.body) !== kindOf(body))) {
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

  // Another user's edits stay unknown to the form, so that its review asks for a reload.
  const after = await readCampaign(now.id)
  const hasOtherEdits = before?.id === now.id && storedTerms(before) !== now.terms

  return { ...now, body, rules, extra, at: Date.now(), stamp: stampOf(after), terms: hasOtherEdits ? now.terms : storedTerms(after) }
}

export const save = quiet(withoutWaiting(saveDraft, 'campaigns', 'promotions', 'preflight'))

async function hasCodesOf(draft: Campaign, form: Form): Promise<boolean> {
  if (draft.vouchers_count !== codesOf(form)) return false
  if (form.kind !== 'shared') return true

  const code = await unwrap(api.GET('/v1/vouchers/{code}', { params: { path: { code: form.text.trim() } } })).catch(ignoreNotFound)

  return code?.campaign_id === draft.id
}

/** Gives a draft exactly the codes of the form. An earlier attempt may have created them. */
async function ensureCodes(draft: Campaign, form: Form): Promise<void> {
  if (draft.vouchers_count > 0 || draft.async_action_id) {
    if (draft.async_action_id || !(await hasCodesOf(draft, form))) throw new DraftChanged()
    return
  }

  const count = codesOf(form)
  const header = { 'Idempotency-Key': `wizard-${draft.id}-${stampOf(draft)}-${count}` }

  if (form.kind === 'shared') {
    await unwrap(api.POST('/v1/campaigns/{campaignId}/vouchers/{code}', { params: { path: { campaignId: draft.id, code: form.text.trim() }, header }, body: {} }))
  } else if (count > 0) {
    await unwrap(api.POST('/v1/campaigns/{campaignId}/vouchers', { params: { path: { campaignId: draft.id }, query: { vouchers_count: count }, header }, body: {} }))
  }
}

/** Creates the codes and enables the campaign, if it still has the reviewed terms. A retry finds it launched. */
export const start = change(async ({ form, saved: { id, terms } }: { form: Form; saved: Saved }): Promise<void> => {
  const draft = await readCampaign(id)
  if (!isDraft(draft)) return
  if (storedTerms(draft) !== terms) throw new DraftChanged()

  await ensureCodes(draft, form)

  if (draftKey in (draft.metadata ?? {})) await note(id, null)
  await unwrap(api.POST('/v1/campaigns/{campaignId}/enable', path(id)))
}, 'campaigns', 'codes', 'promotions')

/** Creates a draft with one code. If the code is rejected, the draft is deleted to free its name. */
export const withCode = quiet(withoutWaiting(async (asked: Omit<SaveRequest, 'saved'>): Promise<Saved> => {
  const saved = await saveDraft({ ...asked, saved: undefined })
  try {
    await ensureCodes(await readCampaign(saved.id), asked.form)
  } catch (e) {
    if (e instanceof RequestError && e.answer?.outcome === 'not_done') await unwrap(api.DELETE('/v1/campaigns/{campaignId}', path(saved.id)))
    throw e
  }
  return saved
}, 'campaigns', 'codes'))
