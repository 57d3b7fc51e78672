// Loyalty and referral programs. Each has a second campaign that issues its reward codes.
import { queryOptions } from '@tanstack/react-query'
import { productName } from '../cart/lines'
import { allPages } from '../pagination'
import { read as readCampaign } from './campaigns'
import { api, ignoreNotFound, omitEmpty, unwrap, type Campaign } from './client'
import { change, quiet, withoutWaiting, type Key } from './mutation'
import type { components } from './schema'

type Schemas = components['schemas']

export type NewProgram = {
  names: Pick<Schemas['CampaignCreate'], 'name' | 'display_name' | 'display_names'>
  reward: { campaign: string; label: string; amount: number }
  settings: Schemas['CampaignCreate']
  terms: { friendRules: string[] } | { every: number; points: number; rewardPoints: number }
}

const at = (campaignId: string) => ({ params: { path: { campaignId } } })
const onDemand = { type: 'AUTO_UPDATE', draft: true } as const

type Undo = () => Promise<unknown>

/** Runs steps that record how to remove what they create. A failure removes it, so that a retry can reuse the names. */
async function undoOnFailure<Result>(steps: (undo: Undo[]) => Promise<Result>) {
  const undo: Undo[] = []

  try {
    return await steps(undo)
  } catch (e) {
    for (const remove of undo.toReversed()) await remove()
    throw e
  }
}

async function createDraft(body: Schemas['CampaignCreate'], undo: Undo[]) {
  const { id } = await unwrap(api.POST('/v1/campaigns', { body: { ...body, ...onDemand } }))
  undo.push(() => unwrap(api.DELETE('/v1/campaigns/{campaignId}', at(id))))

  return id
}

function createRewardCampaign(names: NewProgram['names'], amount: number, undo: Undo[]) {
  const discount = { type: 'AMOUNT', amount_off: amount, effect: 'APPLY_TO_ORDER' } as const

  return createDraft({ ...names, voucher: { type: 'DISCOUNT_VOUCHER', discount, redemption: { quantity: 1 } } }, undo)
}

async function createReward(name: string, parameters: Schemas['RewardParameters'], undo: Undo[]) {
  const { id: rewardId } = await unwrap(api.POST('/v1/rewards', { body: { name, parameters } }))
  undo.push(() => unwrap(api.DELETE('/v1/rewards/{rewardId}', { params: { path: { rewardId } } })))

  return rewardId
}

const assignReward = (program: string, reward: string, points: number) =>
  unwrap(api.POST('/v1/loyalties/{campaignId}/rewards', { ...at(program), body: [{ reward, parameters: { loyalty: { points } } }] }))

const enable = (campaignId: string) => unwrap(api.POST('/v1/campaigns/{campaignId}/enable', at(campaignId)))

/** Creates the drafts, recording how to remove each object. It returns the campaign IDs. */
async function createDrafts({ names, reward, settings, terms }: NewProgram, undo: Undo[]) {
  const campaign = (body: Schemas['CampaignCreate']) => createDraft(body, undo)
  const rewards = await createRewardCampaign({ ...names, name: reward.campaign }, reward.amount, undo)
  if ('friendRules' in terms) {
    const program = await campaign({ ...settings, campaign_type: 'REFERRAL_PROGRAM', join_once: true, claimable: true, referral_program: { referrer_reward: { campaign: rewards } } })
    if (terms.friendRules.length > 0) await unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...at(program), body: { validation_rules: terms.friendRules } }))
    return { program, rewards }
  }
  const rewardId = await createReward(reward.label, { campaign: { id: rewards } }, undo)
  const program = await campaign({ ...settings, campaign_type: 'LOYALTY_PROGRAM', join_once: true, auto_join: true })
  const loyalty = { type: 'PROPORTIONAL', calculation_type: 'ORDER_TOTAL_AMOUNT', order: { total_amount: { every: terms.every, points: terms.points } } } as const
  await unwrap(api.POST('/v1/loyalties/{campaignId}/earning-rules', { ...at(program), body: [{ event: 'order.paid', active: true, loyalty }] }))
  await assignReward(program, rewardId, terms.rewardPoints)
  return { program, rewards }
}

/** Creates a program and returns its ID. */
export const create = withoutWaiting(({ launch, ...request }: NewProgram & { launch: boolean }) => undoOnFailure(async (undo) => {
  const { program, rewards } = await createDrafts(request, undo)
  for (const id of launch ? [rewards, program] : []) await enable(id)

  return program
}), 'campaigns')

type DiscountReward = { label: string; names: NewProgram['names']; amount: number; launch: boolean }
type NewReward = { points: number } & (DiscountReward | { productId: string })

