import { useQueries, useQuery } from '@tanstack/react-query'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import * as programs from '../../api/programs'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'

type Summary = components['schemas']['CampaignSummary']

/** A loyalty program's members and points. */
export function LoyaltyFigures({ totals }: { totals: Summary['loyalty'] }) {
  const { t } = useText()
  const f = useFormat()
  const count = (n: number | undefined) => (n === undefined ? '…' : f.count(n))
  const removed = totals?.removed_points ?? 0

  return (
    <section aria-labelledby="figures">
      <h2 id="figures" className="since">
        {t.o.sinceItBegan}
      </h2>
      <dl className="figs">
        <div>
          <dt>{t.programs.members}</dt>
          <dd>{count(totals?.members_count)}</dd>
        </div>
        <div>
          <dt>{t.programs.issued}</dt>
          <dd>
            {count(totals?.issued_points)}
            {removed > 0 && <small>{t.programs.removed(f.count(removed))}</small>}
          </dd>
        </div>
        <div>
          <dt>{t.programs.spent}</dt>
          <dd>{count(totals?.spent_points)}</dd>
        </div>
        <div>
          <dt>{t.programs.outstanding}</dt>
          <dd>{count(totals?.outstanding_points)}</dd>
        </div>
      </dl>
    </section>
  )
}

/** The totals of the campaigns that issue a program's rewards. ProgramTerms reports a failure to list them. */
export function RewardFigures({ program }: { program: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const sources = useQuery(programs.terms(program)).data?.campaigns ?? []
  const queries = useQueries({ queries: sources.map(({ id }) => campaigns.summary(id)) })

  const failed = queries.find((query) => query.error)
  if (failed) return <Failed error={failed.error} again={() => void failed.refetch()} />
  if (sources.length === 0 || queries.some((query) => query.isPending)) return null

  const sum = (figure: (summary: Summary) => number) =>
    queries.reduce((total, { data }) => total + (data ? figure(data) : 0), 0)
  const issued = sum(({ vouchers }) => vouchers.total)
  const redeemed = sum(({ redemptions }) => redemptions.total_succeeded - redemptions.total_rolled_back)
  const cost = sum(({ redemptions }) => redemptions.total_discount_amount + redemptions.total_gift_amount)
  const isOneCurrency = sources.every(({ voucher }) => (voucher?.gift?.currency ?? f.currency) === f.currency)

  return (
    <dl className="figs">
      <div>
        <dt>{t.programs.rewardsIssued}</dt>
        <dd>{f.count(issued)}</dd>
      </div>
      <div>
        <dt>{t.programs.rewardsRedeemed}</dt>
        <dd>{f.count(redeemed)}</dd>
      </div>
      {isOneCurrency && (
        <div>
          <dt>{t.programs.rewardsCost}</dt>
          <dd>{f.money(cost)}</dd>
        </div>
      )}
    </dl>
  )
}
