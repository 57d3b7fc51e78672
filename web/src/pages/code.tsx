import { Button, Modal } from '@mantine/core'
import { useDisclosure, useMediaQuery } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import * as campaigns from '../api/campaigns'
import { RequestError, root, type Campaign, type Voucher } from '../api/client'
import * as codes from '../api/codes'
import { cartLabels } from '../cart/labels'
import { useCodeState, useCouldPay } from '../code-state'
import { ActionButton } from '../confirm'
import { useFormat } from '../format'
import { useBenefitLabel } from '../benefit'
import { Failed, Note, PageHead, Section } from '../parts'
import { usePermission, useSession } from '../session'
import { useText } from '../text'
import { endOf, usefulEnd } from '../zone'
import { useDateTimeLabel } from './offers/summary'
import { PendingCredit } from './approvals/pending-credit'
import { ToggleHint } from './approvals/toggle-hint'
import { AdjustPoints } from './programs/adjust-points'
import { CardHistory } from './support/card-history'
import { ChangeCode, Deduct } from './support/change-code'
import { DeletedCard } from './support/deleted-card'
import { StoreCredit } from './support/store-credit'
import { Timeline } from './support/timeline'
import { LostCard } from './support/lost-card'
import { cardSuffix, useValidLocations } from './support/names'
import { Notes } from './support/notes'
import { useNames } from './support/orders'
import { CustomerLink } from './support/parts'
import { PIN } from './support/pin'
import { useEligibility, useWarnings } from './support/eligibility'
import { CodeState, useReplacement } from './support/replaced'

export function Code() {
  const { id } = useParams({ from: '/in/codes/$id' })
  const voucher = useQuery(codes.one(id))
  const failed = <Failed error={voucher.error} again={() => void voucher.refetch()} />
  if (voucher.error) return voucher.error instanceof RequestError && voucher.error.status === 404 && id.startsWith('v_') ? <DeletedCard key={id} id={id} otherwise={failed} /> : failed
  return voucher.data ? <CodeDetails key={voucher.data.id} v={voucher.data} /> : null
}

function CodeDetails({ v }: { v: Voucher }) {
  const { t } = useText()
  const may = usePermission()
  const { sees_codes } = useSession()
  const campaign = useQuery({ ...campaigns.one(v.campaign_id ?? ''), enabled: Boolean(v.campaign_id) && may('offers') }).data
  const state = useCodeState([v])(v)
  const { prospect, error, loads } = useEligibility(v, state === 'running')
  const warningsOf = useWarnings()
  const warnings = prospect ? warningsOf(prospect) : []
  const newest = useQuery({ ...codes.statement(v.id, ''), enabled: state === 'noMoney' && may('balances') }).data?.data[0]
  const canceled = state === 'noMoney' && newest?.details.cause === 'SALE_CANCELED'
  const oneColumn = useMediaQuery('(max-width: 1100px)', false, { getInitialValueInEffect: false }) // matches .cols
  const [further, more] = useDisclosure(false)
  const replaced = useReplacement(v)
  codes.usePolling(v.id, Boolean(replaced && v.gift?.balance)) // refunds to a lost card move to its replacement
  const isCard = Boolean(v.gift ?? v.loyalty_card)
  const canChange = may('codes', 'change') && (!isCard || may('balances', 'change'))
  const givesGoodwill = v.gift && v.active !== false && may('goodwill', 'change')
  const couldPay = useCouldPay([v])(v)
  const takesGoodwill = givesGoodwill && couldPay
  const folds = takesGoodwill && (sees_codes || may('codes', 'change'))
  const title = v.gift ? t.story.card(cardSuffix(v.id, v.code)) : v.code !== '…' ? v.code : v.campaign ? t.story.codeOf(v.campaign) : t.story.shortCode
  return (
    <>
      <PageHead crumb={v.campaign_id ? (may('offers') ? <Link to="/campaigns/$id" params={{ id: v.campaign_id }}>{v.campaign}</Link> : v.campaign) : may('codes') ? <Link to="/codes">{t.codes}</Link> : t.codes}
        title={title} state={!loads && !error && <CodeState v={v} state={state} prospect={prospect} word={canceled ? t.story.causes.SALE_CANCELED : state === 'running' ? t.story.usable : undefined} />} lead={<Lead v={v} campaign={campaign} />}>
        {folds && <Button className="unfold" variant="default" aria-expanded={further} onClick={more.toggle}>{t.desk.moreActs}</Button>}
        <div className={folds && !further ? 'further folded' : 'further'}>
          {!isCard && may('try') && <Button variant="default" renderRoot={(props) => <Link to="/try" state={{ tryCode: sees_codes ? v.code : v.id }} {...props} />}>{t.tried.onACart}</Button>}
          {sees_codes && <FullCode v={v} />}
          {canChange && <ActionButton label={v.active === false ? t.switchOn : t.switchOff} change={codes.setEnabled(v.id, v.active === false)} />}
          {!canChange && !replaced && <ToggleHint off={v.active === false} />}
          {canChange && <ChangeCode v={v} />}
          {Boolean(v.gift?.balance) && may('balances', 'change') && may('goodwill', 'change') && <Deduct v={v} />}
          {v.gift && may('goodwill', 'change') && <LostCard card={v} />}
        </div>
        {takesGoodwill && <StoreCredit card={v.id} currency={v.gift?.currency} loud />}
        {v.loyalty_card && may('balances', 'change') && <AdjustPoints card={v} />}
      </PageHead>
      {error && <Failed error={error} />}
      {givesGoodwill && <PendingCredit card={v.id} balance={v.gift?.balance} />}
      {givesGoodwill && !couldPay && <Note>{t.desk.goodwillLost}</Note>}
      {warnings.length > 0 && <Note tone="warn">{warnings.join(' ')}</Note>}
      {isCard && oneColumn && <Balance v={v} />}
      <div className="cols">
        <div>{isCard && may('balances') ? <CardHistory card={v} /> : <Timeline code={v} />}</div>
        <div>
          {isCard && !oneColumn && <Section title={t.balance} aside={v.gift?.currency}><Balance v={v} /></Section>}
          <Limits v={v} />
          <Notes of={v.metadata} />
        </div>
      </div>
    </>
  )
}

