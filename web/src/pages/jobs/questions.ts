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

/** Returns the text before the sentence containing the CLI hint. */
const before = (text: string, at: number) => text.slice(0, Math.max(text.lastIndexOf('. ', at), 0)) || text.slice(0, at)

export function questionOf(text: string): Question {
  const unit = text.indexOf('--amounts ')
  if (unit >= 0) return { about: 'amounts', details: before(text, unit) }
  const lost = loss.exec(text)
  return lost ? { about: 'drop', column: bare(lost[1] ?? ''), details: before(text, lost.index) } : { about: 'file', details: text }
}

/** Matches a non-blocking note about an assumed monetary unit. */
export const isAsked = (note: string) => questionOf(note).about === 'amounts'

/** Extracts open decisions from the CLI hints in a dry run. Rows stay rejected until their losses are accepted. */
export function questionsOf(report: Report, hints: Hints): Question[] {
  const all = report.refused.map(questionOf)
  for (const { details } of report.rejects) {
    const q = questionOf(details)
    if (q.about === 'drop' && !hints.skip.includes(q.column) && !all.some((o) => o.about === 'drop' && o.column === q.column)) all.push(q)
  }
  return [...all, ...outgrown(report, hints).map(({ column, reason }) => ({ about: 'drop' as const, column, details: reason }))]
}

export const importedRowsOf = (loss: Loss | undefined) => loss?.rows.filter((row) => row.as) ?? []

const namedFor = (loss: Loss, hints: Hints) => hints.named?.find((entry) => entry.column === loss.column) ?? { lines: [], count: 0 }

/** Returns the rows that were not listed when the user decided. */
export function unnamedOf(loss: Loss, hints: Hints) {
  const named = new Set<number>(namedFor(loss, hints).lines)
  return importedRowsOf(loss).filter((row) => !named.has(row.line))
}

/** A decision covers only the codes listed at the time. If later changes affect more, it is reopened. */
export const outgrown = (report: Report, hints: Hints) => report.losses?.filter((loss) => loss.accepted && (unnamedOf(loss, hints).length > 0 || loss.codes_count > namedFor(loss, hints).count)) ?? []

/** Returns hints without the decision about a column. */
export const withdrawing = ({ drop, skip, named = [] }: Hints, column: string) => (
  { drop: drop.filter((c) => c !== column), skip: skip.filter((c) => c !== column), named: named.filter((entry) => entry.column !== column) }
)

/** Returns hints that import the affected codes without the condition. */
export function accepting(hints: Hints, column: string, loss: Loss | undefined) {
  const rest = withdrawing(hints, column)
  return { ...rest, drop: [...rest.drop, column], named: [...rest.named, { column, lines: importedRowsOf(loss).map((row) => row.line), count: loss?.codes_count ?? 0 }] }
}

/** Returns hints that skip the affected codes. */
export function refusing(hints: Hints, column: string) {
  const rest = withdrawing(hints, column)
  return { ...rest, skip: [...rest.skip, column] }
}

/** Reports whether a row's discount applies to every product. */
export const isForWholeOrder = ({ as, except }: components['schemas']['ImportRow']) => as?.discount !== undefined && !as.discount.applicable_to && !except && !as.discount.buy && ['PERCENT', 'AMOUNT'].includes(as.discount.type)

export const openRows = (report: Report) => report.mapping?.filter((row) => row.state === 'open') ?? []

/** The number of decisions that block an import. Losses come after the mapping, which may resolve them. */
export const openCount = (report: Report, hints: Hints) => openRows(report).length || questionsOf(report, hints).filter((q) => q.about === 'drop').length

/**
 * Reports whether the totals are unreliable because the monetary unit or the code or value column
 * is unresolved.
 */
export function isUnread(report: Report) {
  return report.questions?.some((q) => ['column', 'worth', 'amounts', 'dates'].includes(q.kind)) || [...report.refused, ...report.notes].some(isAsked)
}

/** Returns rows that conflict with existing codes, except duplicates that a question covers. */
export function differingOf({ differing, questions = [], answered = [] }: Report) {
  const hasDuplicateQuestion = [...questions, ...answered].some((q) => q.kind === 'twice')
  return hasDuplicateQuestion && differing?.first.every((d) => !d.voucher_id) ? undefined : differing
}

/** Reports whether a row needs no correction: a duplicate, not a code, or skipped by choice. */
export const isSkipped = ({ reason }: { reason: string }) => reason === 'duplicate_found' || reason === 'left_out'

/** Strips the column and code prefix from a loss message. */
export const lossOf = (text: string) => text.replace(/^.+? cannot be carried over \(.+?\): /, '')

/** The server's name for past redeemers, whether or not the file has such a column. */
export const usersColumn = 'Redeemed By'

/** Splits a reason into its line number and message. */
export function lineOf(reason: string | undefined) {
  const [, line, rest = reason] = /^line (\d+): (.*)$/s.exec(reason ?? '') ?? []
  return { line: line && Number(line), rest }
}

/** Replaces row indexes in a rejects file with line numbers, if every row has one. */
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

/** Returns the correction that resolves a rejection reason, if any. */
export const correctionOf = (reason: string) => corrections.find(([about]) => about.test(reason))?.[1]

export const correctionOfLoss = ({ column, reason }: components['schemas']['ImportLost']) => correctionOf(`${column} ${reason}`)

/** Returns a correction's topic. On the server, the last correction of a topic wins. */
function topicOf(correction: string) {
  const [name = ''] = correction.split('=')
  if (['on', 'off'].includes(name)) return 'on'
  return ['free_shipping', 'free_item', 'one_free_of', 'one_free_in_every'].includes(name) ? 'value' : name
}

/** Adds a correction for rows (prefixes ending in a colon), dropping those it supersedes. */
export function fixesWith(fixes: string[], rows: string[], correction: string) {
  const replaced = (fix: string) => rows.some((row) => fix.startsWith(row) && ['skip', topicOf(correction)].includes(topicOf(fix.slice(row.length))))
  return [...fixes.filter((fix) => !replaced(fix)), ...rows.map((row) => row + correction)]
}

/** Quotes a shell argument if needed. */
const word = (text: string) => (/^[\w./:,@%+=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`)

/** Returns the equivalent CLI command. */
export function commandOf({ file, list, campaign, hints }: Import) {
  const flag = (name: string, values: (string | undefined)[]) => values.flatMap((value) => (value ? [`--${name}=${word(value)}`] : []))
  return [
    { codes: 'scrip import', customers: 'scrip customers import', products: 'scrip products import', orders: 'scrip history import' }[list], word(file.name.replace(/^-/, './-')),
    ...flag('campaign', [list === 'codes' ? campaign : '']), ...flag('map', hints.map), ...flag('drop', hints.drop), ...flag('skip', hints.skip), ...flag('fix', hints.fix),
    ...(hints.keepFreeShipping && !campaign ? ['--keep-free-shipping'] : []),
    ...(hints.keepSaleExclusion ? ['--keep-sale-exclusion'] : []),
  ].join(' ')
}
