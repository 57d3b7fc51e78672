// The editable values of a program's earning rules and rewards. One request saves each of them.
import type { Campaign } from '../../api/client'
import * as programs from '../../api/programs'
import type { Formats } from '../../formats'
import type { Text } from '../../text/en'
import { readCount } from '../../offer-form/form'
import { hasSimpleDiscount } from './form'

export type RewardField = {
  id: string
  label: string
  help?: string
  unit?: string
  stored: string
  /** The message for a value that parse rejects. */
  invalid: string
  /** Returns the request that saves a valid value. */
  parse: (typed: string) => programs.Edit | undefined
}

export type RewardGroup = {
  id: string
  title: string
  fields: RewardField[]
  campaignId?: string | undefined
  remove?: ReturnType<typeof programs.removeReward>
}

type Context = { program: Campaign; t: Text; f: Formats }

function parser<Value>(read: (typed: string) => Value | undefined, save: (value: Value) => Promise<unknown>) {
  return (typed: string) => {
    const value = read(typed)
    return value ? () => save(value) : undefined
  }
}

/** Rates by item or metadata have no field. */
function earningFields({ id, event, loyalty }: programs.EarningRule, { program, t, f }: Context): RewardField[] {
  const field = (label: string, stored: number | undefined, edited: (points: number) => typeof loyalty) => ({
    id,
    label,
    stored: String(stored),
    invalid: t.wizard.badQuantity,
    parse: parser(readCount, (points) => programs.setEarning(program.id, id, edited(points))),
  })

  if (loyalty.type === 'FIXED') {
    const label = event === 'order.paid' ? t.programs.pointsPerOrder : t.programs.pointsPerEvent(event)
    return [field(label, loyalty.points, (points) => ({ ...loyalty, points }))]
  }

  const basis = loyalty.calculation_type === 'ORDER_TOTAL_AMOUNT' ? 'total_amount' : 'amount'
  const rate = loyalty.order?.[basis]
  if (!rate) return []

  const label = t.wizard.pointsPer(f.money(rate.every))
  return [field(label, rate.points, (points) => ({ ...loyalty, order: { [basis]: { ...rate, points } } }))]
}

/** A loyalty reward that is named after its value is renamed with it. */
function valueFields(campaign: Campaign | undefined, { t, f }: Context, reward?: programs.Reward): RewardField[] {
  const stored = campaign?.voucher?.discount?.amount_off
  if (!campaign || !stored || !hasSimpleDiscount(campaign, f)) return []

  const save = async (amount: number) => {
    await programs.setRewardValue(campaign.id, amount)
    if (reward?.name === t.off(f.money(stored))) await programs.renameReward(reward.id, t.off(f.money(amount)))
  }

  return [
    {
      id: campaign.id,
      label: t.wizard.rewardValue,
      help: t.programs.rewardValueHelp,
      unit: f.currency,
      stored: f.field(stored),
      invalid: t.o.badMoney,
      parse: parser(f.amount, save),
    },
  ]
}

function rewardGroup(reward: programs.Reward, campaign: Campaign | undefined, context: Context): RewardGroup {
  const { program, t } = context

  const price: RewardField = {
    id: reward.assignmentId,
    label: t.wizard.rewardPoints,
    stored: String(reward.points),
    invalid: t.wizard.badQuantity,
    parse: parser(readCount, (points) => programs.setRewardPrice(program.id, reward.assignmentId, points)),
  }
  const name: RewardField = {
    id: reward.id,
    label: t.programs.rewardName,
    stored: reward.name,
    invalid: t.programs.required,
    parse: parser(
      (typed) => typed.trim(),
      (text) => programs.renameReward(reward.id, text),
    ),
  }

  const fields = [...(reward.points ? [price] : []), ...valueFields(campaign, context, reward), name]
  const remove = programs.removeReward(program.id, reward.assignmentId)

  return { id: reward.id, title: reward.name, fields, campaignId: campaign?.id, remove }
}

export function rewardGroups({ rules, rewards, campaigns }: programs.Terms, context: Context): RewardGroup[] {
  const { program, t } = context

  if (program.campaign_type === 'REFERRAL_PROGRAM') {
    return campaigns.map((campaign) => ({
      id: campaign.id,
      title: t.wizard.referrerGets,
      fields: valueFields(campaign, context),
      campaignId: campaign.id,
    }))
  }

  const campaignOf = (reward: programs.Reward) => campaigns.find(({ id }) => id === reward.parameters.campaign?.id)
  const groups = rewards.map((reward) => rewardGroup(reward, campaignOf(reward), context))
  const earning = rules.filter((rule) => rule.active).flatMap((rule) => earningFields(rule, context))

  return earning.length > 0 ? [{ id: program.id, title: t.programs.earning, fields: earning }, ...groups] : groups
}
