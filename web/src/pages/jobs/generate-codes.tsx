import { Button, Checkbox, Modal, Textarea, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useRef, useState, type FormEvent } from 'react'
import type { Campaign } from '../../api/client'
import * as codes from '../../api/codes'
import { Failed, Note } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import { readCount } from '../../offer-form/form'
import { hasBlank } from '../offers/problems'
import { Rejects } from './dry-run'
import './jobs.css'

function sampleCode(c: Campaign): string {
  const { pattern = '############', prefix = '', postfix = '' } = c.voucher?.code_config ?? {}
  const some = '7KQ2MPTF4WXA'
  let at = 0
  return prefix + pattern.replace(/#/g, () => some[at++ % some.length] ?? '') + postfix
}

/** Adds codes to a campaign by generating them or importing a previewed list. */
export default function GenerateCodes({ campaign: c, onClose }: { campaign: Campaign; onClose: () => void }) {
  const { t } = useText()
  const lists = usePermission()('codes', 'change')
  const navigate = useNavigate()
  const [way, setWay] = useState<'drawn' | 'listed'>('drawn')
  const [count, setCount] = useState('')
  const [list, setList] = useState('')
  const [pins, setPINs] = useState(false)
  const [wrong, setWrong] = useState('')
  const key = useRef(crypto.randomUUID()) // prevents a duplicate batch
  const listed = [...new Set(list.split(/[\r\n\t,;]+/).map((code) => code.trim()).filter(Boolean))]
  const many = readCount(count)
  const mayHavePINs = c.voucher?.type !== 'DISCOUNT_VOUCHER' && (many ?? 0) > 1 // a single card gets one on its page
  const tried = useMutation(codes.previewList(c.id))
  const make = useMutation({
    ...codes.add(c.id),
    onSuccess: (created) => ('async_action_id' in created ? navigate({ to: '/jobs/$id', params: { id: created.async_action_id } }) : 'code' in created ? navigate({ to: '/codes/$id', params: { id: created.id } }) : undefined),
  })
  const anew = () => {
    setWrong('')
    tried.reset()
    make.reset()
    key.current = crypto.randomUUID()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (way === 'drawn') return many ? make.mutate({ key: key.current, count: many, pins: pins && mayHavePINs }) : setWrong(t.j.more.countMissing)
    return listed.length > 0 ? tried.mutate(listed) : setWrong(t.j.more.listMissing)
  }
  const report = tried.data
  return (
    <Modal opened onClose={onClose} title={t.j.more.title(c.name)} closeButtonProps={{ 'aria-label': t.close }}>
      {report ? (
        <form className="form" onSubmit={(e) => { e.preventDefault(); make.mutate({ key: key.current, codes: listed }) }}>
          {report.codes_count === 0 && <p className="strong" role="status">{t.j.more.none}</p>}
          {report.rejects.length > 0 && <Rejects report={report} />}
          {report.codes_count > 0 && <p className="dim">{t.j.more.made}</p>}
          {make.error && <Failed error={make.error} />}
          <div className="acts end">
            <Button variant="default" onClick={anew}>{t.o.back}</Button>
            {report.codes_count > 0 && <Button type="submit" loading={make.isPending} data-autofocus>{t.j.create(report.codes_count)}</Button>}
          </div>
        </form>
      ) : (
        <form className="form" noValidate onSubmit={submit}>
          <Choice label={t.j.more.which} value={way} onChange={(next) => { setWay(next); anew() }} options={[
            { value: 'drawn', label: t.j.more.drawn, help: t.j.more.drawnHelp(sampleCode(c)), more: <TextInput label={t.j.more.count} value={count} error={wrong} inputMode="numeric" autoComplete="off" onChange={(e) => { setCount(e.currentTarget.value); anew() }} /> },
            { value: 'listed', label: t.j.more.listed, help: lists ? t.j.more.listedHelp : t.j.more.listByAdmins, disabled: !lists, more: <Textarea label={t.j.more.list} value={list} error={wrong} rows={8} spellCheck={false} classNames={{ input: 'mono' }} onChange={(e) => { setList(e.currentTarget.value); anew() }} /> },
          ]} />
          {(way === 'drawn' ? [sampleCode(c)] : listed).some(hasBlank) && <Note tone="warn">{t.j.more.blanks}</Note>}
          {way === 'drawn' && mayHavePINs && <Checkbox label={t.pin.drawEach} checked={pins} onChange={(e) => { setPINs(e.currentTarget.checked); anew() }} />}
          {lists && <Link to="/jobs/import" search={{ campaign: c.id }}>{t.j.more.file}</Link>}
          {way === 'drawn' && <p className="dim">{lists ? t.j.more.made : t.j.more.thenAsk}</p>}
          {tried.error && <Failed error={tried.error} />}
          {make.error && <Failed error={make.error} />}
          <div className="acts end">
            <Button variant="default" onClick={onClose}>{t.cancel}</Button>
            <Button type="submit" loading={tried.isPending || make.isPending}>{way === 'listed' ? t.j.more.check : many ? t.j.create(many) : t.j.more.button}</Button>
          </div>
        </form>
      )}
    </Modal>
  )
}
