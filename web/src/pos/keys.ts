// Separates scanner input from typing. A stalled scan resembles typing followed by a scan, so:
//
// 1. Timing determines whether a scanner was involved.
// 2. The scan may start at any pause. The longest known text wins.
// 3. If none is known, timing determines the start and the cashier is warned.
import { readCustomer } from './customer'

/** The longest scanner key interval, in milliseconds; wireless ones need about 30. Longer is a pause. */
const quickMax = 60
/** Consecutive intervals this short cannot be typed. */
const machineMax = 20
/** Slow scanners are faster than this, and few typists are. */
const slowMax = 100
/** The longest pause within a scan from radio or CPU contention. Longer is a stall. */
export const pauseMax = 200
/** Reaching from the keyboard to the scanner usually takes longer. */
const reachMin = 1000
/** After a longer stall, ambiguous keys count as typed. */
const stallMax = 3000
/** Shorter input counts as fast typing. */
const charsMin = 4
/** The shortest run of fast keys that counts as part of a scan. */
const pieceMin = 3
/** More isolated keys than this count as typed. */
const singlesMax = 3
/** The shortest barcode, in digits. */
const barcodeMin = 8
/** Each reading costs requests, so only those after the latest and longest pauses are checked. */
const [lastMax, longestMax] = [8, 3]
/** Includes the likely reading and the one starting a key later. */
export const readingsMax = lastMax + longestMax + 2

export type Key = { key: string; at: number; forMoney: boolean }
/** A candidate scan starting at key from. Slow scans could be typing, so they do not count as scanned. */
export type Reading = { from: number; text: string; scanned: boolean }
/** cut: the scan is discarded. address: its start is uncertain. fields: the scan may have altered typed input. */
export type ScanWarning = { cut?: boolean; address?: string; fields?: boolean }
/** All candidates, longest first, and the one that timing favors with its warning. */
export type Readings = { all: Reading[]; likely: Reading; warning: ScanWarning }
/** Reports whether text came from a slow scanner. brisk means faster than most typing. */
export type IsSlowScan = (text: string, brisk: boolean) => boolean

/** Interprets keys followed by Enter at time end. Returns undefined for typed input. */
export function readKeys(keys: Key[], end: number, isSlowScan: IsSlowScan): Readings | undefined {
  // The interval before each key and the Enter.
  const gaps = [...keys.map((k) => k.at), end].map((at, i) => at - (keys[i - 1]?.at ?? -Infinity))
  const before = (from: number) => gaps[from] ?? 0
  const readingAt = (from: number) => ({ from, text: keys.slice(from).map((k) => k.key).join(''), scanned: isMostly(gaps.slice(from + 1), quickMax, pieceMin) })
  const pauses = keys.flatMap((_, i) => (before(i) > quickMax ? [i] : []))
  const possible = pauses.filter((from) => keys.length - from >= charsMin).map(readingAt)
  const quick = possible.findLast((r) => isScanners(gaps.slice(r.from + 1), before(r.from)))
  const slow = possible.findLast((r) => before(r.from) > reachMin && isSlowScan(r.text, isMostly(gaps.slice(r.from + 1), slowMax, barcodeMin)))
  const byTimes = quick ? readingAt(startOf(gaps, pauses, quick.from)) : slow
  if (!byTimes) return undefined
  // Letters cannot belong to an amount, and an email address is valid with any start, so neither is split off.
  const behindSum = keys.findIndex((k) => !k.forMoney || /\p{L}/u.test(k.key))
  const goesBack = behindSum >= 0 && behindSum < byTimes.from && (keys[behindSum]?.forMoney || byTimes.text.includes('@'))
  const likely = goesBack ? readingAt(behindSum) : byTimes
  const longest = possible.toSorted((a, b) => Number(before(a.from) < before(b.from)) - Number(before(a.from) > before(b.from))).slice(0, longestMax)
  const late = likely.from > 0 && likely.text.length > charsMin ? [readingAt(likely.from + 1)] : [] // the scan immediately followed a typed key
  const all = new Map([...possible.slice(-lastMax), ...longest, ...late, likely].map((r) => [r.from, r]))
  return { all: [...all.values()].toSorted((a, b) => a.from - b.from), likely, warning: warningOf(likely, gaps, keys, goesBack ? byTimes.text : likely.text) }
}

/** Returns the longest known reading, or else the likely one. */
export async function resolveReading({ all, likely, warning }: Readings, knows: (text: string) => Promise<boolean>): Promise<Reading & { warning: ScanWarning }> {
  if (all.length === 1 && !warning.cut) return { ...likely, warning }
  // An ID or phone number has a recognizable start but no clear end, so a scan may follow a typed one.
  const namesCustomer = (r: Reading) => r.from >= likely.from - singlesMax && r.scanned && readCustomer(r.text) !== undefined && !isAddress(r.text)
  const answers = await Promise.all(all.map((r) => namesCustomer(r) || knows(r.text)))
  const known = all[answers.indexOf(true)]
  return known ? { ...known, warning: known.from > likely.from ? { fields: true } : {} } : { ...likely, warning }
}

/** Returns the warning for when no reading is known. end is the part that was certainly scanned. */
function warningOf({ from, text }: Reading, gaps: number[], keys: Key[], end: string): ScanWarning {
  const longest = Math.max(...gaps.slice(from + 1, -1))
  const fields = from > 0 || keys.some((k) => k.forMoney)
  if (isAddress(text) && end.includes('@') && longest <= reachMin) return from > 0 || longest > quickMax ? { address: text, fields } : {}
  const cut = longest > pauseMax || (gaps[from] ?? 0) <= reachMin || text !== end
  return cut || from > 0 ? { cut, fields } : {}
}

const isAddress = (text: string) => 'email' in (readCustomer(text) ?? {})
const upTo = (gaps: number[], most: number) => gaps.filter((gap) => gap <= most).length

/** Reports whether two thirds of the gaps, and no fewer than least, are within most. */
const isMostly = (gaps: number[], most: number, least: number) => upTo(gaps, most) >= Math.max(least, (gaps.length * 2) / 3)

/** Reports gaps too short for typing. Without a preceding stall, a few fast keys may end a familiar word. */
const isScanners = (gaps: number[], before: number) =>
  upTo(gaps, machineMax) >= Math.max(pieceMin, gaps.length / 3) || isMostly(gaps, quickMax, before > pauseMax ? charsMin : barcodeMin)

/** Estimates a scan's start by extending backward from certain scanner keys over unlikely typing. */
function startOf(gaps: number[], pauses: number[], sure: number) {
  let [from, end] = [sure, sure]
  for (const start of pauses.filter((i) => i < sure).toReversed()) {
    const within = gaps.slice(start + 1, end)
    if (from - end > singlesMax) break
    if (upTo(within, machineMax) > 0 || (end - start >= pieceMin && (gaps[end] ?? 0) <= stallMax)) from = start
    end = start
  }
  // An isolated key is typed if it follows others, or if there was time to reach for the scanner.
  return (gaps[from] ?? 0) <= reachMin && (gaps[from - 1] ?? 0) > reachMin ? from - 1 : from
}
