import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { unsaved } from '../../api/drafts'
import * as programs from '../../api/programs'
import { useBenefitLabel } from '../../benefit'
import { useFormat } from '../../format'
import { Failed, Section, stateOf } from '../../parts'
import { useText } from '../../text'
import { useApprovalLabels } from '../approvals/campaign'
import { programOf } from '../programs/form'
import { useFriendRules } from '../programs/friend-rules'
import { namesOf, readCount, spendUnit, type Form } from '../../offer-form/form'
import { isProgramCampaign } from '../../offer-form/offer-types'

/** Creates the program of a validated form. If launches need approval, its campaigns remain drafts. */
export function useCreateProgram(onError: (e: Error) => unknown) {
  const { t } = useText()
  const f = useFormat()
  const navigate = useNavigate()
  const launch = !useApprovalLabels()
  const rules = useFriendRules([])
  const { mutate, error, isPending } = useMutation({
    ...programs.create,
    onError,
    onSuccess: (id) => {
      unsaved.forget()
      return navigate({ to: '/campaigns/$id', params: { id } })
    },
  })
  const create = async (form: Form) => {
    const friendRules = await rules.resolve(form)
    if (!friendRules) return

    const amount = f.amount(form.reward) ?? 0
    mutate({
      launch,
      names: namesOf(form),
      reward: { campaign: t.wizard.rewardsOf(form.name.trim()), label: t.off(f.money(amount)), amount },
      settings: programOf(form, f),
      terms: form.offer === 'referral' ? { friendRules } : { every: spendUnit(f.amount), points: readCount(form.points) ?? 0, rewardPoints: readCount(form.rewardPoints) ?? 0 },
    })
  }
  return { create, error: rules.error ?? error, isPending: rules.isPending || isPending }
}

/** The earning rates and rewards on a program's page. */
export function ProgramTerms({ campaign: c }: { campaign: Campaign }) {
  const { wizard: w } = useText().t
  const f = useFormat()
  const { data, error, refetch } = useQuery({ ...programs.terms(c), enabled: isProgramCampaign(c) })
  const referrerReward = c.referral_program?.referrer_reward?.campaign
  const rates = (data?.rules ?? []).filter((rule) => rule.active).flatMap(({ loyalty }) => loyalty.order?.total_amount ?? loyalty.order?.amount ?? [])
  if (error) return <Failed error={error} again={() => void refetch()} />
  if (!referrerReward && rates.length === 0 && !data?.rewards.length) return null
  return (
    <Section title={w.rewards}>
      <dl className="sums">
        {rates.map((rate, i) => <div key={i}><dt>{w.pointsPer(f.money(rate.every))}</dt><dd>{f.count(rate.points)}</dd></div>)}
        {data?.rewards.map(({ id, name, points, parameters }) => (
          <div key={id}><dt>{points ? w.pointCount(points) : w.payWithPoints}</dt><dd>{parameters.campaign?.id ? <RewardCampaign id={parameters.campaign.id} /> : name}</dd></div>
        ))}
        {referrerReward && <div><dt>{w.referrerGets}</dt><dd><RewardCampaign id={referrerReward} /></dd></div>}
      </dl>
    </Section>
  )
}

function RewardCampaign({ id }: { id: string }) {
  const { t } = useText()
  const benefit = useBenefitLabel()
  const { data: c, error } = useQuery(campaigns.one(id))
  if (!c) return error ? <Failed error={error} /> : '…'
  return <><Link to="/campaigns/$id" params={{ id }}>{benefit(c.voucher)}</Link>{stateOf(c) !== 'running' && <span className="sub urgent">{t.wizard.rewardInactive}</span>}</>
}
