import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import * as codes from '../../api/codes'
import { useCodeState } from '../../code-state'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState } from '../../parts'
import { Search } from '../../search'
import { useText } from '../../text'
import { CodeName } from './parts'
import { CodeState } from './replaced'

export function GiftCardList() {
  const { t } = useText()
  const f = useFormat()
  const search = useSearch({ from: '/in/gift-cards' })
  const navigate = useNavigate({ from: '/gift-cards' })
  const { q = '', cursor = '' } = search
  const go = (next: Partial<typeof search>) => void navigate({ search: { ...search, tab: 'cards', ...next } })
  const list = useQuery({ ...codes.list({ type: 'GIFT_VOUCHER', limit: 50, cursor, search: q }), placeholderData: keepPreviousData })
  const cards = list.data?.vouchers
  const state = useCodeState(cards ?? [])
  const next = list.data?.next_cursor
  return (
    <section>
      <div className="filters"><Search value={q} label={t.searchCodes} onSearch={(text) => go({ q: text, cursor: undefined })} /></div>
      <List query={list} items={cards} paging={{ cursor, go: (to: string) => go({ cursor: to }) }}
        empty={<EmptyState title={next ? t.notYetFound : q ? t.nothingFound : t.wizard.noCards} />}
        head={<tr><th>{t.code}</th><th>{t.state}</th><th className="hide-m">{t.campaign}</th><th>{t.ends}</th><th className="num">{t.wizard.balance}</th></tr>}>
        <tbody>
          {cards?.map((v) => (
            <tr key={v.id}>
              <td className="a1"><Link to="/codes/$id" params={{ id: v.id }} className="row"><CodeName id={v.id} code={v.code} /></Link></td>
              <td className="a2"><CodeState v={v} state={state(v)} /></td>
              <td className="hide-m">{v.campaign}</td>
              <td className="nowrap a3">{v.expiration_date ? f.end(v.expiration_date) : <span className="dim">{t.noEnd}</span>}</td>
              <td className="num a4">{f.money(v.gift?.balance ?? (v.gift?.amount ?? 0) - (v.redemption?.redeemed_amount ?? 0), v.gift?.currency)}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </section>
  )
}
