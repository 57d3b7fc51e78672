import { useText } from '../text'
import { useCanView, useSections, type Page } from './pages'

/** Returns the pages and settings sections that global search can find. */
export function useSearchablePages(): Page[] {
  const { t } = useText()
  const canView = useCanView()
  const pages = useSections().flatMap((s) => s.pages.map((page) => (s.children.includes(page) ? { ...page, section: s.name } : page)))
  const titles = { ...t.navigation.settings, approvals: t.rq.settings }
  const setting = (hash: keyof typeof titles, ...labels: string[]): Page => ({ name: titles[hash], to: '/settings', hash, section: t.settings, keywords: labels.join(' ') })
  const settings = [
    setting('general', t.u.shop, t.u.zone),
    setting('discounts', t.u.shipping, t.u.fees),
    setting('checkout', t.u.email, t.u.sessions),
    setting('refunds', t.u.window),
    setting('credit', t.u.goodwill, t.sold.mayDay),
    setting('approvals'),
    setting('integrations', t.u.defaults, t.u.twice, t.u.origins),
  ]
  return [...pages, { name: t.account, to: '/account', keywords: t.navigation.keywords.account }, ...(canView('/settings') ? settings : [])]
}

const wordsOf = (text: string) => text.toLowerCase().split(/[\s-]+/)

/** Returns pages whose name contains the query, then those with a keyword starting with each of its words. */
export function matchPages(pages: Page[], query: string): Page[] {
  const byName = pages.filter((page) => page.name.toLowerCase().includes(query.toLowerCase()))
  const byKeyword = pages.filter((page) => {
    const words = wordsOf(`${page.name} ${page.keywords}`)
    return query.length > 2 && wordsOf(query).every((prefix) => words.some((word) => word.startsWith(prefix)))
  })
  return [...new Set([...byName, ...byKeyword])]
}