/** gift.amount changes with deductions and top-ups, so it is shown only if the card was loaded once. */
function Balance({ v: { id, gift, loyalty_card } }: { v: Voucher }) {
  const { t } = useText()
  const ledger = useQuery({ ...codes.statement(id, ''), enabled: usePermission()('balances') }).data
  const once = !ledger?.next_cursor && ledger?.data.filter((e) => !/_(REDEMPTION|REFUND)$/.test(e.type) && e.details.balance.amount !== 0).length === 1
  const f = useFormat()
  const debt = (gift ?? loyalty_card)?.debt
  return (
    <p className="left">
      <span className="hidden">{t.balance} </span>
      <b>{gift ? f.money(gift.balance, gift.currency) : t.desk.points(loyalty_card?.balance ?? 0)}</b> {gift && (once && gift.amount !== gift.balance ? t.closing.leftOf(f.money(gift.amount, gift.currency)) : t.closing.onCard)}
      {debt ? <span className="sub urgent">{t.returns.debt.owed(gift ? f.money(debt, gift.currency) : t.desk.points(debt))}</span> : null}
    </p>
  )
}

/** Summarizes the benefit, scope, owner and expiration. */
function Lead({ v, campaign }: { v: Voucher; campaign: Campaign | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const gives = useBenefitLabel()
  const where = useValidLocations()
  const holder = useNames([v.holder_id])
  const terms = useQuery({ ...codes.terms(v.id), enabled: may('try') && !v.gift && !v.loyalty_card })
  const conditions = [...cartLabels(t.cart, f).conditions({ ...terms.data, branches: undefined }), where(campaign)]
  const [end] = [v.expiration_date, campaign?.expiration_date].filter(Boolean).sort()
  const displayedEnd = end ? usefulEnd(Date.parse(end), f.zone, Date.now()) : 0
  const paragraphs = (...all: (string | false | undefined)[]) => all.filter(Boolean).map((part) => `${part}. `).join('')
  return (
    <>
      {paragraphs(!v.gift && gives(v), ...conditions)}
      {v.holder_id && <>{t.closing.belongsTo} <CustomerLink customer={holder(v.holder_id)} />. </>}
      {end ? (Date.parse(end) > Date.now() ? t.story.until : t.story.wasUntil)(f.end(end)) : (campaign || !v.campaign_id) && t.story.noEnd}
      {end && displayedEnd !== Date.parse(end) && ` ${t.story.toldUntil(f.lastDay(new Date(displayedEnd).toISOString()))}`}
    </>
  )
}

function FullCode({ v }: { v: Voucher }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  return (
    <>
      <Button variant="default" onClick={box.open}>{t.story.show}</Button>
      <Modal opened={open} onClose={box.close} title={t.code} closeButtonProps={{ 'aria-label': t.close }}>
        <p className="big mono">{v.code}</p>
        {v.assets?.qr?.url && <img className="qr" src={new URL(v.assets.qr.url.replace(/^\//, ''), root).href} alt={t.showQR} width={160} height={160} />}
      </Modal>
    </>
  )
}

/** Shows only actual limits. An unlimited card's uses are in its statement. */
function Limits({ v }: { v: Voucher }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const when = useDateTimeLabel()
  const { quantity, redeemed_quantity: used, per_customer: each } = v.redemption ?? {}
  const facts = [
    [t.used, quantity != null ? `${f.count(used)} / ${f.count(quantity)}` : !v.gift && !v.loyalty_card && `${f.count(used)} / ${t.unlimited}`],
    [t.trace.eachCustomer, each != null && each > 0 && t.tried.timesAtMost(each)],
    [t.starts, f.time(v.start_date)],
    [t.ends, v.expiration_date && when(endOf(v.expiration_date, f.zone))],
    [t.pin.name, v.has_pin && t.pin.has],
    [t.trace.idInFiles, v.gift && may('liability') && v.id],
  ].filter(([, value]) => value)
  if (facts.length === 0 && !(may('codes', 'change') && may('balances', 'change'))) return null
  return (
    <Section title={facts.length === 0 ? t.pin.name : v.gift ? t.desk.details : t.limits}>
      {facts.length > 0 && <dl className="sums">{facts.map(([name, value]) => <div key={String(name)}><dt>{name}</dt><dd>{value}</dd></div>)}</dl>}
      <PIN card={v} />
    </Section>
  )
}
