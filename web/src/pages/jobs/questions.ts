import type { Hints, Import } from '../../api/imports'
import type { components } from '../../api/schema'

type Report = components['schemas']['ImportReport']
export type Loss = components['schemas']['ImportLoss']

export type Question =
  | { about: 'amounts'; details: string }
  | { about: 'drop'; column: string; details: string }
  | { about: 'file'; details: string }

const loss = /--drop ('(?:[^']|'\\'')*'|"(?:[^"\\]|\\.)*"|\w+)/

const bare = (word: string) => (/^['"]/.test(word) ? word.slice(1, -1).replaceAll(`'\\''`, "'").replace(/\\(.)/g, '$1') : word)

/** What stands before the sentence with the words of the command line. */
const before = (text: string, at: number) => text.slice(0, Math.max(text.lastIndexOf('. ', at), 0)) || text.slice(0, at)

export function questionOf(text: string): Question {
  const unit = text.indexOf('--amounts ')
  if (unit >= 0) return { about: 'amounts', details: before(text, unit) }
  const lost = loss.exec(text)
  return lost ? { about: 'drop', column: bare(lost[1] ?? ''), details: before(text, lost.index) } : { about: 'file', details: text }
}

/** A note that asks for the unit of money, which was only supposed: the file can be imported as it is. */
export const isAsked = (note: string) => questionOf(note).about === 'amounts'

/**
 * What a dry run leaves to somebody to say. The server writes each reason with the words of the command
 * line that settle it. Rows may be refused alone, until somebody accepts what they would lose.
 */
export function questionsOf(report: Report, hints: Hints): Question[] {
  const all = report.refused.map(questionOf)
  for (const { details } of report.rejects) {
    const q = questionOf(details)
    if (q.about === 'drop' && !hints.skip.includes(q.column) && !all.some((o) => o.about === 'drop' && o.column === q.column)) all.push(q)
  }
  return [...all, ...outgrown(report, hints).map(({ column, reason }) => ({ about: 'drop' as const, column, details: reason }))]
}

/** The rows of a loss that become codes. */
export const importedRowsOf = (loss: Loss | undefined) => loss?.rows.filter((row) => row.as) ?? []

const namedFor = (loss: Loss, hints: Hints) => hints.named?.find((one) => one.column === loss.column) ?? { lines: [], count: 0 }

/** Those that its question had not named when it was answered. */
export function unnamedOf(loss: Loss, hints: Hints) {
  const named = new Set<number>(namedFor(loss, hints).lines)
  return importedRowsOf(loss).filter((row) => !named.has(row.line))
}

/** An answer holds for the codes that its question named. A correction, or another answer that is taken back, can bring in more: then it is asked again. */
export const outgrown = (report: Report, hints: Hints) => report.losses?.filter((loss) => loss.accepted && (unnamedOf(loss, hints).length > 0 || loss.codes_count > namedFor(loss, hints).count)) ?? []

/** The hints without an answer about a column. */
export const withdrawing = ({ drop, skip, named = [] }: Hints, column: string) => (
  { drop: drop.filter((c) => c !== column), skip: skip.filter((c) => c !== column), named: named.filter((one) => one.column !== column) }
)

/** The hints by which the codes of a loss come without it. */
export function accepting(hints: Hints, column: string, loss: Loss | undefined) {
  const rest = withdrawing(hints, column)
  return { ...rest, drop: [...rest.drop, column], named: [...rest.named, { column, lines: importedRowsOf(loss).map((row) => row.line), count: loss?.codes_count ?? 0 }] }
}

/** And those by which they are left out. */
export function refusing(hints: Hints, column: string) {
  const rest = withdrawing(hints, column)
  return { ...rest, skip: [...rest.skip, column] }
}

/** Reports a row whose discount leaves out no product. */
export const isForWholeOrder = ({ as, except }: components['schemas']['ImportRow']) => as?.discount !== undefined && !as.discount.applicable_to && !except && !as.discount.buy && ['PERCENT', 'AMOUNT'].includes(as.discount.type)

export const openRows = (report: Report) => report.mapping?.filter((row) => row.state === 'open') ?? []

/** The number of decisions that block an import. Losses come after the mapping, which may resolve them. */
export const openCount = (report: Report, hints: Hints) => openRows(report).length || questionsOf(report, hints).filter((q) => q.about === 'drop').length

/** Reports that no figure of a report can be trusted yet: the unit of its money is open, or where its codes or their worth stand. */
export function isUnread(report: Report) {
  return report.questions?.some((q) => ['column', 'worth', 'amounts', 'dates'].includes(q.kind)) || [...report.refused, ...report.notes].some(isAsked)
}

/** The rows that differ from their codes. Of a code that stands twice a question tells, whose answer decides which row counts. */
export function differingOf({ differing, questions = [], answered = [] }: Report) {
  const asked = [...questions, ...answered].some((q) => q.kind === 'twice')
  return asked && differing?.first.every((d) => !d.voucher_id) ? undefined : differing
}

/** A row that nobody has to correct: its code is there, it is no code, or an answer has left it out. */
export const isSkipped = ({ reason }: { reason: string }) => reason === 'duplicate_found' || reason === 'left_out'

/** What a code would lose, without the column and the code with which the server begins. */
export const lossOf = (text: string) => text.replace(/^.+? cannot be carried over \(.+?\): /, '')

/** What the server calls the customers who have used a code. No file needs to have such a column. */
export const usersColumn = 'Redeemed By'

/** The line with which a reason begins, and the rest. */
export function lineOf(reason: string | undefined) {
  const [, line, rest = reason] = /^line (\d+): (.*)$/s.exec(reason ?? '') ?? []
  return { line: line && Number(line), rest }
}

/** A file of left-out rows with the lines by which people and the page know them, in place of their numbers below the header. It stays as it is unless each has one. */
export function byLines(file: string) {
  const rows = file.match(/(?:"[^"]*"|[^"\n])+/g)?.slice(1) ?? []
  const lined = rows.flatMap((row) => {
    const [, cells, line, rest] = /^\d+(,(?:(?:"[^"]*")+|[^,]*),\w+,"?)line (\d+): (.*)$/s.exec(row) ?? []
    return line ? `${line}${cells}${rest}\n` : []
  })
  return lined.length === rows.length ? `line,code,reason,details\n${lined.join('')}` : file
}

const corrections: [RegExp, string][] = [
  [/^the card has a usage limit/, 'redemption_quantity'], [/one free of/, 'one_free_of'], [/an amount or a number of items/, 'minimum_order_amount'], [/remaining balance is unknown/, 'gift_balance'],
  [/^exclude\w*categories |exclusion of sale (products|items)/i, 'except_collections'], [/^exclude\w*product/i, 'except'], [/^product_categories /i, 'collections'],
  [/^group_restriction /i, 'segments'], [/the eligible customers/, 'holder'], [/individual use only/, 'exclusive=yes'],
  [/^product_restriction |(some|the) products|no product has|several products/i, 'applicable_to'],
]

/** The correction that says what a row lacks, by the reason that the server gives; none where no correction can. */
export const correctionOf = (reason: string) => corrections.find(([about]) => about.test(reason))?.[1]

export const correctionOfLoss = ({ column, reason }: components['schemas']['ImportLost']) => correctionOf(`${column} ${reason}`)

/** What a correction is about, as the server has it: of two about the same the later one holds. */
function topicOf(what: string) {
  const [name = ''] = what.split('=')
  if (['on', 'off'].includes(name)) return 'on'
  return ['free_shipping', 'free_item', 'one_free_of', 'one_free_in_every'].includes(name) ? 'value' : name
}

/** The corrections with one more for some rows, each of which ends with its colon, and without those that it replaces. */
export function fixesWith(fixes: string[], rows: string[], what: string) {
  const replaced = (fix: string) => rows.some((row) => fix.startsWith(row) && ['skip', topicOf(what)].includes(topicOf(fix.slice(row.length))))
  return [...fixes.filter((fix) => !replaced(fix)), ...rows.map((row) => row + what)]
}

/** A word that a shell leaves as it is. */
const word = (text: string) => (/^[\w./:,@%+=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`)

/** The same import for a terminal. */
export function commandOf({ file, list, campaign, hints }: Import) {
  const flag = (name: string, values: (string | undefined)[]) => values.flatMap((value) => (value ? [`--${name}=${word(value)}`] : []))
  return [
    { codes: 'scrip import', customers: 'scrip customers import', products: 'scrip products import', orders: 'scrip history import' }[list], word(file.name.replace(/^-/, './-')),
    ...flag('campaign', [list === 'codes' ? campaign : '']), ...flag('map', hints.map), ...flag('drop', hints.drop), ...flag('skip', hints.skip), ...flag('fix', hints.fix),
  ].join(' ')
}
