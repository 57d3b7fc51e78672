import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { EmptyState, PageHead } from '../../parts'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useRuleSentence } from './sentence'

export function Rules() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const sentence = useRuleSentence()
  const { search, page, setSearch, setPage } = useListSearch()
  const list = useQuery(rules.page(search, page))
  return (
    <>
      <PageHead title={t.rules} lead={t.r.lead}>
        {may('offers', 'change') && <Button renderRoot={(props) => <Link to="/rules/$id" params={{ id: 'new' }} {...props} />}>{t.r.add}</Button>}
      </PageHead>
      <Search value={search} label={t.r.name} onSearch={setSearch} />
      <List query={list} items={list.data?.data} paging={{ page, size: rules.pageSize, total: list.data?.total, go: setPage }}
        empty={<EmptyState title={search ? t.nothingFound : t.r.none}>{!search && <p>{t.r.noneHelp}</p>}</EmptyState>}
        head={<tr><th>{t.r.one}</th><th className="num">{t.r.followers}</th></tr>}>
        <tbody>
          {list.data?.data.map((r) => (
            <tr key={r.id}>
              <td className="a1"><Link to="/rules/$id" params={{ id: r.id }} className="row">{r.name || r.id}</Link><span className="sub">{sentence(r.rules)}</span></td>
              <td className="num a2">{f.count(r.assignments_count)}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </>
  )
}
