import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import * as campaigns from '../../api/campaigns'
import { quiet } from '../../api/mutation'
import { isVersionConflict, type Campaign } from '../../api/client'
import { LeaveGuard } from '../../leave-guard'
import { Conflict } from '../../conflict'
import { useFormat } from '../../format'
import { Failed, Note, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'
import { useCommonRules } from './conditions'
import { useWasUsed } from './counts-since'
import { useFocusInvalid } from './fields'
import { changesOf, createOf, formOf, isPlain, type Form, type Update } from '../../offer-form/form'
import { useOtherZone } from './other-zone'
import { Forecast } from './forecast'
import { Preflight, usePreflight } from './preflight'
import { offerProblems, problemsOf, type Problems } from './problems'
import { PromotionOptions } from './promotion-options'
import { versionOf } from './reloaded'
import { useSummary } from './summary'
import { Spent, useSpent } from './spent'
import { OfferLimits, ValueStep } from './value-step'
import { LimitsStep, NameForCustomers, EligibilityStep } from './steps'
import { AffectedCodes } from './affected-codes'
import { Unsaved } from './unsaved'

/** Edits a campaign with the wizard's steps and previews the effect. */
export function Settings({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const isPromotion = campaign.campaign_type === 'PROMOTION' // its discounts are edited with their tiers
  const sentence = useSummary(isPromotion ? campaign : undefined)
  const [was, setWas] = useState(campaign) // the version being edited
  const before = formOf(was, f)
  const [form, setForm] = useState(before)
  const [wrong, setWrong] = useState<Problems>({})
  const body = useFocusInvalid(wrong)
  const common = useCommonRules()
  const begun = campaign.creation_status !== 'DRAFT'
  const used = useWasUsed(campaign)
  const [checked, setChecked] = useState<Update>()
  const [theirs, setTheirs] = useState<Campaign>()
  useOtherZone(before, (moved) => {
    setForm(moved)
    setChecked(undefined)
  })
  const found = usePreflight(checked && campaign.id, checked ? { changes: checked } : {})
  const { spent, gone } = useSpent(campaign, form)
  const reload = async () => setTheirs(await campaigns.read(campaign.id))
  const put = useMutation({
    ...quiet(campaigns.save(campaign.id)), // a note announces it
    onSuccess: (now) => {
      setWas(now)
      setForm(formOf(now, f))
      setChecked(undefined)
      setTheirs(undefined)
    },
    onError: (e) => isVersionConflict(e) && reload(),
  })
  // A campaign that the form cannot fully represent is read-only, to avoid data loss.
  const isEditable = isPromotion || isPlain(campaign)
  const said = <p className="pad">{(isEditable && sentence(before)) || t.o.notHere}</p>
  if (!may('offers', 'change')) return said
  if (!isEditable) return <>{said}<OnlyNames campaign={campaign} /></>
  const set = (changes: Partial<Form>) => {
    setForm((now) => ({ ...now, ...changes }))
    setWrong({})
    setChecked(undefined)
    put.reset()
  }
  const check = async (typed: Form) => {
    const found = Object.assign(isPromotion ? offerProblems(typed, t) : problemsOf(2, typed, t, f), ...[3, 4].map((step) => problemsOf(step, typed, t, f, begun))) as Problems
    setWrong(found)
    const form = Object.keys(found).length === 0 && (await common.settled(typed))
    if (!form) return
    setForm(form)
    const rules = form.who === 'some' ? form.rules : []
    const changes = changesOf(createOf(before, f.zone, f.amount), createOf(form, f.zone, f.amount), String(rules.toSorted()) === String(before.rules.toSorted()) ? undefined : rules)
    if (isPromotion) delete changes.voucher
    if (changes.voucher) {
      const { code_config: _, ...voucher } = changes.voucher // fixed once codes exist
      changes.voucher = voucher
    }
    setChecked(changes)
  }
  const save = (body: Update) => put.mutate({ ...body, ...versionOf(was) })
  // Limits are replaced as one list, so preserve concurrent edits to those outside the form.
  const saveMine = (now: Campaign) => {
    const { limits = null } = createOf({ ...form, rest: formOf(now, f).rest }, f.zone, f.amount)
    setTheirs(undefined)
    put.mutate({ ...checked, ...(checked?.limits !== undefined && { limits }), ...versionOf(now) })
  }
  const unsaved = put.isIdle && (checked ? Object.keys(checked).length > 0 : JSON.stringify(form) !== JSON.stringify(before))
  const step = { form, wrong, set }
  return (
    <div className="cols settings">
      <form ref={body} noValidate onSubmit={(e) => { e.preventDefault(); void check(form) }}>
        <div className="fields">
          <NameForCustomers {...step} />
          {isPromotion ? <><PromotionOptions {...step} /><OfferLimits {...step} /></> : <ValueStep {...step} />}
          <EligibilityStep {...step} begun={begun} />
          <Spent value={spent}><LimitsStep {...step} /></Spent>
          {used && form.kind !== 'cards' && <p className="dim">{t.going.limitsCount}</p>}
        </div>
        {common.error && <Failed error={common.error} />}
        <footer className="finish"><Button type="submit" variant={checked ? 'default' : 'filled'}>{t.o.checkChange}</Button></footer>
      </form>
      {unsaved && <LeaveGuard>{t.o.unsavedLost}</LeaveGuard>}
      <div>
        {gone && <Note tone="warn"><b>{gone}</b></Note>}
        <Section title={t.o.understood}><p className="pad">{sentence(form)}</p></Section>
        {checked && Object.keys(checked).length === 0 && <Note>{t.o.noChange}</Note>}
        {theirs && <Conflict title={t.o.changedMeanwhile} at={theirs.updated_at} mine={sentence(form)} theirs={sentence(formOf(theirs, f))} onTheirs={() => { setWas(theirs); setForm(formOf(theirs, f)); setTheirs(undefined); setChecked(undefined); put.reset() }} onMine={() => saveMine(theirs)} />}
        {put.error && !theirs && <Failed error={put.error} readAnew={reload} />}
        {put.isSuccess && <Note tone="ok">{t.o.changed}</Note>}
        {checked && Object.keys(checked).length > 0 && !theirs && (
          <>
            {put.isIdle && <Unsaved />}
            {found.data && <AffectedCodes found={found.data} gone={gone !== ''} />}
            {found.data && !gone && <Forecast found={found.data} />}
            <Preflight found={found} gone={gone !== ''} begun={begun} shared={campaign.vouchers_count === 1} onAlone={() => void check({ ...form, exclusive: true })} />
            {gone && <p className="pad urgent">{gone}</p>}
            <Outdates campaigns={[campaign.id]} error={put.error} />
            <footer className="finish"><Button loading={put.isPending} disabled={!found.data} onClick={() => save(checked)}>{t.save}</Button></footer>
          </>
        )}
      </div>
    </div>
  )
}

/** Display names are editable for every campaign type. */
function OnlyNames({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const before = formOf(campaign, f)
  const [names, setNames] = useState<Partial<Form>>({})
  const put = useMutation(quiet(campaigns.save(campaign.id)))
  const form = { ...before, ...names }
  const set = (changes: Partial<Form>) => {
    setNames({ ...names, ...changes })
    put.reset()
  }
  return (
    <form className="fields" onSubmit={(e) => { e.preventDefault(); put.mutate(changesOf(createOf(before, f.zone, f.amount), createOf(form, f.zone, f.amount), undefined)) }}>
      <NameForCustomers form={form} wrong={{}} set={set} />
      <Outdates campaigns={[campaign.id]} error={put.error} />
      {put.error && <Failed error={put.error} />}
      {put.isSuccess && <Note tone="ok">{t.o.changed}</Note>}
      {put.isIdle && JSON.stringify(form) !== JSON.stringify(before) && <LeaveGuard>{t.o.unsavedLost}</LeaveGuard>}
      <div className="acts"><Button type="submit" loading={put.isPending}>{t.save}</Button></div>
    </form>
  )
}
