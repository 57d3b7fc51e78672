import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { EmptyState, Failed, PageHead, Loading } from '../../parts'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useRuleSentence } from './sentence'

export function Rules() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const sentence = useRuleSentence()
  const { q, page } = useSearch({ from: '/in/rules' })
  const navigate = useNavigate({ from: '/rules' })
  const list = useQuery(rules.page(q, page))
  return (
    <>
      <PageHead title={t.rules} lead={t.r.lead}>
        {may('offers', 'change') && <Button renderRoot={(props) => <Link to="/rules/$id" params={{ id: 'new' }} {...props} />}>{t.r.add}</Button>}
      </PageHead>
      <Search value={q} label={t.r.name} onSearch={(next) => void navigate({ search: { q: next, page: 1 } })} />
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 ? <EmptyState title={q ? t.nothingFound : t.r.none}>{!q && <p>{t.r.noneHelp}</p>}</EmptyState> : !list.error && (
        <table className="stack">
          <thead><tr><th>{t.r.one}</th><th className="num">{t.r.followers}</th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Loading columns={2} />}
            {list.data?.data.map((r) => (
              <tr key={r.id}>
                <td className="a1"><Link to="/rules/$id" params={{ id: r.id }} className="row">{r.name || r.id}</Link><span className="sub">{sentence(r.rules)}</span></td>
                <td className="num a2">{f.count(r.assignments_count)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {(page > 1 || list.data?.has_more) && (
        <footer className="more">
          {page > 1 && <Button variant="default" onClick={() => void navigate({ search: { q, page: 1 } })}>{t.first}</Button>}
          {list.data?.has_more && <Button variant="default" onClick={() => void navigate({ search: { q, page: page + 1 } })}>{t.next}</Button>}
        </footer>
      )}
    </>
  )
}
