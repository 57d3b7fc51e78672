// Loyalty and referral programs. Each has a second campaign that issues its reward codes.
import { queryOptions } from '@tanstack/react-query'
import { api, unwrap } from './client'
import { withoutWaiting, type Key } from './mutation'
import type { components } from './schema'

type Schemas = components['schemas']

export type NewProgram = {
  names: Pick<Schemas['CampaignCreate'], 'name' | 'display_name' | 'display_names'>
  reward: { campaign: string; label: string; amount: number }
  terms: { friendDiscount: Schemas['Discount'] } | { every: number; points: number; rewardPoints: number }
}

const at = (campaignId: string) => ({ params: { path: { campaignId } } })
const onDemand = { type: 'AUTO_UPDATE', draft: true } as const

type Undo = () => Promise<unknown>

/** Creates the drafts, recording how to remove each object. It returns the campaign IDs. */
async function createDrafts({ names, reward, terms }: NewProgram, undo: Undo[]) {
  const campaign = async (body: Schemas['CampaignCreate']) => {
    const { id } = await unwrap(api.POST('/v1/campaigns', { body: { ...body, ...onDemand } }))
    undo.push(() => unwrap(api.DELETE('/v1/campaigns/{campaignId}', at(id))))
    return id
  }
  const discount = { type: 'AMOUNT', amount_off: reward.amount, effect: 'APPLY_TO_ORDER' } as const
  const rewards = await campaign({ ...names, name: reward.campaign, voucher: { type: 'DISCOUNT_VOUCHER', discount, redemption: { quantity: 1 } } })
  if ('friendDiscount' in terms) {
    const program = await campaign({
      ...names, campaign_type: 'REFERRAL_PROGRAM', join_once: true, claimable: true, referral_program: { referrer_reward: { campaign: rewards } },
      voucher: { type: 'DISCOUNT_VOUCHER', discount: terms.friendDiscount, redemption: { quantity: null, per_customer: 1 } },
    })
    return { program, rewards }
  }
  const { id: rewardId } = await unwrap(api.POST('/v1/rewards', { body: { name: reward.label, parameters: { campaign: { id: rewards } } } }))
  undo.push(() => unwrap(api.DELETE('/v1/rewards/{rewardId}', { params: { path: { rewardId } } })))
  const program = await campaign({ ...names, campaign_type: 'LOYALTY_PROGRAM', join_once: true, auto_join: true, voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 0 } } })
  const loyalty = { type: 'PROPORTIONAL', calculation_type: 'ORDER_TOTAL_AMOUNT', order: { total_amount: { every: terms.every, points: terms.points } } } as const
  await unwrap(api.POST('/v1/loyalties/{campaignId}/earning-rules', { ...at(program), body: [{ event: 'order.paid', active: true, loyalty }] }))
  await unwrap(api.POST('/v1/loyalties/{campaignId}/rewards', { ...at(program), body: [{ reward: rewardId, parameters: { loyalty: { points: terms.rewardPoints } } }] }))
  return { program, rewards }
}

/** Creates a program and returns its ID. A failure removes what was created, so that a retry can reuse the names. */
export const create = withoutWaiting(async ({ launch, ...request }: NewProgram & { launch: boolean }) => {
  const undo: Undo[] = []
  try {
    const { program, rewards } = await createDrafts(request, undo)
    for (const id of launch ? [rewards, program] : []) await unwrap(api.POST('/v1/campaigns/{campaignId}/enable', at(id)))
    return program
  } catch (e) {
    for (const remove of undo.toReversed()) await remove()
    throw e
  }
}, 'campaigns')

/** A loyalty program's first earning rules and rewards. */
export const loyaltyTerms = (id: string) => queryOptions({
  queryKey: ['campaigns', 'one', id, 'loyalty'] as Key,
  queryFn: async ({ signal }) => {
    const [rules, assignments] = await Promise.all([
      unwrap(api.GET('/v1/loyalties/{campaignId}/earning-rules', { signal, ...at(id) })),
      unwrap(api.GET('/v1/loyalties/{campaignId}/rewards', { signal, ...at(id) })),
    ])
    const rewards = await Promise.all(assignments.data.map(async ({ reward_id: rewardId, parameters }) => {
      const reward = await unwrap(api.GET('/v1/rewards/{rewardId}', { signal, params: { path: { rewardId } } }))
      return { ...reward, points: parameters.loyalty?.points }
    }))
    return { rules: rules.data, rewards }
  },
})
