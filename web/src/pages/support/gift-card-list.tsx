import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import * as codes from '../../api/codes'
import { useCodeState } from '../../code-state'
import { useFormat } from '../../format'
import { EmptyState, Failed, Loading } from '../../parts'
import { Search } from '../../search'
import { useText } from '../../text'
import { CodeName, NextPage } from './parts'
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
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {cards?.length === 0 && <EmptyState title={next ? t.notYetFound : q ? t.nothingFound : t.wizard.noCards} />}
      {!list.error && cards?.length !== 0 && (
        <table className="stack">
          <thead><tr><th>{t.code}</th><th>{t.state}</th><th className="hide-m">{t.campaign}</th><th>{t.ends}</th><th className="num">{t.wizard.balance}</th></tr></thead>
          <tbody aria-busy={!cards}>
            {!cards && <Loading columns={5} />}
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
        </table>
      )}
      <NextPage cursor={cursor} next={next} go={(to) => go({ cursor: to })} />
    </section>
  )
}
