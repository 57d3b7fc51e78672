import { ActionIcon, Drawer, Menu, useComputedColorScheme, useMantineColorScheme } from '@mantine/core'
import { useDisclosure, useInterval } from '@mantine/hooks'
import { IconHistory, IconMail, IconActivity, IconAlertTriangle, IconArrowsExchange, IconBolt, IconBuildingStore, IconCalendarRepeat, IconChevronDown, IconFileImport, IconFlask, IconListCheck, IconGift, IconHome, IconInbox, IconKey, IconLanguage, IconLogout, IconMapPin, IconMenu2, IconMoon, IconPercentage, IconReceipt, IconServer, IconSettings, IconShieldCheck, IconShoppingBag, IconSpeakerphone, IconStack2, IconStackPush, IconSun, IconTicket, IconUser, IconUserHeart, IconUsers, IconWebhook } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link, Outlet, useMatches, useRouterState } from '@tanstack/react-router'
import { useEffect, useState, type MouseEvent, type ReactNode } from 'react'
import { chooseProject, chosenProject } from './api/client'
import * as projects from './api/projects'
import * as approvals from './api/approvals'
import * as session from './api/session'
import { useFocusFollowsPage, useFocusRecovery } from './focus'
import { useFormat } from './format'
import { cityOf } from './pages/offers/summary'
import { GlobalSearch } from './pages/support/global-search'
import { Logo, PageHead } from './parts'
import { usePermission, useProject, useSession } from './session'
import { clearTry } from './pages/try/storage'
import { useText } from './text'
import { languages } from './text/i18n'
import { Announcer } from './announcer'

// A page stands behind a right; who has not the right does not see the page.
const groups = [
  { title: 'now', items: [
    ['home', '/home', IconHome, 'offers'],
    ['live', '/live', IconActivity, 'offers'],
    ['requests', '/requests', IconInbox, 'offers'],
  ] },
  { title: 'offers', items: [
    ['campaigns', '/campaigns', IconSpeakerphone, 'offers'],
    ['codes', '/codes', IconTicket, 'codes'],
    ['rules', '/rules', IconListCheck, 'offers'],
    ['promotions', '/promotions', IconStack2, 'offers'],
    ['goods', '/products', IconShoppingBag, 'offers'],
    ['automations', '/automations', IconCalendarRepeat, 'offers'],
    ['tryCode', '/try', IconFlask, 'try'],
  ] },
  { title: 'service', items: [
    ['customers', '/customers', IconUserHeart, 'customers'],
    ['orders', '/orders', IconReceipt, 'redemptions'],
    ['redemptions', '/redemptions', IconArrowsExchange, 'redemptions'],
    ['beyondLimit', '/sold-beyond-limit', IconAlertTriangle, 'redemptions'],
    ['discountCosts', '/discounts', IconPercentage, 'liability'],
    ['giftCards', '/gift-cards', IconGift, 'liability'],
    ['branches', '/branches', IconMapPin, 'liability'],
  ] },
  { title: 'runningIt', items: [
    ['jobs', '/jobs', IconFileImport, 'offers'],
    ['team', '/team', IconUsers, 'access'],
    ['audit', '/audit', IconHistory, 'audit'],
    ['settings', '/settings', IconSettings, 'project'],
  ] },
  { title: 'technical', items: [
    ['keys', '/keys', IconKey, 'access'],
    ['projects', '/projects', IconBuildingStore, 'access'],
    ['mail', '/mail', IconMail, 'access'],
    ['happening', '/events', IconBolt, 'redemptions'],
    ['webhooks', '/webhooks', IconWebhook, 'access'],
    ['sinks', '/queues', IconStackPush, 'access'],
    ['guard', '/guard', IconShieldCheck, 'access'],
    ['nodes', '/servers', IconServer, 'nodes'],
  ] },
] as const

