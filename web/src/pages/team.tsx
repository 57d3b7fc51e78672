import { Button, Checkbox, CopyButton, Modal, NativeSelect, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { Member } from '../api/client'
import * as mails from '../api/mails'
import * as approvals from '../api/approvals'
import * as projects from '../api/projects'
import * as team from '../api/team'
import { ActionButton } from '../confirm'
import { useFormat } from '../format'
import { Failed, Note, PageHead, Loading } from '../parts'
import { usePermission, useProject, useSession } from '../session'
import { useText } from '../text'
import { useKeysOf } from './access/member-keys'

type Role = Member['role']
type AccessLink = { token: string; expires_at: string; mailed: boolean; member: Member }

export function Team() {
  const { t } = useText()
  const may = usePermission()
  const me = useSession().member
  const [inviting, setInviting] = useState(false)
  const [way, setWay] = useState<AccessLink>()
  const list = useQuery(team.all)
  const follows = useConsequences()
  const mayChange = may('access', 'change') && !me.projects
  const outranksMe = (m: { role: string }) => m.role === 'owner' && me.role !== 'owner'
  const mayManage = (m: { id: string; role: string }) => mayChange && m.id !== me.id && !outranksMe(m)
  const visible = useQuery(projects.all).data?.data ?? []
  const namesOf = (ids: string[]) => visible.filter((p) => ids.includes(p.id)).map((p) => p.name).join(', ')
  return (
    <>
      <PageHead title={t.team}>{mayChange && <Button onClick={() => setInviting(true)}>{t.invite}</Button>}</PageHead>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="stack">
        <thead><tr><th>{t.name}</th><th>{t.role}</th><th>{t.state}</th><th><span className="hidden">{t.team}</span></th></tr></thead>
        <tbody>
          {!list.data && !list.error && <Loading columns={4} rows={3} />}
          {list.data?.data.map((m) => (
            <tr key={m.id}>
              <td className="a1">{m.name || m.email}<span className="sub">{m.name && m.email}</span></td>
              <td className="a2">{t.roles[m.role]}{m.projects && <span className="sub">{t.onlyInProjects(namesOf(m.projects))}</span>}</td>
              <td className="a3">{t[m.state]}{m.second_factor && <span className="sub">{t.withApp}</span>}</td>
              <td className="a5">
                {mayManage(m) && (
                  <div className="acts end of-member">
                    <RoleButton member={m} />
                    <ActionButton about={m.name || m.email} label={t.newLink} change={team.newLink(m.id)} then={setWay} />
                    <ActionButton about={m.name || m.email} label={m.state === 'disabled' ? t.enable : t.disable} question={m.state === 'disabled' ? undefined : [t.disableSure(m.name || m.email), ...follows(m)].join(' ')} change={team.disable(m.id, m.state !== 'disabled')} />
                    <ActionButton about={m.name || m.email} danger label={t.remove} question={[t.removeSure(m.name || m.email), ...follows(m)].join(' ')} change={team.remove(m.id)} />
                  </div>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <Invite open={inviting} close={() => setInviting(false)} made={(link) => { setInviting(false); setWay(link) }} />
      <OneTimeLink way={way} close={() => setWay(undefined)} />
    </>
  )
}

/** Reports whether approvals are enabled and a member is the user's only approver. */
function useIsLastApprover() {
  const on = Object.values(useProject()?.releases ?? {}).some((bound) => bound !== null && bound !== false)
  const others = useQuery(approvals.all).data?.deciders
  return (m: Member) => on && others?.length === 1 && others[0]?.id === m.id
}

/** Describes the effect of removing a member's access on approvals and keys. */
function useConsequences() {
  const { t } = useText()
  const isLast = useIsLastApprover()
  const keysOf = useKeysOf()
  const requests = useQuery(approvals.all).data?.data ?? []
  return (m: Member) => {
    const theirs = requests.filter((r) => r.status === 'waiting' && r.asked_by.id === m.id).length
    return [theirs > 0 && t.rq.theirsEnd(theirs), isLast(m) && t.rq.lastDecider, keysOf(m)].filter(Boolean)
  }
}

/** Selects an assignable role and describes its permissions. */
function RolePick({ role, onPick }: { role: Role | undefined; onPick: (role: Role) => void }) {
  const { t } = useText()
  const me = useSession().member
  const roles = (Object.keys(t.roles) as Role[]).filter((r) => r !== 'owner' || me.role === 'owner').map((r) => ({ value: r, label: t.roles[r] }))
  return <NativeSelect label={t.role} data={roles} value={role} onChange={(e) => onPick(e.currentTarget.value as Role)}
    description={role && t.roleMay[role]} descriptionProps={{ 'aria-live': 'polite' }} inputWrapperOrder={['label', 'input', 'description']} />
}

/** Selects the projects that a member is limited to. Owners have all. */
function ProjectsPick({ role, picked, onPick }: { role: Role | undefined; picked: string[]; onPick: (ids: string[]) => void }) {
  const { t } = useText()
  const all = useQuery(projects.all).data?.data ?? []
  if (role === 'owner' || (all.length < 2 && picked.length === 0)) return null

  return (
    <Checkbox.Group label={t.memberProjects} description={t.memberProjectsHelp} value={picked} onChange={onPick}>
      {all.map((p) => <Checkbox key={p.id} value={p.id} label={p.name} mt="xs" />)}
    </Checkbox.Group>
  )
}

const limitOf = (role: Role | undefined, picked: string[]) => (role !== 'owner' && picked.length > 0 ? picked : undefined)

function RoleButton({ member }: { member: Member }) {
  const { t } = useText()
  const [role, setRole] = useState<Role>()
  const [picked, setPicked] = useState<string[]>([])
  const isLast = useIsLastApprover()
  const keysOf = useKeysOf()
  const change = useMutation({ ...team.setRole(member.id), onSuccess: () => setRole(undefined) })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    change.mutate({ role, projects: limitOf(role, picked) ?? null })
  }
  return (
    <>
      <Button variant="default" aria-label={`${t.role}: ${member.name || member.email}`} onClick={() => { setRole(member.role); setPicked(member.projects ?? []) }}>{t.role}</Button>
      <Modal opened={role !== undefined} onClose={() => setRole(undefined)} title={t.changeRole} centered closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <RolePick role={role} onPick={setRole} />
          <ProjectsPick role={role} picked={picked} onPick={setPicked} />
          <p className="dim small">{t.signOutsThem(member.name || member.email)} {keysOf(member)}</p>
          {isLast(member) && role !== 'owner' && role !== 'admin' && <Note tone="warn">{t.rq.lastDecider}</Note>}
          {change.error && <Failed error={change.error} />}
          <Button type="submit" loading={change.isPending}>{t.save}</Button>
        </form>
      </Modal>
    </>
  )
}

function Invite({ open, close, made }: { open: boolean; close: () => void; made: (link: AccessLink) => void }) {
  const { t } = useText()
  return <Modal opened={open} onClose={close} title={t.inviteSomebody} centered closeButtonProps={{ 'aria-label': t.close }}><Invitation made={made} /></Modal>
}

/** Remounted for each invitation, so the previous role is not reused. */
function Invitation({ made }: { made: (link: AccessLink) => void }) {
  const { t } = useText()
  const [email, setEmail] = useState('')
  const [name, setName] = useState('')
  const [role, setRole] = useState<Role>('support')
  const [picked, setPicked] = useState<string[]>([])
  const invite = useMutation({ ...team.invite, onSuccess: made })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    invite.mutate({ email, name, role, projects: limitOf(role, picked) })
  }
  return (
    <form className="form" onSubmit={submit}>
      <TextInput type="email" pattern=".+@.+\..+" title={t.trace.wholeAddress} label={t.email} value={email} onChange={(e) => setEmail(e.currentTarget.value)} autoComplete="off" required data-autofocus />
      <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} autoComplete="off" />
      <RolePick role={role} onPick={setRole} />
      <ProjectsPick role={role} picked={picked} onPick={setPicked} />
      {invite.error && <Failed error={invite.error} />}
      <Button type="submit" loading={invite.isPending}>{t.invite}</Button>
    </form>
  )
}

/** The demo shows emails on the Email page instead of sending them. */
function Mailed({ to }: { to: string }) {
  const { t } = useText()
  const queue = useQuery({ ...mails.queue, refetchInterval: false })
  if (!queue.isFetchedAfterMount) return null
  return queue.data?.data.some((m) => m.state === 'shown') ? <Note>{t.onlyShown}</Note> : <Note tone="ok">{t.wasMailed(to)}</Note>
}

function OneTimeLink({ way, close }: { way: AccessLink | undefined; close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const address = way && new URL(`welcome#${way.token}`, document.baseURI).href
  return (
    <Modal opened={!!way} onClose={close} title={t.linkFor(way?.member.email ?? '')} centered closeButtonProps={{ 'aria-label': t.close }}>
      <div className="form">
        {way && <p><b>{t.role}: {t.roles[way.member.role]}.</b> {t.roleMay[way.member.role]}</p>}
        {way?.mailed && <Mailed to={way.member.email} />}
        <p>{t.linkHelp} {t.opensUntil(f.time(way?.expires_at))}.</p>
        <TextInput aria-label={t.linkFor(way?.member.email ?? '')} value={address ?? ''} readOnly onFocus={(e) => e.currentTarget.select()} classNames={{ input: 'mono' }} />
        <CopyButton value={address ?? ''}>{({ copied, copy }) => <Button onClick={copy}>{copied ? t.copied : t.copy}</Button>}</CopyButton>
      </div>
    </Modal>
  )
}
