import { useEffect, useState, type FormEvent } from 'react'
import { api, unwrap } from '../api/client'
import type { components } from '../api/schema'
import { useDayField } from '../day-field'
import { formatDay } from '../days'
import { saveJSON } from '../save'
import { picture } from './code'
import { takeFocus } from './focus'
import { isUnknown, remember, type Snapshot } from './session'
import { OtherLanguages } from '../text/i18n'
import { blockedSumsOf, sumsOf } from './sorted'
import { useText } from './text'
import { useLabels, type Format } from './labels'

type Profile = { name: string; email: string; phone: string; birthdate: string; line_1: string; postal_code: string; city: string }
type Consent = { id: string; name: string; given: boolean }

export function You({ known, format, onChange }: { known: Snapshot; format: Format; onChange: () => Promise<void> }) {
  const { t, language, locale, speak } = useText()
  const [profile, setProfile] = useState<Profile>()
  // The address is replaced as a whole, and the form lacks some of its fields.
  const [storedAddress, setStoredAddress] = useState<components['schemas']['Address']>()
  const [consents, setConsents] = useState<Consent[]>([])
  const [announcement, setAnnouncement] = useState('')
  const [unsaved, setUnsaved] = useState(false)
  const [agreed, setAgreed] = useState('')
  useEffect(() => {
    Promise.all([unwrap(api.GET('/portal/v1/profile')), unwrap(api.GET('/portal/v1/consents'))]).then(([c, all]) => {
      const { line_1 = '', postal_code = '', city = '' } = c.address ?? {}
      setProfile((typed) => typed ?? { name: c.name ?? '', email: c.email ?? '', phone: c.phone ?? '', birthdate: c.birthdate ?? '', line_1: line_1 ?? '', postal_code: postal_code ?? '', city: city ?? '' })
      setStoredAddress(c.address ?? undefined)
      const metadata = c.metadata as Record<string, unknown>
      setConsents(all.consents.data.map((consent) => ({ id: consent.id, name: consent.display_name || consent.name, given: metadata[consent.id] === true })))
    }, () => setAnnouncement(t.noNetwork))
  }, [t])
  const change = async (act: () => Promise<unknown>, then: () => unknown) => {
    setAnnouncement('')
    setAgreed('')
    try {
      await act()
      await then()
    } catch (e) {
      setAnnouncement(isUnknown(e) ? t.unknown : t.failed)
    }
  }
  const set = (field: keyof Profile) => (e: { currentTarget: { value: string } }) => {
    if (profile) setProfile({ ...profile, [field]: e.currentTarget.value })
    setUnsaved(true)
    setAnnouncement('')
  }
  const birthdate = useDayField(profile?.birthdate ?? '', (day) => set('birthdate')({ currentTarget: { value: day } }))
  const save = (e: FormEvent) => {
    e.preventDefault()
    if (!profile || birthdate.half) return

    const { name, line_1, postal_code, city } = profile
    const body = { name: name || null, birthdate: profile.birthdate || null, address: { ...storedAddress, line_1, postal_code, city } }

    void change(() => unwrap(api.PUT('/portal/v1/profile', { body })), async () => {
      setUnsaved(false)
      setAnnouncement(t.saved)
      await onChange()
    })
  }
  // Sends every consent, because the schema may require a new one.
  const agree = (consent: Consent) => {
    const now = consents.map((c) => (c.id === consent.id ? { ...c, given: !c.given } : c))
    void change(() => unwrap(api.PUT('/portal/v1/consents', { body: Object.fromEntries(now.map((c) => [c.id, c.given])) })), () => {
      setConsents(now)
      setAgreed(unsaved ? `${t.choiceKept} ${t.detailsUnsaved}` : t.choiceKept)
    })
  }
  const leave = (everywhere: boolean) => void change(() => unwrap(api.DELETE('/portal/v1/session', { params: { query: everywhere ? { everywhere } : {} } })), gone)
  const download = () => void change(async () => {
    const all = await unwrap(api.GET('/portal/v1/export'))
    saveJSON('my-data.json', all)
  }, () => undefined)
  return (
    <>
      <h1 tabIndex={-1}>{t.hello(known.session.name)}</h1>
      <section>
        <h2>{t.customerCode}</h2>
        <p className="dim">{t.customerCodeWhy}</p>
        <div className="ticket"><img src={picture(known.session.customer_qr)} alt={t.customerCode} /></div>
      </section>
      {profile && (
        <section>
          <h2>{t.profile}</h2>
          <form className="fields" onSubmit={save}>
            <label>{t.name}<input value={profile.name} onChange={set('name')} autoComplete="name" /></label>
            <label>{t.birthdate}<input {...birthdate.field} autoComplete="bday" aria-invalid={birthdate.half} /><span className="dim" aria-hidden="true">{formatDay(birthdate.field.value, locale)}</span>{birthdate.half && <span className="wrong">{t.halfDay}</span>}</label>
            <label>{t.street}<input value={profile.line_1} onChange={set('line_1')} autoComplete="address-line1" /></label>
            <label>{t.postalCode}<input value={profile.postal_code} onChange={set('postal_code')} autoComplete="postal-code" /></label>
            <label>{t.city}<input value={profile.city} onChange={set('city')} autoComplete="address-level2" /></label>
            <button type="submit" className="big">{t.save}</button>
            {unsaved && <p className="wrong">{t.detailsUnsaved}</p>}
            <p role="status" className="said">{announcement}</p>
          </form>
          <dl className="fixed"><dt>{t.email}</dt><dd>{profile.email || '–'}</dd><dt>{t.phone}</dt><dd>{profile.phone || '–'}</dd></dl>
          <p className="dim">{t.fixedWhy}</p>
        </section>
      )}
      {!profile && <p role="status" className="said">{announcement}</p>}
      {consents.length > 0 && <section><h2>{t.consents}</h2>{consents.map((consent) => <label key={consent.id} className="consent"><input type="checkbox" checked={consent.given} onChange={() => agree(consent)} />{consent.name}</label>)}<p role="status" className="said">{agreed}</p></section>}
      <section className="thumb">
        <h2>{t.data}</h2>
        <button type="button" className="big plain" onClick={download}>{t.exportIt}</button>
        <Delete known={known} format={format} onSure={() => void change(() => unwrap(api.DELETE('/portal/v1/profile')), gone)} />
      </section>
      <section className="thumb">
        <OtherLanguages className="big plain" language={language} speak={speak} />
        <button type="button" className="big plain" onClick={() => leave(false)}>{t.leave}</button>
        <button type="button" className="big plain" onClick={() => leave(true)}>{t.leaveAll}</button>
      </section>
    </>
  )
}

