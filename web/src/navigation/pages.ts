import { IconChartBar, IconCode, IconGift, IconHome, IconInbox, IconReceipt, IconSettings, IconShoppingBag, IconSpeakerphone, IconTicket, IconUserHeart, type Icon } from '@tabler/icons-react'
import { useImportable, usePermission } from '../session'
import { useText } from '../text'
import type { Text } from '../text/en'

export type Page = { name: string; to: string; keywords: string; hash?: string; section?: string }
export type NavSection = { name: string; to: string; Icon: Icon; pages: Page[]; children: Page[] }

type Entry = [key: keyof Text['navigation']['keywords'], path: string, permissionArea: string]

/** A section without a title is named after its first visible page. */
const sections: { Icon: Icon; title?: 'reports' | 'technical'; entries: Entry[] }[] = [
  { Icon: IconHome, entries: [['home', '/home', 'offers'], ['live', '/live', 'offers']] },
  { Icon: IconInbox, entries: [['requests', '/requests', 'offers']] },
  { Icon: IconSpeakerphone, entries: [
    ['campaigns', '/campaigns', 'offers'],
    ['promotions', '/promotions', 'offers'],
    ['rules', '/rules', 'offers'],
    ['automations', '/automations', 'offers'],
  ] },
  { Icon: IconTicket, entries: [['codes', '/codes', 'codes'], ['tryCode', '/try', 'try']] },
  { Icon: IconGift, entries: [['giftCards', '/gift-cards', 'liability']] },
  { Icon: IconUserHeart, entries: [['customers', '/customers', 'customers']] },
  { Icon: IconReceipt, entries: [
    ['orders', '/orders', 'redemptions'],
    ['redemptions', '/redemptions', 'redemptions'],
    ['beyondLimit', '/sold-beyond-limit', 'redemptions'],
  ] },
  { Icon: IconShoppingBag, entries: [['goods', '/products', 'offers']] },
  { Icon: IconChartBar, title: 'reports', entries: [
    ['discountCosts', '/discounts', 'offers'],
    ['branches', '/branches', 'liability'],
    ['jobs', '/jobs', 'offers'],
    ['audit', '/audit', 'audit'],
  ] },
  { Icon: IconSettings, entries: [
    ['settings', '/settings', 'project'],
    ['combinations', '/combinations', 'offers'],
    ['team', '/team', 'access'],
    ['projects', '/projects', 'access'],
    ['mail', '/mail', 'access'],
  ] },
  { Icon: IconCode, title: 'technical', entries: [
    ['keys', '/keys', 'access'],
    ['happening', '/events', 'redemptions'],
    ['webhooks', '/webhooks', 'access'],
    ['sinks', '/queues', 'access'],
    ['guard', '/guard', 'access'],
    ['nodes', '/servers', 'nodes'],
  ] },
]

/** Required permissions by route. Other nested routes inherit their parent's. */
const permissions: Record<string, [area: string, right: 'own' | 'read' | 'change']> = {
  '/campaigns/new': ['offers', 'change'],
  '/codes/$id': ['code', 'read'],
  '/promotions/import': ['offers', 'change'],
  '/rules/new': ['offers', 'change'],
  '/setup': ['project', 'change'],
  ...Object.fromEntries(sections.flatMap((s) => s.entries.map(([, to, area]) => [to, [area, 'own']]))),
}

export const topLevelPath = (path: string) => path.replace(/(.)\/.*/, '$1')

/** Returns a function that reports whether the user may view a route. */
export function useCanView() {
  const may = usePermission()
  const importable = useImportable()
  return (route: string) => {
    if (route === '/jobs/import') return importable.length > 0

    const required = permissions[route] ?? permissions[topLevelPath(route)]
    return !required || may(...required)
  }
}

/** Returns the sections and pages that the user may view. */
export function useSections(): NavSection[] {
  const { t } = useText()
  const canView = useCanView()
  const names = { ...t, reports: t.navigation.reports, combinations: t.p.together }
  return sections.flatMap(({ Icon, title, entries }) => {
    const pages = entries.filter(([, to]) => canView(to)).map(([key, to]) => ({ name: names[key], to, keywords: t.navigation.keywords[key] }))
    const [first, ...rest] = pages
    if (!first) return []
    const titled = title && rest.length > 0
    return { name: titled ? names[title] : first.name, to: first.to, Icon, pages, children: titled ? pages : rest }
  })
}
