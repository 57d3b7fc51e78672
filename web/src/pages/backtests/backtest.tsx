import { Button, Checkbox, NativeSelect, Progress } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as backtests from '../../api/backtests'
import * as campaigns from '../../api/campaigns'
import { useChoices } from '../../api/choices'
import type { Campaign } from '../../api/client'
import * as overview from '../../api/overview'
import { DayInput } from '../../day-input'
import { dayOf } from '../../days'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { Picker } from '../../picker'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { dayAfter } from '../../zone'
import { campaignOption, useCampaignName } from '../offers/campaign-picker'
import { OrderFileField } from './order-file'
import { BacktestReport } from './report'
import '../offers/offers.css'
import './backtest.css'

type Options = { from: string; lastDay: string; uptake: number; competitors: string[]; automatic: boolean }

const defaultDays = 90
const uptakes = [100, 75, 50, 30, 20, 10, 5, 2, 1]
const competitorsMax = 10

const givesDiscounts = (c: Campaign) => c.campaign_type === 'PROMOTION' || c.campaign_type === 'DISCOUNT_COUPONS'

/** Runs a backtest of a draft and shows the newest result. `codes` is the planned number of codes. */
export function Backtest({ campaignId, codes }: { campaignId: string; codes: number }) {
  const allowed = usePermission()('redemptions')
  const campaign = useQuery(campaigns.one(campaignId)).data
  return allowed && campaign && givesDiscounts(campaign) ? <Runner campaign={campaign} codes={codes} /> : null
}

function Runner({ campaign, codes }: { campaign: Campaign; codes: number }) {
  const { t } = useText()
  const f = useFormat()
  const translate = useServerMessage()
  const [orders, setOrders] = useState<backtests.OrderFile>()
  const preview = useQuery(backtests.preview(campaign.id, orders))
  const fileIsReady = !orders || (!preview.isFetching && preview.data?.refused.length === 0)
  const [recently] = useState(() => dayAfter(dayOf(Date.now(), f.zone), -defaultDays))
  const [chosen, setOptions] = useState<Partial<Options>>({})
  const options: Options = { from: orders ? '' : recently, lastDay: '', uptake: 100, competitors: [], automatic: campaign.automatic ?? false, ...chosen }
  const [expanded, setExpanded] = useState(false)
  const { data: job, error: readError } = useQuery(backtests.latest(campaign.id, false))
  const start = useMutation(backtests.start(campaign.id))
  const cancel = useMutation(backtests.cancel)
  const running = backtests.isRunning(job)
  const error = start.error ?? cancel.error ?? readError
  const press = () => {
    if (start.isPending || cancel.isPending) return
    if (job && running) return cancel.mutate(job.id)
    const { from, lastDay, uptake, competitors, automatic } = options
    cancel.reset()
    start.mutate({ ...(from && { from }), ...(lastDay && { to: dayAfter(lastDay, 1) }), uptake_percent: uptake, with: competitors, ...(automatic && { automatic_promotions: true }), vouchers_count: codes, orders })
  }
  return (
    <Section title={t.backtest.title}>
      <div className="backtest">
        <p className="dim">{t.backtest.lead}</p>
        <OrderFileField orders={orders} preview={preview} onChange={setOrders} />
        <details onToggle={(e) => setExpanded(e.currentTarget.open)}>
          <summary>{t.backtest.options}</summary>
          {expanded && <OptionFields campaign={campaign} options={options} set={(changed) => setOptions((now) => ({ ...now, ...changed }))} />}
        </details>
        <div className="backtest-run">
          <Button variant="default" disabled={!running && !fileIsReady} onClick={press}>{running ? t.backtest.cancel : t.backtest.run}</Button>
          {job && running && <Progress value={job.progress} aria-label={t.backtest.title} />}
          <span className="dim" aria-live="polite">{job && t.backtest.statuses[job.status]}</span>
        </div>
        {error && <Failed error={error} />}
        {job?.error && <Note tone="warn">{translate(job.error.details) || (t.errors[job.error.key] ?? job.error.message)}</Note>}
        {job?.report && <BacktestReport job={job} report={job.report} codes={codes} />}
      </div>
    </Section>
  )
}

function OptionFields({ campaign, options, set }: { campaign: Campaign; options: Options; set: (changed: Partial<Options>) => void }) {
  const { t } = useText()
  const f = useFormat()
  const running = useChoices(overview.choices({ state: 'running' }))
  const nameOf = useCampaignName()
  const others = running.items.filter((c) => givesDiscounts(c) && c.id !== campaign.id)
  return (
    <div className="backtest-options">
      <DayInput label={t.backtest.from} value={options.from} onDay={(from) => set({ from })} />
      <DayInput label={t.backtest.lastDay} value={options.lastDay} onDay={(lastDay) => set({ lastDay })} />
      {campaign.campaign_type !== 'PROMOTION' && (
        <NativeSelect label={t.backtest.uptake} value={options.uptake} data={uptakes.map((n) => ({ value: String(n), label: f.percent(n) }))} onChange={(e) => set({ uptake: Number(e.currentTarget.value) })} />
      )}
      <Picker multiple label={t.backtest.competitors} maxValues={competitorsMax} value={options.competitors} choices={running} options={others.map(campaignOption)} labelOf={nameOf} onChange={(competitors) => set({ competitors })} />
      <Checkbox label={t.backtest.automatic} checked={options.automatic} onChange={(e) => set({ automatic: e.currentTarget.checked })} />
    </div>
  )
}

/** A campaign's newest report, for its approver. */
export function LatestBacktest({ campaignId, codes }: { campaignId: string; codes: number | undefined }) {
  const { t } = useText()
  const { data: job, error } = useQuery({ ...backtests.latest(campaignId, true), enabled: usePermission()('redemptions') })
  if (error) return <Failed error={error} />
  return job?.report ? <div className="backtest"><h3>{t.backtest.title}</h3><BacktestReport job={job} report={job.report} codes={codes} /></div> : null
}
