import { IconChevronDown } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link, useRouterState } from '@tanstack/react-router'
import { useState } from 'react'
import * as approvals from '../api/approvals'
import { usePermission } from '../session'
import { useText } from '../text'
import { topLevelPath, useSections, type NavSection } from './pages'

type Props = { /** Set in the phone drawer, where sections also expand without navigating. */ closeDrawer?: (() => void) | undefined }

/** The main menu. Only the current section lists its pages. */
export function Nav({ closeDrawer }: Props) {
  const { t } = useText()
  const may = usePermission()
  const usesApprovals = may('offers', 'change') || may('goodwill', 'change')
  const sections = useSections().filter((s) => s.to !== '/requests' || usesApprovals)
  return <nav className="nav" aria-label={t.pages}><ul>{sections.map((s) => <NavEntry key={s.to} section={s} closeDrawer={closeDrawer} />)}</ul></nav>
}

function NavEntry({ section: { name, to, Icon, pages, children }, closeDrawer }: Props & { section: NavSection }) {
  const { t } = useText()
  const current = useRouterState({ select: (s) => pages.some((page) => page.to === topLevelPath(s.location.pathname)) })
  const [toggled, setToggled] = useState<boolean>()
  const open = toggled ?? current
  return (
    <li>
      <Link to={to} onClick={closeDrawer}><Icon size={17} stroke={1.6} aria-hidden="true" />{name}{to === '/requests' && <ApprovalCount />}</Link>
      {closeDrawer && children.length > 0 && (
        <button type="button" aria-label={t.navigation.expand(name)} aria-expanded={open} onClick={() => setToggled(!open)}><IconChevronDown size={16} aria-hidden="true" /></button>
      )}
      {children.length > 0 && <ul hidden={!open}>{children.map((page) => <li key={page.to}><Link to={page.to} onClick={closeDrawer}>{page.name}</Link></li>)}</ul>}
    </li>
  )
}

/** Counts the approvals that the user can decide or, if there are none, their own pending ones. */
function ApprovalCount() {
  const { t } = useText()
  const all = useQuery(approvals.all).data?.data ?? []
  const forMe = all.filter((r) => r.may_decide).length
  const waiting = forMe || all.filter((r) => r.mine && r.status === 'waiting').length
  return waiting ? <i><span aria-hidden="true">{waiting}</span><span className="hidden">, {(forMe ? t.rq.inMenu : t.rq.yoursInMenu)(waiting)}</span></i> : null
}
