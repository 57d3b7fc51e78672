import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { root } from '../api/client'
import * as codes from '../api/codes'
import { ActButton } from '../confirm'
import { useFormat } from '../format'
import { useGives } from '../gives'
import { useCodeState } from '../code-state'
import { Failed, PageHead, Section, StateWord } from '../parts'
import { useMay } from '../session'
import { currencyOf, tookOff, useWhat } from '../redemption'
import { useText } from '../text'
import { endOf } from '../zone'
import { useWhen } from './offers/sentence'
import { Goodwill } from './service/goodwill'
import { Life } from './service/life'
import { useNames } from './service/orders'
import { CustomerLink } from './service/parts'
import { PIN } from './service/pin'
import { RollBack } from './service/redemption'
import { Statement } from './service/statement'

export function Code() {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const gives = useGives()
  const what = useWhat()
  const when = useWhen()
  const { id: code } = useParams({ from: '/in/codes/$id' })
  const voucher = useQuery(codes.one(code))
  const uses = useQuery(codes.uses(code))
  const v = voucher.data
  const state = useCodeState(v ? [v] : [])
  const holder = useNames([v?.holder_id ?? undefined])
  if (voucher.error) return <Failed error={voucher.error} again={() => void voucher.refetch()} />
  if (!v) return null
  const entries = uses.data?.redemption_entries ?? []
  return (
    <>
      <PageHead crumb={v.campaign_id ? (may('offers') ? <Link to="/campaigns/$id" params={{ id: v.campaign_id }}>{v.campaign}</Link> : v.campaign) : may('codes') ? <Link to="/codes">{t.codes}</Link> : t.codes}
        title={v.code === '…' ? `… #${v.id.slice(-4)}` : v.code} state={<StateWord state={state(v)} />} lead={<>{gives(v)}{v.holder_id && <>. {t.closing.belongsTo} <CustomerLink customer={holder(v.holder_id)} /></>}</>}>
        {v.gift && may('goodwill', 'change') && <Goodwill card={v.id} currency={v.gift.currency} />}
        {may('codes', 'change') && <ActButton label={v.active === false ? t.switchOn : t.switchOff} change={codes.turn(code, v.active === false)} />}
      </PageHead>
      <div className="cols">
        <div>
          <Life id={v.id} currency={v.gift?.currency ?? v.discount?.currency} holds={v.gift ? 'money' : v.loyalty_card && 'points'} />
          <Section title={t.redemptions}>
            {uses.error && <Failed error={uses.error} again={() => void uses.refetch()} />}
            {uses.data && entries.length === 0 && <p className="dim pad">{t.noRedemptions}</p>}
            <table className="stack"><tbody>
              {entries.map((r) => (
                <tr key={r.id}>
                  <td className="a1">{f.time(r.date)}<span className="sub">{r.customer?.name || r.customer?.source_id}</span></td>
                  <td className="a3">{what(r)}</td>
                  <td className="a2 num">{f.money(tookOff(r), currencyOf(r, v))}</td>
                  <td className="a4 num">{may('roll_back', 'change') && r.status === 'SUCCEEDED' && r.object === 'redemption' && (
                    <RollBack id={r.id} />
                  )}</td>
                </tr>
              ))}
            </tbody></table>
          </Section>
        </div>
        <div>
          {(v.gift || v.loyalty_card) && (
            <Section title={may('balances') ? t.desk.statement : t.balance} aside={v.gift?.currency}>
              <p className="left">
                <span className="hidden">{t.balance} </span>
                <b>{v.gift ? f.money(v.gift.balance, v.gift.currency) : t.desk.points(v.loyalty_card?.balance ?? 0)}</b> {v.gift && t.closing.leftOf(f.money(v.gift.amount, v.gift.currency))}
              </p>
              {may('balances') && <Statement id={v.id} currency={v.gift?.currency} points={!v.gift} />}
            </Section>
          )}
          <Section title={t.limits}>
            <dl className="sums">
              <div><dt>{t.used}</dt><dd>{f.count(v.redemption?.redeemed_quantity)} / {v.redemption?.quantity == null ? t.unlimited : f.count(v.redemption.quantity)}</dd></div>
              <div><dt>{t.starts}</dt><dd>{f.time(v.start_date) || '–'}</dd></div>
              <div><dt>{t.ends}</dt><dd>{v.expiration_date ? when(endOf(v.expiration_date, f.zone)) : t.noEnd}</dd></div>
              {v.has_pin && <div><dt>{t.pin.name}</dt><dd>{t.pin.has}</dd></div>}
            </dl>
            <PIN key={v.id} card={v} />
            {v.assets?.qr?.url && <img className="qr" src={new URL(v.assets.qr.url.replace(/^\//, ''), root).href} alt={t.showQR} width={160} height={160} />}
          </Section>
        </div>
      </div>
    </>
  )
}
