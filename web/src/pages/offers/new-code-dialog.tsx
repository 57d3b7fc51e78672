import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import { withAnnouncement } from '../../api/mutation'
import { isDuplicate } from '../../api/client'
import { DraftChanged, start, unsaved, withCode } from '../../api/drafts'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { useApprovalLabels } from '../approvals/campaign'
import { MinimumOrder, useCommonRules } from './conditions'
import { useFocusInvalid } from './fields'
import { blank, type Form } from '../../offer-form/form'
import { problemsOf, type Problems } from './problems'
import { useSummary } from './summary'
import { SharedCodeInput } from './shared-code'
import { DiscountField } from './value-step'
import './offers.css'

const begun: Form = { ...blank, kind: 'shared', capped: 'no', ends: 'never', uses: 'ever', person: 'ever', personSome: '1', budgeted: 'no' }

/** Creates and starts a single-code campaign named after its code, with no other restrictions. */
export default function NewCodeDialog({ close }: { close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const sentence = useSummary()
  const asking = useApprovalLabels()
  const navigate = useNavigate()
  const [form, setForm] = useState(begun)
  const [wrong, setWrong] = useState<Problems>({})
  const body = useFocusInvalid(wrong)
  const common = useCommonRules()
  const begin = useMutation({ ...withAnnouncement(start, () => t.plan.started(form.name.trim())), onSuccess: (_, { saved: { id } }) => navigate({ to: '/campaigns/$id', params: { id } }) })
  const make = useMutation({
    ...withCode,
    onSuccess: (saved) => begin.mutate({ form, saved }),
    onError: (e) => isDuplicate(e) && setWrong({ text: t.plan.taken }),
  })
  const set = (changes: Partial<Form>) => {
    setForm({ ...form, ...changes })
    setWrong({})
    make.reset()
  }
  const submit = async (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    if (make.data) return begin.mutate({ form, saved: make.data })
    const found: Problems = Object.assign({}, ...[2, 3, 4, 5].map((step) => problemsOf(step, form, t, f)))
    if (e.currentTarget.querySelector('[type=date]:invalid')) found.end = t.halfDay // a partial date would mean no expiration
    else if (found.end) found.end = t.plan.dayOver
    setWrong(found)
    const whole = Object.keys(found).length === 0 && (await common.settled(form))
    if (whole) make.mutate({ form: whole, zone: f.zone, amount: f.amount })
  }
  const toWizard = () => {
    unsaved.hand(form)
    void navigate({ to: '/campaigns/new', search: { step: 1, draft: '', from: '' } })
  }
  const error = wrong.text ? undefined : (common.error ?? make.error ?? begin.error)
  const toDraft = make.data && <Link to="/campaigns/$id" params={{ id: make.data.id }}>{t.plan.toDraft}</Link>
  return (
    <Modal opened onClose={close} centered title={t.plan.newCode} closeButtonProps={{ 'aria-label': t.close }}>
      <form ref={body} className="form wide" noValidate onSubmit={(e) => void submit(e)}>
        <fieldset className="form wide bare" disabled={make.isSuccess}>
          <SharedCodeInput label={t.plan.code} description={t.plan.codeHelp} value={form.text} error={wrong.text} data-autofocus
            onChange={(e) => set({ text: e.currentTarget.value, name: e.currentTarget.value })} />
          <DiscountField form={form} wrong={wrong} set={set} />
          <MinimumOrder value={form.least} error={wrong.least} onChange={(least) => set({ least, who: least.trim() ? 'some' : 'all' })} />
          <DayInput label={t.plan.lastDay} value={form.end.date} error={wrong.end} min="1000-01-01" onDay={(date) => set({ ends: date ? 'at' : 'never', end: { ...blank.end, date } })} />
          <TextInput label={t.plan.uses} value={form.usesMany} error={wrong.usesMany && t.plan.badUses} inputMode="numeric" autoComplete="off"
            onChange={(e) => set({ uses: e.currentTarget.value.trim() ? 'many' : 'ever', usesMany: e.currentTarget.value })} />
          <Checkbox label={t.plan.onceEach} description={t.o.personHelp} checked={form.person === 'some'} onChange={(e) => set({ person: e.currentTarget.checked ? 'some' : 'ever' })} />
        </fieldset>
        <p className="dim">{sentence(form) || t.plan.newCodeLead}</p>
        {error instanceof DraftChanged ? <Note tone="warn">{t.plan.draftEdited} {toDraft}</Note> : error && <Failed error={error} kept={toDraft && <>{t.plan.codeKept(form.text.trim())} {toDraft}</>} />}
        <div className="acts end">
          {!make.isSuccess && <Button variant="default" onClick={toWizard}>{t.plan.more}</Button>}
          <Button type="submit" loading={common.pending || make.isPending || begin.isPending}>{make.isSuccess ? (asking?.start ?? t.o.startNow) : t.plan.make}</Button>
        </div>
      </form>
    </Modal>
  )
}