// What a page needs that its place does not say. A page below another one needs what that one does.
const permissions: Record<string, [area: string, right: 'own' | 'read' | 'change']> = {
  '/campaigns/new': ['offers', 'change'],
  '/codes/$id': ['code', 'read'],
  '/jobs/import': ['codes', 'change'],
  '/rules/new': ['offers', 'change'],
  ...Object.fromEntries(groups.flatMap((g) => g.items.map(([, to, , area]) => [to, [area, 'own']]))),
}

/** Goes past the menu. To a browser #page is another address, below the page's <base>. */
function skipToContent(e: MouseEvent) {
  e.preventDefault()
  document.getElementById('page')?.focus()
}

/** Whether the viewer may see a page, by its pattern. Nothing is asked for who may not. */
function useCanView() {
  const may = usePermission()
  return (page: string) => {
    const needed = permissions[page] ?? permissions[page.replace(/(.)\/.*/, '$1')]
    return !needed || may(...needed)
  }
}

/** How many requests wait for the viewer; else how many of her own wait. */
function ApprovalCount() {
  const { t } = useText()
  const all = useQuery(approvals.all).data?.data ?? []
  const forMe = all.filter((r) => r.may_decide).length
  const waiting = forMe || all.filter((r) => r.mine && r.status === 'waiting').length
  return waiting ? <i><span aria-hidden="true">{waiting}</span><span className="hidden">, {(forMe ? t.rq.inMenu : t.rq.yoursInMenu)(waiting)}</span></i> : null
}

/** Pages under a title. What few people need is folded, so that the menu fits on a laptop; it opens for a page of its own. */
function Group({ title, folds, pages, children }: { title: string; folds: boolean; pages: string[]; children: ReactNode }) {
  const here = useRouterState({ select: (s) => pages.includes(s.location.pathname) })
  if (!folds) return <div><h2>{title}</h2>{children}</div>
  return <details open={here}><summary>{title}<IconChevronDown size={14} stroke={1.8} aria-hidden="true" /></summary>{children}</details>
}

function Nav({ onGo }: { onGo?: () => void }) {
  const { t } = useText()
  const sees = useCanView()
  const may = usePermission()
  const asks = may('offers', 'change') || may('goodwill', 'change')
  return (
    <nav className="nav" aria-label={t.pages}>
      {groups.map((g) => {
        const items = g.items.filter(([, to]) => sees(to) && (to !== '/requests' || asks))
        return items.length > 0 && (
          <Group key={g.title} title={t[g.title]} folds={g.title === 'technical' && items.length > 2} pages={items.map(([, to]) => to)}>
            {items.map(([name, to, Icon]) => (
              <Link key={to} to={to} onClick={onGo} activeProps={{ 'aria-current': 'page' }}><Icon size={17} stroke={1.6} aria-hidden="true" />{t[name]}{to === '/requests' && <ApprovalCount />}</Link>
            ))}
          </Group>
        )
      })}
    </nav>
  )
}

/** By whose clocks the pages go, and what they show. */
function Clock() {
  const { t } = useText()
  const { zone, clock } = useFormat()
  const [now, setNow] = useState(Date.now)
  useInterval(() => setNow(Date.now()), 10_000, { autoInvoke: true })
  return <p>{t.timesIn(cityOf(zone))} · {clock(now)}</p>
}