function gone() {
  remember(undefined)
  location.replace(document.baseURI)
}

/** A customer with a gift card balance must confirm forfeiting it. */
function Delete({ known, format, onSure }: { known: Snapshot; format: Format; onSure: () => void }) {
  const { t } = useText()
  const [open, setOpen] = useState<boolean>()
  const [agreed, setAgreed] = useState(false)
  const { sums } = useLabels(format)
  const [loses, stuck] = [sums(sumsOf(known.wallet.codes)), sums(blockedSumsOf(known.wallet.codes))]
  const givesUp = [loses && t.removeLoses(loses), stuck && t.removeLosesStuck(stuck)].filter(Boolean).join(' ')
  if (!open) return <button type="button" className="big plain" autoFocus={open === false} onClick={() => setOpen(true)}>{t.remove}</button>
  return (
    <div className="sure" role="group" aria-label={t.remove}>
      <p tabIndex={-1} ref={takeFocus}>{t.removeWhy}</p>
      {givesUp && <label className="consent"><input type="checkbox" checked={agreed} onChange={() => setAgreed(!agreed)} />{givesUp}</label>}
      <button type="button" className="big danger" disabled={givesUp !== '' && !agreed} onClick={onSure}>{t.removeSure}</button>
      <button type="button" className="big plain" onClick={() => setOpen(false)}>{t.cancel}</button>
    </div>
  )
}
