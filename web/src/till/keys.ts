// Which of the keys before an Enter are a scanner's. A scan that stalls looks like a hand and then a scan, so:
//
//  1. Times say whether a scanner took part.
//  2. The scan may begin at any pause. It is the longest such text that the shop knows.
//  3. If the shop knows none, times say where it begins, and the cashier is told what is in doubt.
import { readCustomer } from './customer'

/** How soon a key of a scanner follows, in milliseconds: wireless ones need some 30. What takes longer is a pause. */
const quickMax = 60
/** No hand types several keys so soon after each other. */
const machineMax = 20
/** A slow scanner is quicker than this, and few hands are. */
const slowMax = 100
/** The longest pause inside a code, when the air or the tablet is busy. A longer one is a stall. */
export const pauseMax = 200
/** A hand mostly needs longer to get from a sum to the scanner. */
const reachMin = 1000
/** Behind a longer stall, keys that a quick hand may have typed are a hand's. */
const stallMax = 3000
/** What is shorter was typed by a quick hand. */
const charsMin = 4
/** So many quick keys are a piece of a scan. Two may be a hand's. */
const pieceMin = 3
/** More keys that come one by one are a hand's. */
const singlesMax = 3
/** The shortest barcode has so many figures. */
const barcodeMin = 8
/** Each reading costs questions to the server. So the shop is asked about those behind the last pauses, and behind the longest ones. */
const [lastMax, longestMax] = [8, 3]
/** With the likely one, and the one that begins a key later. */
export const readingsMax = lastMax + longestMax + 2

export type Key = { key: string; at: number; forMoney: boolean }
/** The keys from one on, as a scan. Hands can be as quick as a slow scanner, so its text does not count as scanned. */
export type Reading = { from: number; text: string; scanned: boolean }
/** What the cashier is told. cut: nothing is taken. address: it may lack its start, or have another. fields: the scan may have changed what she typed. */
export type ScanWarning = { cut?: boolean; address?: string; fields?: boolean }
/** All that the keys may be, the longest first. Their times speak for the likely one, with that doubt. */
export type Readings = { all: Reading[]; likely: Reading; doubt: ScanWarning }
/** Reports the text of a slow scanner, which no hand would end like this. brisk: few hands type so. */
export type IsSlowScan = (text: string, brisk: boolean) => boolean

/** Reads keys that end with an Enter at that time. It gives undefined for a hand's. */
export function readKeys(keys: Key[], end: number, isSlowScan: IsSlowScan): Readings | undefined {
  // How long each key, and the Enter, has come after the one before.
  const gaps = [...keys.map((k) => k.at), end].map((at, i) => at - (keys[i - 1]?.at ?? -Infinity))
  const before = (from: number) => gaps[from] ?? 0
  const readingAt = (from: number) => ({ from, text: keys.slice(from).map((k) => k.key).join(''), scanned: isMostly(gaps.slice(from + 1), quickMax, pieceMin) })
  const pauses = keys.flatMap((_, i) => (before(i) > quickMax ? [i] : []))
  const possible = pauses.filter((from) => keys.length - from >= charsMin).map(readingAt)
  const quick = possible.findLast((r) => isScanners(gaps.slice(r.from + 1), before(r.from)))
  const slow = possible.findLast((r) => before(r.from) > reachMin && isSlowScan(r.text, isMostly(gaps.slice(r.from + 1), slowMax, barcodeMin)))
  const byTimes = quick ? readingAt(startOf(gaps, pauses, quick.from)) : slow
  if (!byTimes) return undefined
  // Letters are no part of a sum, and an address is one with any start: neither is left behind.
  const behindSum = keys.findIndex((k) => !k.forMoney || /\p{L}/u.test(k.key))
  const goesBack = behindSum >= 0 && behindSum < byTimes.from && (keys[behindSum]?.forMoney || byTimes.text.includes('@'))
  const likely = goesBack ? readingAt(behindSum) : byTimes
  const longest = possible.toSorted((a, b) => Number(before(a.from) < before(b.from)) - Number(before(a.from) > before(b.from))).slice(0, longestMax)
  const late = likely.from > 0 && likely.text.length > charsMin ? [readingAt(likely.from + 1)] : [] // the scan has followed a hand's last key at once
  const all = new Map([...possible.slice(-lastMax), ...longest, ...late, likely].map((r) => [r.from, r]))
  return { all: [...all.values()].toSorted((a, b) => a.from - b.from), likely, doubt: warningOf(likely, gaps, keys, goesBack ? byTimes.text : likely.text) }
}

/** The longest reading that the shop knows, or else the likely one. */
export async function resolveReading({ all, likely, doubt }: Readings, knows: (text: string) => Promise<boolean>): Promise<Reading & { doubt: ScanWarning }> {
  if (all.length === 1 && !doubt.cut) return { ...likely, doubt }
  // An id or a phone number tells by itself where it begins, but not where it ends: behind a typed one may be a scan.
  const namesCustomer = (r: Reading) => r.from >= likely.from - singlesMax && r.scanned && readCustomer(r.text) !== undefined && !isAddress(r.text)
  const answers = await Promise.all(all.map((r) => namesCustomer(r) || knows(r.text)))
  const known = all[answers.indexOf(true)]
  return known ? { ...known, doubt: known.from > likely.from ? { fields: true } : {} } : { ...likely, doubt }
}

/** What is in doubt if the shop knows no reading. end is the part of the likely one that is surely a scanner's. */
function warningOf({ from, text }: Reading, gaps: number[], keys: Key[], end: string): ScanWarning {
  const longest = Math.max(...gaps.slice(from + 1, -1))
  const fields = from > 0 || keys.some((k) => k.forMoney)
  if (isAddress(text) && end.includes('@') && longest <= reachMin) return from > 0 || longest > quickMax ? { address: text, fields } : {}
  const cut = longest > pauseMax || (gaps[from] ?? 0) <= reachMin || text !== end
  return cut || from > 0 ? { cut, fields } : {}
}

const isAddress = (text: string) => 'email' in (readCustomer(text) ?? {})
const upTo = (gaps: number[], most: number) => gaps.filter((gap) => gap <= most).length

/** Reports that two thirds of the gaps are so short, and at least so many. */
const isMostly = (gaps: number[], most: number, least: number) => upTo(gaps, most) >= Math.max(least, (gaps.length * 2) / 3)

/** Reports gaps that no hand makes. Without a stall before them, a few quick keys may be the end of a word that it knows well. */
const isScanners = (gaps: number[], before: number) =>
  upTo(gaps, machineMax) >= Math.max(pieceMin, gaps.length / 3) || isMostly(gaps, quickMax, before > pauseMax ? charsMin : barcodeMin)

/** Where a scan begins by its times alone. From keys that are surely its own, it goes back over the pieces that are hardly a hand's. */
function startOf(gaps: number[], pauses: number[], sure: number) {
  let [from, end] = [sure, sure]
  for (const start of pauses.filter((i) => i < sure).toReversed()) {
    const within = gaps.slice(start + 1, end)
    if (from - end > singlesMax) break
    if (upTo(within, machineMax) > 0 || (end - start >= pieceMin && (gaps[end] ?? 0) <= stallMax)) from = start
    end = start
  }
  // One key alone is a hand's if it follows others, or if the hand had time to reach for the scanner.
  return (gaps[from] ?? 0) <= reachMin && (gaps[from - 1] ?? 0) > reachMin ? from - 1 : from
}