function AccountMenu() {
  const { t, language, speak } = useText()
  const { member } = useSession()
  const { setColorScheme } = useMantineColorScheme()
  const dark = useComputedColorScheme('light') === 'dark'
  const leave = async () => {
    await session.signOut().catch(() => undefined) // the next question says whether it goes on
    clearTry()
    location.reload()
  }
  return (
    <Menu position="top-start" width={220}>
      <Menu.Target>
        <button type="button" className="you"><IconUser size={17} stroke={1.6} aria-hidden="true" /><span><b>{member.name || member.email}</b>{t.roles[member.role]}</span></button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Item component={Link} to="/account" leftSection={<IconUser size={16} />}>{t.account}</Menu.Item>
        {languages().filter((l) => l.tag !== language).map((l) => <Menu.Item key={l.tag} lang={l.tag} leftSection={<IconLanguage size={16} />} onClick={() => speak(l.tag)}>{l.name}</Menu.Item>)}
        <Menu.Item leftSection={dark ? <IconSun size={16} /> : <IconMoon size={16} />} onClick={() => setColorScheme(dark ? 'light' : 'dark')}>{dark ? t.lightColours : t.darkColours}</Menu.Item>
        <Menu.Item leftSection={<IconLogout size={16} />} onClick={() => void leave()}>{t.signOut}</Menu.Item>
      </Menu.Dropdown>
    </Menu>
  )
}

/** Says in which project somebody works. Where there are several, it lets her change. */
function Projects({ name, shown }: { name: string | undefined; shown: string | undefined }) {
  const { t } = useText()
  const may = usePermission()
  const { data } = useQuery({ ...projects.all, staleTime: 300_000, enabled: may('project') })
  const all = data?.data ?? []
  const gone = data && chosenProject() && !all.some((p) => p.id === chosenProject())
  useEffect(() => {
    if (gone) chooseProject('')
  }, [gone])
  if (all.length < 2) return <b>{shown ?? (name === 'default' ? 'Scrip' : name)}</b> // among several they go by the names that the list has
  return (
    <Menu position="bottom-start" width={220}>
      <Menu.Target><button type="button" aria-label={t.projectChoose(name ?? '')}><b>{name}</b><IconChevronDown size={15} stroke={1.8} aria-hidden="true" /></button></Menu.Target>
      <Menu.Dropdown>
        {all.map((p, i) => <Menu.Item key={p.id} onClick={() => chooseProject(i === 0 ? '' : p.id)} aria-current={p.name === name ? 'true' : undefined}>{p.name}</Menu.Item>)}
      </Menu.Dropdown>
    </Menu>
  )
}

export function Shell() {
  const { t } = useText()
  const project = useProject()
  const [open, menu] = useDisclosure(false)
  const sees = useCanView()
  const match = useMatches().at(-1)
  const id = (match?.params as { id?: string } | undefined)?.id
  const shown = (match?.fullPath ?? '').replace('$id', id === 'new' ? 'new' : '$id')
  const loads = useRouterState({ select: (s) => s.isLoading })
  const pages = groups.flatMap((g) => g.items.filter(([, to]) => sees(to)).map(([name, to]) => ({ name: t[name], to })))
  useFocusFollowsPage()
  useFocusRecovery()
  if (shown === '/live/$id' && sees(shown)) return <main className="wall" id="page" tabIndex={-1}><Outlet /></main> // a wall has no menu
  const title = <div className="project"><Logo /><Projects name={project?.name} shown={project?.display_name} /></div>
  return (
    <>
      <a className="skip" href="#page" onClick={skipToContent}>{t.toPage}</a>
      <div className="frame">
        <aside className="side"><div>{title}<GlobalSearch pages={pages} /><Nav /><footer><AccountMenu /><Clock /></footer></div></aside>
        <header className="bar">
          <ActionIcon variant="subtle" color="gray" size="lg" aria-label={t.menu} onClick={menu.open}><IconMenu2 size={20} stroke={1.6} /></ActionIcon>
          {title}
          <GlobalSearch pages={pages} small />
        </header>
        <main className="page" id="page" tabIndex={-1} aria-busy={loads}>{sees(shown) ? <Outlet /> : <PageHead title={t.notYours} lead={t.notYoursWhy} />}</main>
      </div>
      <Announcer />
      <Drawer opened={open} onClose={menu.close} size={280} title={project?.display_name ?? project?.name} closeButtonProps={{ 'aria-label': t.close }}><Nav onGo={menu.close} /><AccountMenu /></Drawer>
    </>
  )
}
