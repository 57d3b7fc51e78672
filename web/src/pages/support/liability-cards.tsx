import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as giftCards from '../../api/gift-cards'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListPage } from '../../list-page'
import { Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import './money.css'
import { CodeName } from './parts'

type Query = { to: string; campaign: string }

/** Cards with a closing balance, below the server's total. */
export function LiabilityCards({ asked, name, sums, final }: { asked: Query; /** The campaign's name, if any. */ name: string; sums: components['schemas']['CurrencyLiability'][]; final: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const [cursor, setCursor] = useListPage('cursor')
  const list = useQuery(giftCards.cards({ ...asked, cursor }))
  return (
    <Section title={t.closing.cards} aside={final ? t.closing.atEnd(f.lastDay(asked.to)) : t.closing.soFar}>
      <dl className="figs owed">
        {sums.map((sum) => <div key={sum.currency}><dt>{name ? t.closing.togetherOf(name) : t.closing.together}, {sum.currency}</dt><dd>{f.money(sum.closing, sum.currency)}</dd></div>)}
      </dl>
      <List query={list} items={list.data?.data} label={t.closing.cards} paging={{ cursor, go: setCursor }}
        empty={<p className="dim pad">{list.data?.has_more ? t.closing.noneHere : t.closing.noCards}</p>}
        head={<tr><th>{t.closing.card}</th><th>{t.closing.campaignAndOrigin}</th><th>{t.closing.made}</th><th className="num">{t.closing.owed}</th></tr>}>
        <tbody>
          {list.data?.data.map((c) => (
            <tr key={c.voucher_id}>
              <td className="a1">
                {may('code') ? <Link to="/codes/$id" params={{ id: c.voucher_id }} className="row"><CodeName id={c.voucher_id} code={c.code} /></Link> : <CodeName id={c.voucher_id} code={c.code} />}
                {c.deleted && <span className="dim"> {t.closing.deletedSince}</span>}
                {c.expiration_date && Date.parse(c.expiration_date) < Date.parse(asked.to) && <span className="sub">{t.closing.expired(f.lastDay(c.expiration_date))}</span>}
              </td>
              <td className="a3 dim">{[c.campaign, t.desk.origins[c.origin]].filter(Boolean).join(' · ')}</td>
              <td className="a4 dim nowrap">{f.day(c.created_at)}</td>
              <td className="a2 num">{f.money(c.owed, c.currency)}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </Section>
  )
}
