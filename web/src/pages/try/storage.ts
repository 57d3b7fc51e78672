// The form survives Back and reload, but a new visit starts empty for the next customer.
const stored = 'scrip-try'

export function loadTry<Form>(visit: string): Partial<Form> {
  const saved = JSON.parse(sessionStorage.getItem(stored) ?? 'null') as { visit: string; form: Form } | null
  return saved?.visit === visit ? saved.form : {}
}

export const saveTry = (visit: string, form: { pin: string }) => sessionStorage.setItem(stored, JSON.stringify({ visit, form: { ...form, pin: '' } }))

export const clearTry = () => sessionStorage.removeItem(stored)
