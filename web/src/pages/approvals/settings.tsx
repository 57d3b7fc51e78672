import { Switch } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { Project } from '../../api/client'
import * as approvals from '../../api/approvals'
import * as team from '../../api/team'
import { useFormat } from '../../format'
import { readInteger, type Formats } from '../../formats'
import { Failed } from '../../parts'
import { usePermission } from '../../session'
import { SettingsSection, Toggle } from '../../settings-section'
import { useText } from '../../text'
import { usePeople } from './describe'
import { UnitInput } from '../../unit-input'

const thresholds = ['budget_above', 'card_above', 'codes_above'] as const
type Threshold = (typeof thresholds)[number]

type Rules = Project['releases']
/** Raw input. A disabled threshold is null. */
export type ApprovalsForm = { campaigns: boolean } & Record<Threshold, string | null>

export function approvalsFormOf(was: Rules, f: Formats): ApprovalsForm {
  const typed = (name: Threshold) => (was[name] === null ? null : name === 'codes_above' ? String(was[name]) : f.field(was[name]))
  return { campaigns: was.campaigns, budget_above: typed('budget_above'), card_above: typed('card_above'), codes_above: typed('codes_above') }
}

function read(form: ApprovalsForm, name: Threshold, f: Formats) {
  const text = form[name]?.trim()
  if (text === undefined) return null
  return name === 'codes_above' ? readInteger(text) : f.amount(text)
}

/** Returns the changed fields. An invalid threshold is undefined. */
export const approvalChanges = (was: ApprovalsForm, now: ApprovalsForm, f: Formats): Partial<Rules> => ({
  ...(now.campaigns !== was.campaigns && { campaigns: now.campaigns }),
  ...Object.fromEntries(thresholds.filter((name) => read(now, name, f) !== read(was, name, f)).map((name) => [name, read(now, name, f)])),
})

/** checked enables validation errors after a submit. */
export function ApprovalSettings({ was, form, checked, onChange }: { was: Rules; form: ApprovalsForm; checked: boolean; onChange: (form: ApprovalsForm) => void }) {
  const { t } = useText()
  const f = useFormat()
  const fixed = !usePermission()('project', 'change')
  const alone = useQuery({ ...approvals.all, enabled: !fixed }).data?.deciders.length === 0 && !fixed
  const any = was.campaigns || thresholds.some((name) => was[name] !== null)
  const set = (name: Threshold, text: string | null) => onChange({ ...form, [name]: text })
  return (
    <SettingsSection id="approvals" title={t.rq.settings} disabled={fixed || (alone && !any)}>
      {alone ? <SoleApproverWarning releases={any} /> : <p className="dim">{t.rq.settingsHelp}</p>}
      <Switch label={t.rq.campaigns} description={t.rq.campaignsHelp} checked={form.campaigns} withThumbIndicator={false} onChange={(e) => onChange({ ...form, campaigns: e.currentTarget.checked })} />
      {thresholds.map((name) => (
        <Toggle key={name} label={t.rq.bounds[name]} checked={form[name] !== null} onChange={(on) => set(name, on ? '' : null)}>
          <UnitInput label={t.rq.above[name]} value={form[name] ?? ''} inputMode="decimal" autoComplete="off" onChange={(e) => set(name, e.currentTarget.value)}
            error={checked && read(form, name, f) === undefined && (name === 'codes_above' ? t.rq.badCount : f.notMoney(form[name] ?? '', t.o.badMoney, t.otherMoney))}
            unit={name === 'codes_above' ? undefined : f.currency} />
        </Toggle>
      ))}
    </SettingsSection>
  )
}

/** Explains what is needed to have a second approver. */
function SoleApproverWarning({ releases }: { releases: boolean }) {
  const { t } = useText()
  const people = usePeople()
  const members = useQuery(team.all)
  const invited = (members.data?.data ?? []).filter((m) => m.state === 'invited' && (m.role === 'owner' || m.role === 'admin'))
  if (members.error) return <Failed error={members.error} again={() => void members.refetch()} />
  return <p className="dim">{invited.length > 0 ? t.rq.acceptFirst(people.oneOf(invited.map((m) => ({ type: 'staff', name: m.name || m.email })))) : releases ? t.rq.alone : t.rq.needsTwo}</p>
}