async function createDiscountReward({ label, names, amount, launch }: DiscountReward, undo: Undo[]) {
  const id = await createRewardCampaign(names, amount, undo)
  if (launch) await enable(id)

  return createReward(label, { campaign: { id } }, undo)
}

async function createProductReward(productId: string, undo: Undo[]) {
  const product = await unwrap(api.GET('/v1/products/{productId}', { params: { path: { productId } } }))

  return createReward(productName(product), { product: { id: product.id } }, undo)
}

export const addReward = (program: string) => change((reward: NewReward) => undoOnFailure(async (undo) => {
  const id = await ('productId' in reward ? createProductReward(reward.productId, undo) : createDiscountReward(reward, undo))

  return assignReward(program, id, reward.points)
}), 'campaigns')

/** Adds points to a card, or deducts a negative number. Retries must use the same key. */
export function adjustPoints(memberId: string) {
  const send = ({ key, ...body }: { key: string; points: number; reason: string }) =>
    unwrap(api.POST('/v1/loyalties/members/{memberId}/balance', { params: { path: { memberId } }, headers: { 'Idempotency-Key': key }, body: { ...body, expiration_type: 'PROGRAM_RULES' } }))

  return change(send, 'codes', 'campaigns', 'customers')
}

export type EarningRule = Schemas['EarningRule']
export type Reward = Schemas['Reward'] & { assignmentId: string; points: number | undefined }
export type Terms = { rules: EarningRule[]; rewards: Reward[]; campaigns: Campaign[] }

async function readLoyaltyTerms(campaignId: string, signal: AbortSignal) {
  const pageAt = (cursor: string) => ({ signal, params: { path: { campaignId }, query: omitEmpty({ limit: 100, cursor }) } })
  const [rules, assignments] = await Promise.all([
    allPages((cursor) => unwrap(api.GET('/v1/loyalties/{campaignId}/earning-rules', pageAt(cursor)))),
    allPages((cursor) => unwrap(api.GET('/v1/loyalties/{campaignId}/rewards', pageAt(cursor)))),
  ])

  const rewards = await Promise.all(assignments.flatMap((page) => page.data).map(async ({ id, reward_id: rewardId, parameters }) => {
    const reward = await unwrap(api.GET('/v1/rewards/{rewardId}', { signal, params: { path: { rewardId } } }))
    return { ...reward, assignmentId: id, points: parameters.loyalty?.points }
  }))
  return { rules: rules.flatMap((page) => page.data), rewards }
}

/** A program's earning rules and rewards, and the campaigns that issue its reward codes. */
export const terms = (program: Campaign) => queryOptions({
  queryKey: ['campaigns', 'one', program.id, 'terms'] as Key,
  queryFn: async ({ signal }): Promise<Terms> => {
    const { rules, rewards } = program.campaign_type === 'LOYALTY_PROGRAM' ? await readLoyaltyTerms(program.id, signal) : { rules: [], rewards: [] }

    const ids = new Set([program.referral_program?.referrer_reward?.campaign, ...rewards.map((reward) => reward.parameters.campaign?.id)])
    const found = await Promise.all([...ids].flatMap((id) => (id ? readCampaign(id, signal).catch(ignoreNotFound) : [])))
    return { rules, rewards, campaigns: found.filter((campaign) => campaign !== undefined) }
  },
})

export const setEarning = (campaignId: string, earningRuleId: string, loyalty: EarningRule['loyalty']) =>
  unwrap(api.PUT('/v1/loyalties/{campaignId}/earning-rules/{earningRuleId}', { params: { path: { campaignId, earningRuleId } }, body: { loyalty } }))

export const setRewardPrice = (campaignId: string, assignmentId: string, points: number) =>
  unwrap(api.PUT('/v1/loyalties/{campaignId}/rewards/{assignmentId}', { params: { path: { campaignId, assignmentId } }, body: { parameters: { loyalty: { points } } } }))

export const setRewardValue = (campaignId: string, amount: number) =>
  unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...at(campaignId), body: { voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: amount } } } }))

/** Takes a reward out of a program. Its campaign stays, so the codes that members have bought remain valid. */
export const removeReward = (campaignId: string, assignmentId: string) => change(() =>
  unwrap(api.DELETE('/v1/loyalties/{campaignId}/rewards/{assignmentId}', { params: { path: { campaignId, assignmentId } } })).catch(ignoreNotFound), 'campaigns')

export const renameReward = (rewardId: string, name: string) => unwrap(api.PUT('/v1/rewards/{rewardId}', { params: { path: { rewardId } }, body: { name } }))

export type Edit = () => Promise<unknown>

/** Applies edits in order, and stops at the first failure. */
export const applyEdits = quiet(change(async (edits: Edit[]) => {
  for (const edit of edits) await edit()
}, 'campaigns', 'requests'))
