import { ActionIcon, Drawer, Menu, useComputedColorScheme, useMantineColorScheme } from '@mantine/core'
import { useDisclosure, useInterval } from '@mantine/hooks'
import { IconChevronDown, IconLanguage, IconLogout, IconMenu2, IconMoon, IconSun, IconUser } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link, Outlet, useMatches, useRouterState } from '@tanstack/react-router'
import { useEffect, useState, type MouseEvent } from 'react'
import { chooseProject, chosenProject } from './api/client'
import * as projects from './api/projects'
import * as session from './api/session'
import { useFocusFollowsPage, useFocusRecovery } from './focus'
import { useFormat } from './format'
import { Nav } from './navigation/nav'
import { useCanView } from './navigation/pages'
import { cityOf } from './pages/offers/summary'
import { GlobalSearch } from './pages/support/global-search'
import { Logo, PageHead } from './parts'
import { usePermission, useProject, useSession } from './session'
import { clearTry } from './pages/try/storage'
import { useText } from './text'
import { languages } from './text/i18n'
import { Announcer } from './announcer'

/** A plain #page link would resolve against <base> and navigate. */
function skipToContent(e: MouseEvent) {
  e.preventDefault()
  document.getElementById('page')?.focus()
}

/** The project's time zone and local time. */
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
    await session.signOut().catch(() => undefined) // the reload shows whether the session survived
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

/** The current project, with a switcher if there are several. */
function Projects({ name, shown }: { name: string | undefined; shown: string | undefined }) {
  const { t } = useText()
  const may = usePermission()
  const { data } = useQuery({ ...projects.all, staleTime: 300_000, enabled: may('project') })
  const all = data?.data ?? []
  const gone = data && chosenProject() && !all.some((p) => p.id === chosenProject())
  useEffect(() => {
    if (gone) chooseProject('')
  }, [gone])
  if (all.length < 2) return <b>{shown ?? (name === 'default' ? 'Scrip' : name)}</b> // the switcher uses project names instead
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
  const canView = useCanView()
  const match = useMatches().at(-1)
  const id = (match?.params as { id?: string } | undefined)?.id
  const shown = (match?.fullPath ?? '').replace('$id', id === 'new' ? 'new' : '$id')
  const loads = useRouterState({ select: (s) => s.isLoading })
  useFocusFollowsPage()
  useFocusRecovery()
  if (shown === '/live/$id' && canView(shown)) return <main className="wall" id="page" tabIndex={-1}><Outlet /></main> // the wall display has no menu
  const title = <div className="project"><Logo /><Projects name={project?.name} shown={project?.display_name} /></div>
  return (
    <>
      <a className="skip" href="#page" onClick={skipToContent}>{t.toPage}</a>
      <div className="frame">
        <aside className="side"><div>{title}<GlobalSearch /><Nav /><footer><AccountMenu /><Clock /></footer></div></aside>
        <header className="bar">
          <ActionIcon variant="subtle" color="gray" size="lg" aria-label={t.menu} onClick={menu.open}><IconMenu2 size={20} stroke={1.6} /></ActionIcon>
          {title}
          <GlobalSearch small />
        </header>
        <main className="page" id="page" tabIndex={-1} aria-busy={loads}>{canView(shown) ? <Outlet /> : <PageHead title={t.notYours} lead={t.notYoursWhy} />}</main>
      </div>
      <Announcer />
      <Drawer opened={open} onClose={menu.close} size={280} title={project?.display_name ?? project?.name} closeButtonProps={{ 'aria-label': t.close }}><Nav closeDrawer={menu.close} /><AccountMenu /></Drawer>
    </>
  )
}
